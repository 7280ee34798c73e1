/**
 * The good habits of a busy shop, each a switch. A node looks at a switch only when it would act on it, and says so in the
 * log, once. Two shops that agree on every switch that was looked at live through the same run: most cells of a table of
 * habits and storms need no run of their own.
 */

import type { Context, Entry } from '#/sim';

/** What the log says when a switch is looked at: if it is on, and if it is off. */
export const habits = {
  timeouts: {
    on: 'A call gets no answer. Its timeout ends it.',
    off: 'A call gets no answer, and it has no timeout. It waits for ever.',
  },
  recognises: {
    on: 'The same order again. Its number is known.',
    off: 'The same order again, and nobody recognises it.',
  },
  breaker: {
    on: 'Payments has failed five times. The circuit breaker stops the calls.',
    off: 'Payments has failed five times, and the shop goes on calling.',
  },
  outbox: {
    on: 'The warehouse hasn’t confirmed an order. Its message is still in the outbox.',
    off: 'The warehouse hasn’t confirmed an order, and nobody will tell it again.',
  },
  metrics: {
    on: 'The team sees in its metrics that calls to payments fail.',
    off: 'The team has no metrics, and looks for the fault.',
  },
  review: {
    on: 'The team asks what went wrong, and repairs the cause.',
    off: 'The team repairs the damage, and not its cause.',
  },
} as const;

export type Habit = keyof typeof habits;

/** The switches that a node has looked at since it started. */
export type LookedAt = Partial<Record<Habit, true>>;

export function uses(ctx: Context, lookedAt: LookedAt, habit: Habit): boolean {
  const is = ctx.params[habit] === true;
  if (!lookedAt[habit]) {
    lookedAt[habit] = true;
    ctx.note(habits[habit][is ? 'on' : 'off'], { kind: 'param read', param: habit });
  }
  return is;
}

/** The switches that anybody has looked at in a run. */
export function habitsThatMattered(trace: readonly Entry[]): readonly Habit[] {
  const found = new Set<Habit>();
  for (const entry of trace) {
    if (entry.type === 'note' && entry.data?.kind === 'param read') found.add(entry.data.param as Habit);
  }
  return [...found];
}
