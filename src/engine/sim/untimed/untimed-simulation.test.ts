import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Budgets, SimulationConfig } from '../config';
import type { Protocol } from '../protocol';
import { scriptedProtocol } from '../testing/scripted-protocol.fixture';
import { a, b, type ScriptedCall, scriptedConfig } from '../testing/scripted-run.fixture';
import { shop, shopConfig } from '../testing/shop-protocol.fixture';
import { type Choice, UntimedSimulation } from './untimed-simulation';

const NO_FAULTS: Budgets = { maxLost: 0, maxDuplicated: 0, maxCrashes: 0 };
const invokeA: Choice = { do: 'invoke', node: a };
const createRun = (calls: readonly ScriptedCall[], budgets: Partial<Budgets> = {}) =>
  new UntimedSimulation(scriptedConfig(calls), scriptedProtocol, { ...NO_FAULTS, ...budgets });
const send = (...kinds: string[]): ScriptedCall => [
  0,
  'a',
  ...kinds.map((kind) => ['send', 'b', kind] as const),
];
const hi = { from: a, to: b, kind: 'hi', nth: 1, copy: 0 };

function formatChoice(choice: Choice): string {
  const target =
    'message' in choice ? `${choice.message.kind} ${choice.message.nth}/${choice.message.copy}` : choice.node;
  return `${choice.do} ${target}${'timer' in choice ? ` ${choice.timer}` : ''}`;
}

describe('choices', () => {
  it('initially offers one call per node', () => {
    const simulation = createRun([
      send('hi'),
      [5, 'b', ['send', 'a', 'yo']],
      [9, 'a', ['send', 'b', 'last']],
    ]);
    expect(simulation.choices().map(formatChoice)).toEqual(['invoke a', 'invoke b']);
  });

  it('offers every delivery, and losses and duplications within the budgets', () => {
    const simulation = createRun([send('x', 'y')], { maxLost: 1, maxDuplicated: 1 });
    simulation.take(invokeA);
    expect(simulation.choices().map(formatChoice)).toEqual([
      'deliver x 1/0',
      'lose x 1/0',
      'duplicate x 1/0',
      'deliver y 1/0',
      'lose y 1/0',
      'duplicate y 1/0',
    ]);
    simulation.take({ do: 'lose', message: { ...hi, kind: 'x' } });
    simulation.take({ do: 'duplicate', message: { ...hi, kind: 'y' } });
    // The copy is identical, so only one delivery is offered.
    expect(simulation.choices().map(formatChoice)).toEqual(['deliver y 1/0']);
    expect(simulation.view().ledger).toEqual({
      sent: 2,
      duplicated: 1,
      delivered: 0,
      inFlight: 2,
      held: 0,
      dropped: 1,
    });
  });

  it('offers live timers, but not replaced or cancelled ones', () => {
    const simulation = createRun([
      [0, 'a', ['after', 'late', 900], ['after', 'soon', 1], ['after', 'late', 800], ['cancel', 'soon']],
    ]);
    simulation.take(invokeA);
    expect(simulation.choices().map(formatChoice)).toEqual(['fire a late']);
    simulation.take({ do: 'fire', node: a, timer: 'late' });
    expect(simulation.choices()).toEqual([]);
  });

  it('offers a call only after the previous one has completed', () => {
    const simulation = createRun([
      [0, 'a', ['stay open'], ['after', 't', 1, [['complete', 'ok']]]],
      [1, 'a', ['remember', 2]],
    ]);
    simulation.take(invokeA);
    expect(simulation.choices().map(formatChoice)).toEqual(['fire a t']);
    simulation.take({ do: 'fire', node: a, timer: 't' });
    expect(simulation.choices().map(formatChoice)).toEqual(['invoke a']);
    simulation.take(invokeA);
    expect(simulation.view().nodes[0]?.state).toMatchObject({ values: [2] });
  });

  it('offers a restart for a crashed node', () => {
    const simulation = createRun([send('hi')], { maxCrashes: 1 });
    simulation.take({ ...invokeA, crashAfter: 0 });
    expect(simulation.choices().map(formatChoice)).toEqual(['restart a']);
    simulation.take({ do: 'restart', node: a });
    expect(simulation.view().nodes[0]?.status).toBe('running');
  });
});

describe('alternatives', () => {
  it('lists the other results of choose()', () => {
    const simulation = createRun([[0, 'a', ['choose', 2], ['choose', 3]]]);
    const before = simulation.checkpoint();
    const states: unknown[] = [];
    const explore = (choice: Choice) => {
      const stats = simulation.restore(before).take(choice);
      states.push(simulation.view().nodes[0]?.state);
      simulation.alternatives(choice, stats).forEach(explore);
    };
    explore(invokeA);
    const expectedStates = [0, 1].flatMap((x) => [0, 1, 2].map((y) => ({ op: 'a/1', values: [x, y] })));
    expect(states).toHaveLength(6);
    expect(states).toEqual(expect.arrayContaining(expectedStates));
  });

  it('lists a crash at each effect boundary, within the budget', () => {
    const simulation = createRun([[0, 'a', ['persist', 'k', 1], ['send', 'b', 'm'], ['stay open']]], {
      maxCrashes: 1,
    });
    const before = simulation.checkpoint();
    const stats = simulation.take(invokeA);
    expect(stats).toEqual({ effects: 2, arities: [] });
    const alternatives = simulation.alternatives(invokeA, stats);
    expect(alternatives).toEqual([0, 1, 2].map((crashAfter) => ({ ...invokeA, crashAfter })));
    const outcomes = alternatives.map((alternative) => {
      simulation.restore(before).take(alternative);
      return `${Object.keys(simulation.view().nodes[0]?.durable ?? {}).length} written, ${simulation.view().ledger.sent} sent`;
    });
    expect(outcomes).toEqual(['0 written, 0 sent', '1 written, 0 sent', '1 written, 1 sent']);
    expect(simulation.alternatives(invokeA, stats)).toEqual([]);
  });

  it('is empty for a choice that runs no handler', () => {
    const simulation = createRun([send('hi')], { maxLost: 1, maxCrashes: 1 });
    simulation.take(invokeA);
    const lose: Choice = { do: 'lose', message: hi };
    expect(simulation.alternatives(lose, simulation.take(lose))).toEqual([]);
  });

  it('allows a crash in a handler without effects', () => {
    const simulation = createRun([send('hi')], { maxCrashes: 1 });
    simulation.take(invokeA);
    simulation.take({ do: 'deliver', message: hi, crashAfter: 0 });
    expect(simulation.view().nodes[1]).toMatchObject({ status: 'crashed', armed: null });
  });
});

describe('errors', () => {
  it.each(['now', 'monotonic'] as const)('throws if a handler calls %s()', (clock) => {
    const clockReadingProtocol: Protocol = {
      ...scriptedProtocol,
      roles: { scripted: { init: () => ({}), onInvoke: (ctx) => void ctx[clock]() } },
    };
    const simulation = new UntimedSimulation(scriptedConfig([send()]), clockReadingProtocol, NO_FAULTS);
    expect(() => simulation.take(invokeA)).toThrow(
      `a reads ${clock}(), but an untimed simulation has no clocks.`,
    );
  });

  it('throws for a choice that is not enabled', () => {
    const simulation = createRun([send('hi'), [1, 'a', ['choose', 2]]]);
    expect(() => simulation.take({ do: 'deliver', message: hi })).toThrow(
      'hi 1 from a to b is not in flight.',
    );
    expect(() => simulation.take({ do: 'fire', node: a, timer: 't' })).toThrow('a has no timer t to fire.');
    expect(() => simulation.take({ do: 'invoke', node: b })).toThrow('b has no call to begin.');
    expect(() => simulation.take({ do: 'restart', node: b })).toThrow('b is not down.');
    simulation.take(invokeA);
    expect(() => simulation.take({ ...invokeA, chose: [2] })).toThrow(
      'A step has a choose 2, but it chooses among 2.',
    );
  });
});

describe('stateKey', () => {
  const getKeyAfter = (calls: readonly ScriptedCall[], ...choices: Choice[]) => {
    const simulation = createRun(calls, { maxLost: 9, maxDuplicated: 9, maxCrashes: 9 });
    for (const choice of choices) simulation.take(choice);
    return simulation.stateKey();
  };
  const deliver = (kind: string): Choice => ({ do: 'deliver', message: { ...hi, kind } });

  it('does not depend on the path to a state', () => {
    const calls: ScriptedCall[] = [send('x'), [0, 'b', ['send', 'a', 'y'], ['send', 'a', 'z']]];
    const [invokeB, deliverToA]: Choice[] = [
      { do: 'invoke', node: b },
      { do: 'deliver', message: { ...hi, from: b, to: a, kind: 'z' } },
    ];
    expect(getKeyAfter(calls, invokeA, invokeB as Choice, deliver('x'), deliverToA as Choice)).toBe(
      getKeyAfter(calls, invokeB as Choice, deliverToA as Choice, invokeA, deliver('x')),
    );
  });

  it('ignores the order of messages and of keys', () => {
    expect(getKeyAfter([send('x', 'y')], invokeA)).toBe(getKeyAfter([send('y', 'x')], invokeA));
    const persistKeys = (...keys: string[]): ScriptedCall => [
      0,
      'a',
      ...keys.map((key) => ['persist', key, 1] as const),
    ];
    expect(getKeyAfter([persistKeys('k', 'l')], invokeA)).toBe(getKeyAfter([persistKeys('l', 'k')], invokeA));
  });

  it('distinguishes different states', () => {
    const keys = [
      getKeyAfter([send()], invokeA),
      getKeyAfter([send('x')], invokeA),
      getKeyAfter([send('x', 'x')], invokeA),
      getKeyAfter([send('x')], invokeA, { do: 'lose', message: { ...hi, kind: 'x' } }),
      getKeyAfter([[0, 'a', ['persist', 'k', 1]]], invokeA),
      getKeyAfter([[0, 'a', ['persist', 'k', '1']]], invokeA),
      getKeyAfter([[0, 'a', ['remember', 1]]], invokeA),
      getKeyAfter([[0, 'a', ['after', 't', 1]]], invokeA),
      getKeyAfter([[0, 'a', ['after', 'tt', 1]]], invokeA),
      getKeyAfter([[0, 'a', ['stay open']]], invokeA),
      getKeyAfter([send()], { ...invokeA, crashAfter: 0 }),
      getKeyAfter([send(), send()], invokeA),
    ];
    expect(new Set(keys).size).toBe(keys.length);
  });

  it('ignores a delivered message that had no effect', () => {
    expect(getKeyAfter([send('x')], invokeA, deliver('x'))).toBe(getKeyAfter([send()], invokeA));
  });

  it('separates a message kind from its body', () => {
    const createSendingProtocol = (kind: string, body: number): Protocol => ({
      ...scriptedProtocol,
      roles: { scripted: { init: (ctx) => (ctx.self === a ? ctx.send(b, kind, body) : null) } },
    });
    const key = (kind: string, body: number) => {
      const config: SimulationConfig = {
        ...scriptedConfig([]),
        nodes: [...scriptedConfig([]).nodes].reverse(),
      };
      return new UntimedSimulation(config, createSendingProtocol(kind, body), NO_FAULTS).stateKey();
    };
    expect(key('m', 11)).not.toBe(key('m1', 1));
  });
});

it('a random walk is unchanged by a JSON round trip at every step', () => {
  const budgets = { maxLost: 2, maxDuplicated: 2, maxCrashes: 2 };
  fc.assert(
    fc.property(fc.array(fc.nat(1_000), { maxLength: 40 }), (choiceIndices) => {
      const original = new UntimedSimulation(shopConfig(1), shop, budgets, { freeze: true });
      const cloned = new UntimedSimulation(shopConfig(1), shop, budgets);
      for (const pick of choiceIndices) {
        const choices = original.choices();
        expect(cloned.restore(JSON.parse(JSON.stringify(cloned.checkpoint()))).choices()).toEqual(choices);
        const choice = choices[pick % Math.max(1, choices.length)];
        if (!choice) break;
        expect(cloned.take(choice)).toEqual(original.take(choice));
        expect(cloned.stateKey()).toBe(original.stateKey());
        expect(cloned.digest).toBe(original.digest);
        const { ledger } = original.view();
        expect(ledger.sent + ledger.duplicated).toBe(ledger.delivered + ledger.inFlight + ledger.dropped);
      }
    }),
    { numRuns: 100 },
  );
});

describe('takeFrom', () => {
  /** Explores the first 300 states of the shop protocol, breadth first. */
  function* exploreStates() {
    const budgets = { maxLost: 1, maxDuplicated: 1, maxCrashes: 1 };
    const simulation = new UntimedSimulation(shopConfig(1), shop, budgets, { trace: null });
    const queue = [simulation.checkpoint()];
    for (let i = 0; i < 300 && i < queue.length; i++) {
      const state = queue[i] as (typeof queue)[number];
      simulation.adopt(state);
      for (const choice of simulation.choices()) {
        const before = JSON.stringify(state);
        simulation.takeFrom(state, choice);
        yield { simulation, state, choice, before };
        queue.push(simulation.core.state);
      }
    }
  }

  it('leaves the source state unchanged and matches take() on a copy', () => {
    const budgets = { maxLost: 1, maxDuplicated: 1, maxCrashes: 1 };
    const copyingSimulation = new UntimedSimulation(shopConfig(1), shop, budgets, { trace: null });
    let choiceCount = 0;
    for (const { simulation, state, choice, before } of exploreStates()) {
      expect(JSON.stringify(state)).toBe(before);
      copyingSimulation.restore(state).take(choice);
      expect(copyingSimulation.stateKey()).toBe(simulation.stateKey());
      expect(copyingSimulation.digest).toBe(simulation.digest);
      choiceCount++;
    }
    expect(choiceCount).toBeGreaterThan(300);
  });
});
