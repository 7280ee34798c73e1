/** Commands that target a single message: drop, hold, release, delay and duplicate. */

import { describe, expect, it } from 'vitest';
import type { Command, MessageRef } from '../faults/command';
import { a, b, createScriptedRun, formatEntries, type ScriptedCall } from '../testing/scripted-run.fixture';

const hi: MessageRef = { from: a, to: b, kind: 'hi', nth: 1 };
const singleSend: ScriptedCall[] = [[0, 'a', ['send', 'b', 'hi']]];

/** Applies timed commands to one message. Returns its trace lines, or the first rejection. */
function runCommands(...commands: readonly (readonly [at: number, command: Command])[]): string[] {
  const simulation = createScriptedRun(singleSend);
  for (const [at, command] of commands) {
    simulation.run(at);
    const rejection = simulation.apply(command, at);
    if (rejection !== null) return [rejection];
  }
  return formatEntries(
    simulation.run().trace,
    'delivered',
    'dropped',
    'held',
    'released',
    'delayed',
    'duplicated',
  );
}

describe('a message', () => {
  it('is dropped at its current position', () => {
    expect(runCommands([4_000, { verb: 'drop', message: hi }])).toEqual([
      '4000 dropped hi 1 a>b reason=dropped manually progress=0.4',
    ]);
  });

  it('resumes from the same position after a hold', () => {
    const simulation = createScriptedRun(singleSend);
    simulation.run(4_000);
    simulation.apply({ verb: 'hold', message: hi }, 4_000);
    expect(simulation.view().messages).toMatchObject([{ status: 'held', progress: 0.4 }]);
    expect(simulation.nextAt()).toBeNull();
    simulation.apply({ verb: 'release', message: hi }, 90_000);
    expect(simulation.view().messages).toMatchObject([{ status: 'in flight', progress: 0.4 }]);
    expect(formatEntries(simulation.run().trace, 'held', 'released', 'delivered')).toEqual([
      '4000 held hi 1 a>b',
      '90000 released hi 1 a>b',
      '96000 delivered hi 1 a>b',
    ]);
  });

  it('can be dropped while it is held', () => {
    expect(
      runCommands([4_000, { verb: 'hold', message: hi }], [7_000, { verb: 'drop', message: hi }]),
    ).toEqual(['4000 held hi 1 a>b', '7000 dropped hi 1 a>b reason=dropped manually progress=0.4']);
  });

  it('keeps its position when delayed, and continues more slowly', () => {
    const simulation = createScriptedRun(singleSend);
    simulation.run(5_000);
    simulation.apply({ verb: 'delay', message: hi, byUs: 10_000 }, 5_000);
    const [message] = simulation.view().messages;
    expect(message?.progress).toBeCloseTo(0.5, 3);
    expect(message?.arrivesAt).toBe(20_000);
    expect(formatEntries(simulation.run().trace, 'delayed', 'delivered')).toEqual([
      '5000 delayed hi 1 a>b byUs=10000',
      '20000 delivered hi 1 a>b',
    ]);
  });

  it('can be duplicated, and each copy gets its own number and arrives one latency later', () => {
    const copy: Command = { verb: 'duplicate', message: hi };
    expect(
      runCommands([1_000, copy], [2_000, copy], [3_000, { verb: 'duplicate', message: { ...hi, copy: 1 } }]),
    ).toEqual([
      '1000 duplicated hi 1/1 a>b sourceCopy=0',
      '2000 duplicated hi 1/2 a>b sourceCopy=0',
      '3000 duplicated hi 1/3 a>b sourceCopy=1',
      '10000 delivered hi 1 a>b',
      '20000 delivered hi 1/1 a>b',
      '20000 delivered hi 1/2 a>b',
      '30000 delivered hi 1/3 a>b',
    ]);
  });

  it('does not reuse the number of a dropped copy', () => {
    const copy: Command = { verb: 'duplicate', message: hi };
    expect(
      runCommands([1_000, copy], [2_000, { verb: 'drop', message: { ...hi, copy: 1 } }], [3_000, copy]),
    ).toContain('3000 duplicated hi 1/2 a>b sourceCopy=0');
  });

  it('can be duplicated while held, and the copy starts from there', () => {
    const simulation = createScriptedRun(singleSend);
    simulation.run(4_000);
    simulation.apply({ verb: 'hold', message: hi }, 4_000);
    simulation.apply({ verb: 'duplicate', message: hi }, 50_000);
    const copy = simulation.view().messages.find((m) => m.copy === 1);
    expect(copy).toMatchObject({ status: 'in flight', leftAt: 46_000, arrivesAt: 66_000 });
  });

  it('can be dropped, held or duplicated in the inbox of a paused node', () => {
    const script = [{ at: 1, command: { verb: 'pause', node: b } }] as const;
    for (const verb of ['drop', 'hold', 'duplicate'] as const) {
      const simulation = createScriptedRun(singleSend, { script });
      simulation.run(10_000);
      expect(simulation.view().messages).toMatchObject([{ status: 'waiting', progress: 1 }]);
      expect(simulation.apply({ verb, message: hi }), verb).toBeNull();
      const statuses = simulation.view().messages.map((m) => m.status);
      expect(statuses).toEqual({ drop: [], hold: ['held'], duplicate: ['waiting', 'in flight'] }[verb]);
    }
  });
});

describe('a message command is rejected', () => {
  it.each([
    [{ verb: 'drop', message: { ...hi, nth: 2 } }, 'hi 2 from a to b is not in flight now.'],
    [{ verb: 'hold', message: { ...hi, copy: 1 } }, 'hi 1, copy 1, from a to b is not in flight now.'],
    [{ verb: 'release', message: hi }, 'hi 1 from a to b is not being held.'],
    [
      { verb: 'drop', message: { ...hi, to: 'nobody' as typeof b } },
      'There is no node called nobody. There are: a, b.',
    ],
    [{ verb: 'delay', message: hi, byUs: 0.5 }, 'A delay must be whole microseconds, from 0 to 100 years.'],
    [{ verb: 'delay', message: hi, byUs: -1 }, 'A delay must be whole microseconds, from 0 to 100 years.'],
  ] as const)('%j', (command, reason) => {
    expect(runCommands([1_000, command])).toEqual([reason]);
  });

  it('if the message is already held or has arrived', () => {
    const held = [1_000, { verb: 'hold', message: hi }] as const;
    expect(runCommands(held, [2_000, { verb: 'hold', message: hi }])).toEqual([
      'hi 1 from a to b is held already.',
    ]);
    expect(runCommands(held, [2_000, { verb: 'delay', message: hi, byUs: 5 }])).toEqual([
      'hi 1 from a to b is held; release it first.',
    ]);
    expect(runCommands([10_000, { verb: 'drop', message: hi }])).toEqual([
      'hi 1 from a to b is not in flight now.',
    ]);
  });

  it('with a trace entry and no other effect', () => {
    const simulation = createScriptedRun(singleSend);
    simulation.run(10_000);
    const before = simulation.view();
    simulation.apply({ verb: 'drop', message: hi });
    expect(simulation.trace.at(-1)).toMatchObject({
      type: 'command',
      rejection: 'hi 1 from a to b is not in flight now.',
    });
    const { index, entries, digest, ...rest } = simulation.view();
    expect(before).toMatchObject(rest);
  });
});

it('a message released onto a cut link is dropped', () => {
  const links = [{ from: a, to: b }];
  expect(
    runCommands(
      [4_000, { verb: 'hold', message: hi }],
      [5_000, { verb: 'cut', links }],
      [6_000, { verb: 'release', message: hi }],
    ),
  ).toEqual([
    '4000 held hi 1 a>b',
    '6000 released hi 1 a>b',
    '7000 dropped hi 1 a>b reason=cut progress=0.5',
  ]);
});
