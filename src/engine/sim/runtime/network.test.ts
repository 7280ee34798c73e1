import { describe, expect, it } from 'vitest';
import type { LinkRules } from '../faults/command';
import {
  a,
  b,
  c,
  createScriptedRun,
  formatEntries,
  type ScriptedCall,
  type ScriptedOptions,
} from '../testing/scripted-run.fixture';

const getDeliveryLines = (calls: readonly ScriptedCall[], setup: ScriptedOptions = {}) =>
  formatEntries(createScriptedRun(calls, setup).run().trace, 'delivered', 'dropped', 'duplicated');

const twelveSends: ScriptedCall[] = Array.from({ length: 12 }, (_, i) => [
  i * 1_000,
  'a',
  ['send', 'b', 'm'],
]);
const getArrivalOrder = (rules: Partial<LinkRules>, calls = twelveSends, seed = 4) =>
  createScriptedRun(calls, { rules, seed })
    .run()
    .trace.flatMap((e) => (e.type === 'delivered' ? [e.nth] : []));

describe('latency', () => {
  it('defaults to 10 ms', () => {
    expect(getDeliveryLines([[500, 'a', ['send', 'b', 'hi']]])).toEqual(['10500 delivered hi 1 a>b']);
  });

  it('can differ by direction', () => {
    const setup = { back: { latency: { profile: 'constant', us: 2_000 } } } as const;
    expect(getDeliveryLines([[0, 'a', ['send', 'b', 'ping', [['send', 'a', 'pong']]]]], setup)).toEqual([
      '10000 delivered ping 1 a>b',
      '12000 delivered pong 1 b>a',
    ]);
  });

  it('counts messages by kind and direction', () => {
    const calls: ScriptedCall[] = [
      [0, 'a', ['send', 'b', 'x'], ['send', 'b', 'y'], ['send', 'c', 'x'], ['send', 'b', 'x']],
    ];
    expect(getDeliveryLines(calls, { nodes: 'abc' })).toEqual([
      '10000 delivered x 1 a>b',
      '10000 delivered y 1 a>b',
      '10000 delivered x 1 a>c',
      '10000 delivered x 2 a>b',
    ]);
  });
});

describe('order', () => {
  const latency = { profile: 'uniform', minUs: 1_000, maxUs: 20_000 } as const;
  const sorted = Array.from({ length: 12 }, (_, i) => i + 1);

  it('is not preserved when latencies vary', () => {
    expect(getArrivalOrder({ latency })).not.toEqual(sorted);
  });

  it('is preserved on a FIFO link', () => {
    for (let seed = 0; seed < 20; seed++)
      expect(getArrivalOrder({ latency, fifo: true }, twelveSends, seed)).toEqual(sorted);
  });

  it('is broken by reordering, which adds one more latency', () => {
    const rules = { reorder: 0.3 } as const;
    expect(getArrivalOrder({})).toEqual(sorted);
    expect(getArrivalOrder(rules)).not.toEqual(sorted);
    const trace = createScriptedRun(twelveSends, { rules, seed: 4 }).run().trace;
    for (const e of trace) {
      if (e.type === 'delivered') expect([10_000, 20_000]).toContain(e.at - (e.nth - 1) * 1_000);
    }
  });
});

describe('loss and duplication', () => {
  it('drops a lost message halfway, without revealing the loss earlier', () => {
    const simulation = createScriptedRun([[0, 'a', ['send', 'b', 'hi']]], { rules: { loss: 1 } });
    simulation.next();
    const [message] = simulation.view().messages;
    expect(message).toMatchObject({ status: 'in flight', leftAt: 0, arrivesAt: 10_000 });
    expect(message).not.toHaveProperty('dropReason');
    expect(formatEntries(simulation.run().trace, 'delivered', 'dropped')).toEqual([
      '5000 dropped hi 1 a>b reason=lost progress=0.5',
    ]);
  });

  it('delivers a copy one latency later, with the number of its original', () => {
    expect(getDeliveryLines([[0, 'a', ['send', 'b', 'hi']]], { rules: { duplicate: 1 } })).toEqual([
      '0 duplicated hi 1/1 a>b sourceCopy=0',
      '10000 delivered hi 1 a>b',
      '20000 delivered hi 1/1 a>b',
    ]);
  });

  it('can deliver a copy of a lost message', () => {
    expect(getDeliveryLines([[0, 'a', ['send', 'b', 'hi']]], { rules: { duplicate: 1, loss: 1 } })).toEqual([
      '0 duplicated hi 1/1 a>b sourceCopy=0',
      '5000 dropped hi 1 a>b reason=lost progress=0.5',
      '20000 delivered hi 1/1 a>b',
    ]);
  });

  it('loses messages at about the configured rate', () => {
    const calls: ScriptedCall[] = Array.from({ length: 2_000 }, (_, i) => [i * 10, 'a', ['send', 'b', 'm']]);
    const lostCount = 2_000 - getArrivalOrder({ loss: 0.3 }, calls).length;
    expect(lostCount).toBeGreaterThan(520);
    expect(lostCount).toBeLessThan(680);
  });
});

describe('bandwidth', () => {
  const rules = { bandwidth: { bytesPerSecond: 100_000, queueLimit: 3 } };
  const createBurst = (n: number): ScriptedCall => [
    0,
    'a',
    ...Array.from({ length: n }, () => ['send', 'b', 'm'] as const),
  ];

  it('transmits messages one at a time: 100 bytes at 100 kB/s take 1 ms', () => {
    expect(getDeliveryLines([createBurst(3)], { rules })).toEqual([
      '11000 delivered m 1 a>b',
      '12000 delivered m 2 a>b',
      '13000 delivered m 3 a>b',
    ]);
  });

  it('drops messages at the sender when the queue is full', () => {
    expect(getDeliveryLines([createBurst(5)], { rules }).slice(0, 2)).toEqual([
      '0 dropped m 4 a>b reason=queue full progress=0',
      '0 dropped m 5 a>b reason=queue full progress=0',
    ]);
  });

  it('accepts messages again once the queue drains', () => {
    const lines = getDeliveryLines([createBurst(5), [1_000, 'a', ['send', 'b', 'm']]], { rules });
    expect(lines).toContain('14000 delivered m 6 a>b');
  });

  it('takes time proportional to the message size', () => {
    expect(getDeliveryLines([[0, 'a', ['send', 'b', 'big', [], 1_000]]], { rules })).toEqual([
      '20000 delivered big 1 a>b',
    ]);
  });
});

describe('a cut link', () => {
  const bothDirections = [
    { from: a, to: b },
    { from: b, to: a },
  ];

  it('drops messages halfway until it is healed', () => {
    const script = [
      { at: 1_000, command: { verb: 'cut', links: bothDirections } },
      { at: 50_000, command: { verb: 'heal', links: bothDirections } },
    ] as const;
    const calls: ScriptedCall[] = [
      [2_000, 'a', ['send', 'b', 'hi']],
      [60_000, 'a', ['send', 'b', 'hi']],
    ];
    expect(getDeliveryLines(calls, { script })).toEqual([
      '7000 dropped hi 1 a>b reason=cut progress=0.5',
      '70000 delivered hi 2 a>b',
    ]);
  });

  it('drops messages in flight at their current position', () => {
    const script = [{ at: 2_500, command: { verb: 'cut', links: bothDirections } }] as const;
    const calls: ScriptedCall[] = [
      [0, 'a', ['send', 'b', 'hi']],
      [1_000, 'b', ['send', 'a', 'yo']],
    ];
    expect(getDeliveryLines(calls, { script })).toEqual([
      '2500 dropped hi 1 a>b reason=cut progress=0.25',
      '2500 dropped yo 1 b>a reason=cut progress=0.15',
    ]);
  });

  it('can be one-way', () => {
    const script = [{ at: 0, command: { verb: 'cut', links: [{ from: a, to: b }] } }] as const;
    const calls: ScriptedCall[] = [
      [1_000, 'a', ['send', 'b', 'hi']],
      [1_000, 'b', ['send', 'a', 'yo']],
    ];
    expect(getDeliveryLines(calls, { script })).toEqual([
      '6000 dropped hi 1 a>b reason=cut progress=0.5',
      '11000 delivered yo 1 b>a',
    ]);
  });

  it('does not affect other links', () => {
    const script = [{ at: 0, command: { verb: 'cut', links: bothDirections } }] as const;
    expect(getDeliveryLines([[1_000, 'a', ['send', 'c', 'hi']]], { nodes: 'abc', script })).toEqual([
      '11000 delivered hi 1 a>c',
    ]);
  });

  it('shows its latest losses in the view, and leaves an earlier view as it was', () => {
    const script = [{ at: 0, command: { verb: 'cut', links: bothDirections } }] as const;
    const sends = Array.from({ length: 70 }, (_, i) => [1_000 * (i + 1), 'a', ['send', 'b', 'hi']] as const);
    const simulation = createScriptedRun(sends, { nodes: 'ab', script });
    const before = simulation.view();
    const [forward, back] = simulation.run().view().links;
    expect(forward?.recentLosses).toHaveLength(64);
    expect(forward?.recentLosses.at(-1)).toMatchObject({
      kind: 'hi',
      sentAt: 70_000,
      lostAt: 75_000,
      reason: 'cut',
    });
    expect([back?.recentLosses, before.links[0]?.recentLosses]).toEqual([[], []]);
  });

  it('is rejected if the link does not exist', () => {
    const simulation = createScriptedRun([], { nodes: 'ab' });
    expect(simulation.apply({ verb: 'cut', links: [{ from: a, to: a }] })).toBe('No link goes from a to a.');
    // An unknown node must not resolve to another link.
    const unknownNode = 'There is no node called c. There are: a, b.';
    expect(simulation.apply({ verb: 'cut', links: [{ from: b, to: c }] })).toBe(unknownNode);
    expect(simulation.view().links.map((link) => link.cut)).toEqual([false, false]);
    expect(simulation.apply({ verb: 'cut', links: [] })).toBe('No link is named.');
  });
});

it('a rule change applies only to messages sent afterwards', () => {
  const rules = { latency: { profile: 'constant', us: 1_000 } } as const;
  const script = [{ at: 500, command: { verb: 'rule', links: [{ from: a, to: b }], rules } }] as const;
  const calls: ScriptedCall[] = [
    [0, 'a', ['send', 'b', 'old']],
    [600, 'a', ['send', 'b', 'new']],
  ];
  expect(getDeliveryLines(calls, { script })).toEqual([
    '1600 delivered new 1 a>b',
    '10000 delivered old 1 a>b',
  ]);
});
