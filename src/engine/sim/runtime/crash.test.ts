import { describe, expect, it } from 'vitest';
import type { Command } from '../faults/command';
import type { Protocol } from '../protocol';
import { scriptedProtocol } from '../testing/scripted-protocol.fixture';
import {
  b,
  createScriptedRun,
  formatEntries,
  type ScriptedCall,
  type ScriptedOptions,
  scriptedConfig,
} from '../testing/scripted-run.fixture';
import type { Entry } from '../trace/entry';
import { Simulation } from './simulation';

const crash = (disk: 'kept' | 'lost', overrides: object = {}): Command => ({
  verb: 'crash',
  node: b,
  disk,
  ...overrides,
});
const restart: Command = { verb: 'restart', node: b };
const getNodeB = (simulation: Simulation) => simulation.view().nodes[1];

function runWithCommands(
  calls: readonly ScriptedCall[],
  commands: readonly (readonly [number, Command])[],
  overrides: ScriptedOptions = {},
) {
  return createScriptedRun(calls, {
    script: commands.map(([at, command]) => ({ at, command })),
    ...overrides,
  }).run();
}

describe('an immediate crash', () => {
  const calls: ScriptedCall[] = [
    [0, 'b', ['persist', 'x', 1], ['append', 'list', 'one'], ['remember', 'this']],
  ];

  it('keeps configuration when the disk is lost', () => {
    const config = scriptedConfig(calls, { script: [{ at: 1_000, command: crash('lost') }] });
    const simulation = new Simulation(config, { ...scriptedProtocol, configKeys: ['x'] });
    simulation.run();
    expect(getNodeB(simulation)?.durable).toEqual({ x: 1 });
  });

  it('loses memory but keeps the disk for recovery', () => {
    const crashedRun = runWithCommands(calls, [[1_000, crash('kept')]]);
    expect(getNodeB(crashedRun)).toMatchObject({
      status: 'crashed',
      label: 'down',
      state: null,
      durable: { x: 1 },
    });
    const restartedRun = runWithCommands(calls, [
      [1_000, crash('kept')],
      [2_000, restart],
    ]);
    expect(getNodeB(restartedRun)).toMatchObject({
      status: 'running',
      state: { values: [{ x: 1, list: ['one'] }] },
    });
  });

  it('can also lose the disk', () => {
    const restartedRun = runWithCommands(calls, [
      [1_000, crash('lost')],
      [2_000, restart],
    ]);
    expect(getNodeB(restartedRun)).toMatchObject({ durable: {}, state: { values: [{}] } });
  });

  it('keeps the initial disk contents', () => {
    const simulation = runWithCommands(
      [],
      [
        [1_000, crash('kept')],
        [2_000, restart],
      ],
      { durable: { b: { old: true } } },
    );
    expect(getNodeB(simulation)).toMatchObject({ state: { values: [{ old: true }] } });
  });

  it('passes a copy of the disk to onRecover', () => {
    const mutatingProtocol: Protocol = {
      ...scriptedProtocol,
      roles: {
        scripted: {
          init: () => ({}),
          onRecover: (_, durable) => durable,
          onInvoke: (_, state: object) => Object.assign(state, { mutated: true }),
        },
      },
    };
    const config = scriptedConfig([[5, 'b']], { durable: { b: { old: 1 } } });
    const simulation = new Simulation(config, mutatingProtocol);
    simulation.apply(crash('kept'));
    simulation.apply(restart);
    expect(getNodeB(simulation.run())).toMatchObject({
      durable: { old: 1 },
      state: { old: 1, mutated: true },
    });
    expect(getNodeB(simulation)?.durable).not.toHaveProperty('mutated');
  });

  it('cancels timers and drops incoming messages', () => {
    const simulation = runWithCommands(
      [
        [0, 'b', ['after', 't', 5_000]],
        [0, 'a', ['send', 'b', 'hi']],
      ],
      [
        [1_000, crash('kept')],
        [20_000, restart],
      ],
    );
    expect(formatEntries(simulation.trace, 'timer fired', 'dropped')).toEqual([
      '10000 dropped hi 1 a>b reason=receiver down progress=1',
    ]);
  });

  it('drops the inbox of a paused node', () => {
    const simulation = runWithCommands(
      [[0, 'a', ['send', 'b', 'hi']]],
      [
        [1, { verb: 'pause', node: b }],
        [12_000, crash('kept')],
      ],
    );
    expect(formatEntries(simulation.trace, 'dropped')).toEqual([
      '12000 dropped hi 1 a>b reason=receiver down progress=1',
    ]);
  });

  it('is rejected for a crashed node, as is a restart for a running one', () => {
    const simulation = runWithCommands([], []);
    simulation.apply(crash('kept'));
    expect(simulation.validateCommand(crash('kept'))).toBe('b is down already.');
    expect(runWithCommands([], []).validateCommand(restart)).toBe('b is not down.');
  });
});

describe('a crash after effect k', () => {
  const persistThenSend: ScriptedCall[] = [
    [
      0,
      'a',
      [
        'send',
        'b',
        'do',
        [
          ['persist', 'done', true],
          ['send', 'a', 'ack'],
        ],
      ],
    ],
  ];
  const sendThenPersist: ScriptedCall[] = [
    [
      0,
      'a',
      [
        'send',
        'b',
        'do',
        [
          ['send', 'a', 'ack'],
          ['persist', 'done', true],
        ],
      ],
    ],
  ];

  /** Reports whether the write and the reply happened when the handler crashed after k effects. */
  function describeOutcome(calls: readonly ScriptedCall[], k: number): string {
    const simulation = runWithCommands(calls, [
      [0, crash('kept', { afterEffect: k })],
      [50_000, restart],
    ]);
    const isWritten = getNodeB(simulation)?.durable.done === true;
    const isAnswered = formatEntries(simulation.trace, 'delivered').some((line) => line.includes('ack'));
    return `${isWritten ? 'written' : 'not written'}, ${isAnswered ? 'answered' : 'not answered'}`;
  }

  it('distinguishes persist-then-send from send-then-persist', () => {
    expect([0, 1, 2, 3].map((k) => describeOutcome(persistThenSend, k))).toEqual([
      'not written, not answered',
      'written, not answered',
      'written, answered',
      'written, answered',
    ]);
    expect([0, 1, 2, 3].map((k) => describeOutcome(sendThenPersist, k))).toEqual([
      'not written, not answered',
      'not written, answered',
      'written, answered',
      'written, answered',
    ]);
  });

  it('records how many effects were applied', () => {
    const simulation = runWithCommands(persistThenSend, [[0, crash('kept', { afterEffect: 9 })]]);
    expect(formatEntries(simulation.trace, 'crashed')).toEqual(['10000 b crashed disk=kept afterEffect=2']);
  });

  it('triggers only on the specified message or timer', () => {
    const calls: ScriptedCall[] = [[0, 'a', ['send', 'b', 'first'], ['send', 'b', 'second']]];
    const simulation = runWithCommands(calls, [[0, crash('kept', { afterEffect: 0, on: 'second' })]]);
    expect(formatEntries(simulation.trace, 'delivered', 'crashed')).toEqual([
      '10000 delivered first 1 a>b',
      '10000 delivered second 1 a>b',
      '10000 b crashed disk=kept afterEffect=0',
    ]);
    const timers = runWithCommands(
      [[0, 'b', ['after', 't', 100], ['after', 'u', 200]]],
      [[0, crash('kept', { afterEffect: 0, on: 'u' })]],
    );
    expect(formatEntries(timers.trace, 'timer fired')).toEqual([
      '100 b timer fired name=t',
      '200 b timer fired name=u',
    ]);
    expect(getNodeB(timers)?.status).toBe('crashed');
  });

  it('triggers once, even on a handler without effects', () => {
    const simulation = runWithCommands(
      [
        [0, 'a', ['send', 'b', 'hi']],
        [60_000, 'a', ['send', 'b', 'hi']],
      ],
      [
        [0, crash('kept', { afterEffect: 0 })],
        [50_000, restart],
      ],
    );
    expect(formatEntries(simulation.trace, 'crashed')).toHaveLength(1);
    expect(getNodeB(simulation)).toMatchObject({ status: 'running', armed: null });
  });

  it('appears in the view while armed, and can be disarmed', () => {
    const arm = [0, crash('lost', { afterEffect: 1, on: 'do' })] as const;
    expect(getNodeB(runWithCommands([], [arm]))?.armed).toEqual({ disk: 'lost', afterEffect: 1, on: 'do' });
    const simulation = runWithCommands(persistThenSend, [arm, [5_000, { verb: 'disarm', node: b }]]);
    expect(getNodeB(simulation)).toMatchObject({ status: 'running', armed: null });
    expect(simulation.validateCommand({ verb: 'disarm', node: b })).toBe('No crash is armed at b.');
  });

  it('discards later notes and choices without advancing the RNG', () => {
    const calls: ScriptedCall[] = [
      [
        0,
        'a',
        [
          'send',
          'b',
          'do',
          [
            ['persist', 'k', 1],
            ['choose', 9],
            ['note', 'skipped'],
            ['choose', 9],
          ],
        ],
      ],
      [90_000, 'b', ['choose', 1_000]],
    ];
    const interrupted = runWithCommands(calls, [
      [0, crash('kept', { afterEffect: 1 })],
      [50_000, restart],
    ]);
    const baseline = runWithCommands([[90_000, 'b', ['choose', 1_000]]], []);
    expect(formatEntries(interrupted.trace, 'note')).toEqual([]);
    expect(formatEntries(interrupted.trace, 'chose')).toEqual(formatEntries(baseline.trace, 'chose'));
  });

  it.each([-1, 1.5])('rejects an effect count of %s', (afterEffect) => {
    expect(runWithCommands([], []).validateCommand(crash('kept', { afterEffect }))).toMatch(
      /whole number of effects/,
    );
  });
});

it('links every entry to its cause', () => {
  const simulation = runWithCommands(
    [[0, 'a', ['send', 'b', 'do', [['persist', 'k', 1]]]]],
    [[0, crash('kept', { afterEffect: 1 })]],
  );
  const chain = ['persisted', 'delivered', 'sent', 'invoked'];
  let entry: Entry | undefined = simulation.trace.find((e) => e.type === 'persisted');
  for (const type of chain) {
    expect(entry?.type).toBe(type);
    entry = simulation.trace[entry?.cause as number];
  }
  const crashed = simulation.trace.find((e) => e.type === 'crashed');
  expect(simulation.trace[crashed?.cause as number]).toMatchObject({ type: 'command' });
});
