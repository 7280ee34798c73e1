/**
 * Another service, which the heavy requests of a service need. A service that asks it keeps a worker waiting for its answer. It
 * can be slow, but never full, so that all waiting for workers is on the side of those who ask.
 * A scenario without a node of this role leaves heavy work to the service itself.
 */

import type { Context, NodeId, Role } from '#/sim';
import { drawn, ofMean, type Shape } from './load';

/** What a worker asks for, and what comes back. The call tells an answer to this life of the asker from one to a life before. */
export interface Lookup {
  readonly job: string;
  readonly call: string;
}

interface DependencyState {
  asked: number;
  answered: number;
}

/** False where there is nobody to ask. */
export function lookUp(ctx: Context, lookup: Lookup): boolean {
  const [whom] = ctx.nodes('dependency');
  if (whom === undefined) return false;
  ctx.send(whom, 'lookup', { ...lookup });
  return true;
}

export const dependency: Role = {
  init: (): DependencyState => ({ asked: 0, answered: 0 }),
  onMessage(ctx, state: DependencyState, { from, body }) {
    const { workUs, workShape, heavyTimes } = ctx.params;
    const mean = Math.round((workUs as number) * (heavyTimes as number));
    const nth = ++state.asked;
    ctx.after(`work ${nth}`, drawn(ctx, ofMean(workShape as Shape, mean), nth), { from, body });
  },
  onTimer(ctx, state: DependencyState, { data }) {
    const { from, body } = data as { from: NodeId; body: { job: string; call: string } };
    state.answered++;
    ctx.send(from, 'found', body);
  },
  describe: ({ asked, answered }: DependencyState) => ({
    words: `${asked - answered} at work`,
    facts: [{ name: 'answered', value: String(answered) }],
  }),
};
