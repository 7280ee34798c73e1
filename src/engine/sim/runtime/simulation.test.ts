/** Scripts, parameters, run limits, and errors in configurations and protocols. */

import { describe, expect, it } from 'vitest';
import type { SimulationConfig } from '../config';
import { SimulationError } from '../errors';
import type { LinkRules } from '../faults/command';
import type { Protocol } from '../protocol';
import { scriptedProtocol } from '../testing/scripted-protocol.fixture';
import {
  a,
  b,
  c,
  createScriptedRun,
  formatEntries,
  type ScriptedCall,
  scriptedConfig,
} from '../testing/scripted-run.fixture';
import { nodeId } from '../values';
import { Simulation } from './simulation';

const pings: ScriptedCall[] = [0, 20_000, 40_000].map((at) => [at, 'a', ['send', 'b', 'ping']]);

describe('a script', () => {
  it('applies a command at a fixed time', () => {
    const simulation = createScriptedRun(pings, {
      script: [{ at: 15_000, command: { verb: 'pause', node: b } }],
    }).run();
    expect(formatEntries(simulation.trace, 'paused', 'queued')).toEqual([
      '15000 b paused',
      '30000 b queued itemType=message name=ping',
      '50000 b queued itemType=message name=ping',
    ]);
  });

  it('applies a command after the nth match of a pattern, with a delay', () => {
    const when = { type: 'delivered', kind: 'ping', to: 'b', nth: 2 } as const;
    const script = [{ when, afterUs: 5_000, command: { verb: 'pause', node: b } }] as const;
    expect(formatEntries(createScriptedRun(pings, { script }).run().trace, 'paused')).toEqual([
      '35000 b paused',
    ]);
  });

  it('triggers once, even if no trace is stored', () => {
    const script = [{ when: { type: 'delivered' }, command: { verb: 'clock', node: b, stepUs: 7 } }] as const;
    const traced = createScriptedRun(pings, { script }).run();
    const untraced = createScriptedRun(pings, { script }, { trace: null }).run();
    expect(traced.view().nodes[1]?.offsetUs).toBe(7);
    expect(untraced.digest).toBe(traced.digest);
    expect(untraced.entries).toBe(traced.entries);
    expect(untraced.trace).toEqual([]);
  });

  it('records a rejected command and continues', () => {
    const script = [{ at: 1, command: { verb: 'resume', node: b } }] as const;
    expect(formatEntries(createScriptedRun([], { script }).run().trace, 'command')[0]).toContain(
      'rejection=b is not paused.',
    );
  });
});

describe('a parameter', () => {
  it('can be set only to a value of its type, and only if it exists', () => {
    const simulation = createScriptedRun([]);
    expect(simulation.apply({ verb: 'set', param: 'timeout', value: 5 })).toBeNull();
    expect(simulation.view().params).toEqual({ timeout: 5, mode: 'calm', eager: false });
    expect(simulation.apply({ verb: 'set', param: 'timeout', value: 'long' })).toBe(
      'timeout must be a number.',
    );
    expect(simulation.apply({ verb: 'set', param: 'timeout', value: Number.NaN })).toBe(
      'timeout must be a number.',
    );
    expect(simulation.apply({ verb: 'set', param: 'eager', value: 1 })).toBe('eager must be a boolean.');
    expect(simulation.apply({ verb: 'set', param: 'toString', value: 'x' })).toBe(
      'There is no parameter called toString. There are: timeout, mode, eager.',
    );
  });

  it('takes its initial value from the configuration', () => {
    const config = { ...scriptedConfig([]), params: { mode: 'wild' } };
    expect(new Simulation(config, scriptedProtocol).view().params).toMatchObject({
      mode: 'wild',
      timeout: 1000,
    });
  });
});

describe('a run', () => {
  it('stops at a time limit, an event limit or a given time', () => {
    expect(createScriptedRun(pings, { stop: { atUs: 29_999 } }).run().now).toBe(20_000);
    expect(createScriptedRun(pings, { stop: { events: 4 } }).run().index).toBe(4);
    expect(createScriptedRun(pings).run(10_000).now).toBe(10_000);
    expect(createScriptedRun([]).next()).toBe(false);
  });

  it('lasts two hours unless it has a time limit', () => {
    const calls: ScriptedCall[] = [
      [0, 'a', ['after', 'never', 7_200_000_000], ['after', 'late', 7_199_999_999]],
    ];
    const simulation = createScriptedRun([...calls, [1, 'a', ['after', 'never', 7_200_000_000]]]).run();
    expect(formatEntries(simulation.trace, 'timer fired')).toEqual(['7199999999 a timer fired name=late']);
  });

  it('accepts a command only between the last event and the next', () => {
    const simulation = createScriptedRun(pings).run(10_000);
    expect(() => simulation.apply({ verb: 'pause', node: b }, 9_999)).toThrow(SimulationError);
    expect(() => simulation.apply({ verb: 'pause', node: b }, 20_001)).toThrow(SimulationError);
    expect(() => simulation.apply({ verb: 'pause', node: b }, 10_000.5)).toThrow(SimulationError);
    expect(simulation.apply({ verb: 'pause', node: b }, 20_000)).toBeNull();
  });

  it('throws on a zero-latency loop', () => {
    const echo: Protocol = {
      ...scriptedProtocol,
      roles: {
        scripted: {
          init: (ctx) => (ctx.self === a ? ctx.send(b, 'again') : undefined),
          onMessage: (ctx, _, message) => ctx.send(message.from, 'again'),
        },
      },
    };
    const rules = { latency: { profile: 'constant', us: 0 } } as const;
    const simulation = new Simulation(scriptedConfig([], { rules }), echo);
    expect(() => simulation.run()).toThrow(
      'More than 10000 events happened at the same moment, 0 ms: something repeats without a pause.',
    );
  });

  it('allows many events at one instant', () => {
    const calls: ScriptedCall[] = Array.from({ length: 900 }, () => [5, 'a', ['send', 'b', 'm']]);
    expect(createScriptedRun(calls).run().view().ledger.delivered).toBe(900);
  });
});

describe('throws if a protocol', () => {
  const runActions =
    (...actions: Parameters<typeof scriptedConfig>[0][number][2][]) =>
    () =>
      createScriptedRun([[0, 'a', ...actions]], { nodes: 'abc' }).run();

  it.each([
    ['sends to an unknown node', ['send', 'nobody', 'm'], 'a sends m to nobody, which is not a node.'],
    ['sends to itself', ['send', 'a', 'm'], 'a sends m to a, but no link joins them.'],
    [
      'chooses from an empty range',
      ['choose', 0],
      'a chooses among 0; it must be a whole number from 1 to 2^20.',
    ],
  ] as const)('%s', (_, action, errorText) => {
    expect(runActions(action)).toThrow(errorText);
  });

  it('appends to a value that is not a list', () => {
    expect(runActions(['persist', 'k', 1], ['append', 'k', 2])).toThrow(
      'a appends to k, which is not a list.',
    );
  });

  it('sends between unlinked nodes', () => {
    const config = scriptedConfig([[0, 'a', ['send', 'c', 'm']]], { nodes: 'abc' });
    const unlinked = {
      ...config,
      links: config.links.filter((l) => !(l.between[0] === a && l.between[1] === c)),
    };
    expect(() => new Simulation(unlinked, scriptedProtocol).run()).toThrow(
      'a sends m to c, but no link joins them.',
    );
  });
});

describe('rejects a configuration if', () => {
  const base = scriptedConfig([]);
  const invalidConfigs: readonly (readonly [string, Partial<SimulationConfig>, string])[] = [
    [
      'two nodes share a name',
      { nodes: [...base.nodes, { id: a, role: 'scripted' }] },
      'Two nodes are called a.',
    ],
    [
      'a role is unknown',
      { nodes: [{ id: a, role: 'unknown' }], links: [] },
      'Protocol scripted has no role unknown.',
    ],
    [
      'a link names an unknown node',
      { links: [{ between: [a, c] }] },
      'A link joins a and c; one is not a node.',
    ],
    ['a link joins a node to itself', { links: [{ between: [a, a] }] }, 'A link joins a with itself.'],
    [
      'a call names an unknown node',
      { workload: [{ at: 0, node: nodeId('z'), op: { f: 'do' } }] },
      'The workload names z',
    ],
    [
      'a call has a fractional time',
      { workload: [{ at: 0.5, node: a, op: { f: 'do' } }] },
      'whole microseconds',
    ],
    [
      'a clock is stopped',
      { nodes: [{ id: a, role: 'scripted', driftPpm: -1_000_000 }], links: [] },
      'A clock drifts',
    ],
  ];
  it.each(invalidConfigs)('%s', (_, patch, errorText) => {
    expect(() => new Simulation({ ...base, ...patch }, scriptedProtocol)).toThrow(errorText);
  });

  const rules: readonly (readonly [string, Partial<LinkRules>, string])[] = [
    ['a probability is above 1', { loss: 1.01 }, 'loss must be a probability from 0 to 1.'],
    ['a probability is NaN', { duplicate: Number.NaN }, 'duplicate must be a probability from 0 to 1.'],
    [
      'a latency is negative',
      { latency: { profile: 'constant', us: -1 } },
      'A latency must be whole microseconds',
    ],
    [
      'a latency range is inverted',
      { latency: { profile: 'uniform', minUs: 2, maxUs: 1 } },
      'exceeds the maximum',
    ],
    [
      'a latency profile is unknown',
      { latency: { profile: 'unknown' } as never },
      'There is no such latency profile.',
    ],
    ['a bandwidth is 0', { bandwidth: { bytesPerSecond: 0, queueLimit: 1 } }, 'whole bytes per second'],
    ['a queue limit is 0', { bandwidth: { bytesPerSecond: 1, queueLimit: 0 } }, 'at least one message'],
  ];
  it.each(rules)('%s, and rejects the equivalent command', (_, invalidRules, errorText) => {
    expect(
      () => new Simulation({ ...base, links: [{ between: [a, b], rules: invalidRules }] }, scriptedProtocol),
    ).toThrow(errorText);
    expect(
      () => new Simulation({ ...base, links: [{ between: [a, b], back: invalidRules }] }, scriptedProtocol),
    ).toThrow(errorText);
    expect(
      createScriptedRun([]).validateCommand({
        verb: 'rule',
        links: [{ from: a, to: b }],
        rules: invalidRules,
      }),
    ).toContain(errorText);
  });
});

it('choose() depends on the seed and is recorded in the trace', () => {
  const calls: ScriptedCall[] = [
    [0, 'a', ['choose', 6], ['choose', 6]],
    [0, 'b', ['choose', 6]],
  ];
  const getChoices = (seed: number) =>
    createScriptedRun(calls, { seed })
      .run()
      .trace.flatMap((e) => (e.type === 'chose' ? [`${e.node}${e.value}`] : []));
  expect(getChoices(1)).toEqual(getChoices(1));
  expect(new Set([1, 2, 3, 4, 5, 6].map((seed) => getChoices(seed).join())).size).toBeGreaterThan(3);
});
