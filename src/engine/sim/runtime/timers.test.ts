/** Compares a node that sets, resets and cancels many timers with a simple reference model. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Protocol } from '../protocol';
import { nodeId } from '../values';
import { Simulation } from './simulation';

const a = nodeId('a');
const action = fc.record({ name: fc.nat(40), delayUs: fc.nat(400), cancels: fc.boolean() });
type TimerAction = { name: number; delayUs: number; cancels: boolean };

/** Creates a node that executes the next action every 10 µs. */
function createRun(actions: readonly TimerAction[]): Simulation {
  const protocol: Protocol = {
    name: 'timers',
    assumes: [],
    params: {},
    roles: {
      one: {
        init(ctx) {
          ctx.after('step', 10);
          return { nth: 0 };
        },
        onTimer(ctx, state: { nth: number }, { name }) {
          if (name !== 'step') return;
          const next = actions[state.nth++];
          if (next === undefined) return;
          if (next.cancels) ctx.cancel(`t${next.name}`);
          else ctx.after(`t${next.name}`, next.delayUs);
          ctx.after('step', 10);
        },
      },
    },
  };
  return new Simulation({ seed: 1, nodes: [{ id: a, role: 'one' }], links: [] }, protocol);
}

/** Reference model: computes when each timer fires. */
function getExpectedFirings(actions: readonly TimerAction[]): string[] {
  const fired: string[] = [];
  let pending: { name: number; at: number }[] = [];
  const fireUntil = (at: number, inclusive: boolean): void => {
    const due = pending.filter((t) => t.at < at || (inclusive && t.at === at));
    pending = pending.filter((t) => !due.includes(t));
    fired.push(...due.map((t) => `${t.at} t${t.name}`));
  };
  actions.forEach(({ name, delayUs, cancels }, i) => {
    const now = 10 * (i + 1);
    fireUntil(now, true);
    pending = pending.filter((t) => t.name !== name);
    if (!cancels) pending.push({ name, at: now + delayUs });
  });
  fireUntil(Number.POSITIVE_INFINITY, true);
  return fired.sort();
}

it('fires timers at the same times as the reference model', () => {
  fc.assert(
    fc.property(fc.array(action, { minLength: 30, maxLength: 200 }), (actions) => {
      // Avoid ties between actions and timers, whose order depends on which was set first.
      const tieFreeSteps = actions.map((s) => ({ ...s, delayUs: s.delayUs * 10 + 5 }));
      const run = createRun(tieFreeSteps).run();
      const fired = run.trace.flatMap((e) =>
        e.type === 'timer fired' && e.name !== 'step' ? [`${e.at} ${e.name}`] : [],
      );
      expect([...fired].sort()).toEqual(getExpectedFirings(tieFreeSteps));
    }),
  );
});

it('continues identically after a JSON round trip mid-run', () => {
  fc.assert(
    fc.property(fc.array(action, { minLength: 60, maxLength: 200 }), fc.nat(60), (actions, at) => {
      const original = createRun(actions).run();
      const restored = createRun(actions);
      for (let i = 0; i < at; i++) restored.next();
      restored.restore(JSON.parse(JSON.stringify(restored.checkpoint()))).run();
      expect(restored.digest).toBe(original.digest);
    }),
  );
});

it('reuses one queue item for a repeatedly reset timer, and checkpoints its true due time', () => {
  const reset = { name: 1, delayUs: 400, cancels: false };
  const simulation = createRun(new Array(1_000).fill(reset)).run(9_000);
  expect(simulation.core.state.queue.length).toBeLessThan(4);
  const checkpoint = simulation.checkpoint();
  expect(checkpoint.queue.map(({ at }) => at).sort((x, y) => x - y)).toEqual([9_010, 9_400]);
  const { digest, now } = simulation.run();
  expect(now).toBe(10_400);
  expect(simulation.restore(checkpoint).run().digest).toBe(digest);
});
