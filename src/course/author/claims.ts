/** What a lesson's text says about the lab. The prover decides each claim. */

import type { Claim } from '../schema/claim';
import type { Authored, World } from '../schema/lesson';

type Kind = Claim['kind'];
type Rest<K extends Kind, Given extends string = never> = Omit<
  Authored<Extract<Claim, { kind: K }>>,
  'kind' | 'id' | Given
>;
type Steps = 'from' | 'to' | 'step';

const ofKind =
  <K extends Kind>(kind: K) =>
  (id: string, rest: Rest<K>) => ({ kind, id, ...rest });

const inEveryRun =
  (holds: boolean) => (id: string, property: string, rest: Rest<'always', 'property' | 'holds'>) =>
    ofKind('always')(id, { property, holds, ...rest });

/** One word for each kind of claim: `claim.run('paid-twice', world.replyLost, { text, checks })`. */
export const claim = {
  run: (id: string, variant: World, rest: Rest<'run', 'variant'>) => ofKind('run')(id, { variant, ...rest }),
  /** The property holds in every possible run. */
  always: inEveryRun(true),
  /** At least one possible run breaks it. */
  notAlways: inEveryRun(false),
  reachable: ofKind('reachable'),
  matrix: ofKind('matrix'),
  judged: (id: string, subject: Rest<'judged'>['subject'], rest: Rest<'judged', 'subject'>) =>
    ofKind('judged')(id, { subject, ...rest }),
  indistinguishable: (
    id: string,
    left: World,
    right: World,
    rest: Rest<'indistinguishable', 'left' | 'right'>,
  ) => ofKind('indistinguishable')(id, { left, right, ...rest }),
  sweep: ofKind('sweep'),
  threshold: (
    id: string,
    knob: string,
    { over, ...rest }: Rest<'threshold', 'knob' | Steps> & { readonly over: Record<Steps, number> },
  ) => ofKind('threshold')(id, { knob, ...over, ...rest }),
  frequency: ofKind('frequency'),
  survives: ofKind('survives'),
  grid: ofKind('grid'),
};

/** One of the `rows` of a claim: `row('A majority', world.byMajority).holds([false, true])`. */
export const row = (label: string, variant: World) => ({
  /** For `claim.matrix`: whether each of its properties holds. */
  holds: (holds: readonly boolean[]) => ({ label, variant, holds }),
  /** For `claim.threshold`: the knob's value from which the check holds. */
  holdsFrom: (holdsFrom: Rest<'threshold'>['rows'][number]['holdsFrom']) => ({ label, variant, holdsFrom }),
});
