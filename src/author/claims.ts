/** What a lesson's text says about the lab. The prover decides each claim. */

import type { Authored, Claim, World } from '#/scenarios';

type Kind = Claim['kind'];
type Rest<K extends Kind> = Omit<Authored<Extract<Claim, { kind: K }>>, 'kind' | 'id'>;

const ofKind =
  <K extends Kind>(kind: K) =>
  (id: string, rest: Rest<K>) => ({ kind, id, ...rest });

/** One word for each kind of claim: `claim.run('paid-twice', world.replyLost, { text, checks })`. */
export const claim = {
  run: (id: string, variant: World, rest: Omit<Rest<'run'>, 'variant'>) =>
    ofKind('run')(id, { variant, ...rest }),
  always: ofKind('always'),
  reachable: ofKind('reachable'),
  inReach: ofKind('in-reach'),
  matrix: ofKind('matrix'),
  judged: ofKind('judged'),
  indistinguishable: ofKind('indistinguishable'),
  sweep: ofKind('sweep'),
  threshold: ofKind('threshold'),
  frequency: ofKind('frequency'),
  survives: ofKind('survives'),
  grid: ofKind('grid'),
};
