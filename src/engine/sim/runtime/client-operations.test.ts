import { describe, expect, it } from 'vitest';
import {
  a,
  b,
  createCall,
  createScriptedRun,
  formatEntries,
  type ScriptedCall,
} from '../testing/scripted-run.fixture';
import { shop, shopConfig } from '../testing/shop-protocol.fixture';
import type { Entry, Outcome } from '../trace/entry';
import { extractOperations } from '../trace/operations';
import { findMatch } from '../trace/pattern';
import { Simulation } from './simulation';

/** Creates a call that stays open until a timer completes it. */
const createTimedCall = (at: number, us: number, outcome: Outcome): ScriptedCall => [
  at,
  'a',
  ['stay open'],
  ['after', `end${at}`, us, [['complete', outcome]]],
];
const formatOperationEntries = (calls: readonly ScriptedCall[]) =>
  formatEntries(createScriptedRun(calls).run().trace, 'invoked', 'queued', 'completed', 'late');
const stripDetails = (lines: string[]) => lines.map((line) => line.replace(/ (f|observation)=.*$/, ''));

describe('an operation', () => {
  it('completes once, with its outcome', () => {
    for (const outcome of ['ok', 'failed', 'unknown'] as const) {
      expect(stripDetails(formatOperationEntries([createTimedCall(0, 5_000, outcome)]))).toEqual([
        '0 a invoked op=a/1 process=a',
        `5000 a completed op=a/1 outcome=${outcome}`,
      ]);
    }
  });

  it('records a second completion as a late reply', () => {
    const calls: ScriptedCall[] = [
      [
        0,
        'a',
        ['stay open'],
        ['after', 'x', 5, [['complete', 'unknown']]],
        ['after', 'y', 9, [['complete', 'ok', 'a/1']]],
      ],
    ];
    expect(stripDetails(formatOperationEntries(calls)).slice(1)).toEqual([
      '5 a completed op=a/1 outcome=unknown',
      '9 a late op=a/1 outcome=ok',
    ]);
    expect(extractOperations(createScriptedRun(calls).run().trace)).toMatchObject([
      {
        id: 'a/1',
        outcome: 'unknown',
        observation: { as: 'timeout' },
        completedAt: 5,
        late: [{ at: 9, observation: { as: 'value' } }],
      },
    ]);
  });

  it('with an unknown outcome makes the client continue as a new process', () => {
    const lines = stripDetails(
      formatOperationEntries([
        createTimedCall(0, 5_000, 'unknown'),
        createTimedCall(6_000, 5_000, 'failed'),
        createTimedCall(20_000, 1, 'ok'),
      ]),
    );
    expect(lines.filter((line) => line.includes('invoked'))).toEqual([
      '0 a invoked op=a/1 process=a',
      '6000 a invoked op=a/2 process=a#1',
      '20000 a invoked op=a/3 process=a#1',
    ]);
  });

  it('is open in a prefix of the trace that ends before its completion', () => {
    const { trace } = createScriptedRun([createTimedCall(0, 5_000, 'ok')]).run();
    const invoked = trace.find((e) => e.type === 'invoked')?.id as number;
    expect(extractOperations(trace, invoked)).toEqual([]);
    expect(extractOperations(trace, invoked + 1)).toMatchObject([
      { outcome: 'open', observation: null, completedAt: null },
    ]);
    expect(extractOperations(trace)).toMatchObject([
      { outcome: 'ok', completedAt: 5_000, invokedEntry: invoked },
    ]);
  });
});

describe('a client', () => {
  it('queues calls while busy and runs them in order', () => {
    expect(
      stripDetails(
        formatOperationEntries([
          createTimedCall(0, 10_000, 'ok'),
          createTimedCall(1_000, 5, 'ok'),
          createTimedCall(2_000, 5, 'ok'),
        ]),
      ),
    ).toEqual([
      '0 a invoked op=a/1 process=a',
      '1000 a queued itemType=call name=do',
      '2000 a queued itemType=call name=do',
      '10000 a completed op=a/1 outcome=ok',
      '10000 a invoked op=a/2 process=a',
      '10005 a completed op=a/2 outcome=ok',
      '10005 a invoked op=a/3 process=a',
      '10010 a completed op=a/3 outcome=ok',
    ]);
  });

  it('does not let a new call overtake queued ones at the same instant', () => {
    const simulation = createScriptedRun([
      createTimedCall(0, 10_000, 'ok'),
      [1_000, 'a', ['remember', 'first']],
    ]).run(9_999);
    // The operation completes at 10 ms, and a command adds a call before the next event.
    simulation.next();
    simulation.apply({ verb: 'invoke', node: a, op: createCall(['remember', 'second']) });
    expect(simulation.run().view().nodes[0]?.state).toMatchObject({ values: ['first', 'second'] });
  });

  it('exposes its open operation and queue length in the view', () => {
    const simulation = createScriptedRun([
      createTimedCall(0, 10_000, 'ok'),
      createTimedCall(1_000, 5, 'ok'),
    ]).run(1_000);
    expect(simulation.view().nodes[0]).toMatchObject({
      open: { id: 'a/1', f: 'do', invokedAt: 0 },
      queuedCalls: 1,
    });
  });

  it('completes its open operation as unknown on a crash, and runs queued calls after the restart', () => {
    const script = [
      { at: 3_000, command: { verb: 'crash', node: a, disk: 'kept' } },
      { at: 9_000, command: { verb: 'restart', node: a } },
    ] as const;
    const calls = [
      createTimedCall(0, 10_000, 'ok'),
      createTimedCall(1_000, 5, 'ok'),
      createTimedCall(2_000, 7, 'ok'),
      createTimedCall(4_000, 9, 'ok'),
    ];
    const simulation = createScriptedRun(calls, { script }).run();
    expect(stripDetails(formatEntries(simulation.trace, 'invoked', 'completed'))).toEqual([
      '0 a invoked op=a/1 process=a',
      '3000 a completed op=a/1 outcome=unknown',
      '9000 a invoked op=a/2 process=a#1',
      '9005 a completed op=a/2 outcome=ok',
      '9005 a invoked op=a/3 process=a#1',
      '9012 a completed op=a/3 outcome=ok',
      '9012 a invoked op=a/4 process=a#1',
      '9021 a completed op=a/4 outcome=ok',
    ]);
    expect(simulation.trace.find((e) => e.type === 'completed')).toMatchObject({
      observation: { as: 'crash' },
    });
  });

  it('queues calls while paused', () => {
    const script = [
      { at: 0, command: { verb: 'pause', node: a } },
      { at: 5_000, command: { verb: 'resume', node: a } },
    ] as const;
    const simulation = createScriptedRun([[1_000, 'a', ['remember', 1]]], { script }).run();
    expect(
      formatEntries(simulation.trace, 'queued', 'invoked').map((line) =>
        line.split(' ').slice(0, 3).join(' '),
      ),
    ).toEqual(['1000 a queued', '5000 a invoked']);
  });

  it('can be invoked by a command, which becomes the cause of the operation', () => {
    const simulation = createScriptedRun([]);
    simulation.apply({ verb: 'invoke', node: b, op: { f: 'do', value: [] } }, 700);
    const invoked = simulation.trace.find((e) => e.type === 'invoked');
    expect(invoked).toMatchObject({ at: 700, node: b, op: 'b/1' });
    expect(simulation.trace[invoked?.cause as number]).toMatchObject({ type: 'command' });
  });
});

it('a reply after the timeout is late, although the server applied the write', () => {
  const config = shopConfig(1, 1);
  const slow = { latency: { profile: 'constant', us: 40_000 }, loss: 0 } as const;
  const simulation = new Simulation(
    {
      ...config,
      links: config.links.map((l) => ({ ...l, rules: slow })),
      params: { tries: 1 },
      workload: config.workload?.slice(0, 1) ?? [],
    },
    shop,
  ).run();
  expect(extractOperations(simulation.trace)).toMatchObject([{ outcome: 'unknown', late: [{ at: 80_000 }] }]);
  expect(simulation.view().nodes[0]?.durable).toEqual({ ledger: ['ida/1'] });
});

describe('a call with an id', () => {
  const config = shopConfig(1, 1);
  const [firstCall] = config.workload ?? [];
  if (!firstCall) throw new Error('The shop has no calls.');
  const configWithId = { ...config, workload: [{ ...firstCall, id: 'the charge' }] };
  const slow = {
    ...configWithId,
    params: { tries: 1 },
    links: config.links.map((l) => ({
      ...l,
      rules: { latency: { profile: 'constant', us: 40_000 }, loss: 0 } as const,
    })),
  };

  it('can be found by that id, regardless of earlier calls', () => {
    const simulation = new Simulation(slow, shop);
    expect(simulation.apply({ verb: 'invoke', node: firstCall.node, op: firstCall.op })).toBeNull();
    simulation.run();
    expect(extractOperations(simulation.trace).map(({ id, call }) => [id, call])).toEqual([
      ['ida/1', undefined],
      ['ida/2', 'the charge'],
    ]);
    for (const type of ['invoked', 'completed', 'late'] as const) {
      expect(findMatch({ type, op: 'the charge' }, simulation.trace)).toMatchObject({
        op: 'ida/2',
        call: 'the charge',
      });
    }
    expect(findMatch({ type: 'invoked', op: 'another' }, simulation.trace)).toBeNull();
  });

  it('keeps its id across a checkpoint', () => {
    const simulation = new Simulation(slow, shop);
    while (simulation.trace.every(({ type }) => type !== 'completed')) simulation.next();
    const other = new Simulation(slow, shop);
    const trace: Entry[] = [];
    other.restore(simulation.checkpoint(), trace);
    other.run();
    expect(findMatch({ type: 'late', op: 'the charge' }, trace)).not.toBeNull();
  });

  it('has the same digest as without the id', () => {
    const digest = (runConfig: typeof config) => new Simulation(runConfig, shop).run().view().digest;
    expect(digest(configWithId)).toBe(digest({ ...config, workload: [firstCall] }));
  });
});
