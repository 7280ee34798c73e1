/** Why an answer is wrong, and the common belief that leads to it, where the question names one: those are fetched then. */

import type { MisconceptionId } from '#/course/misconceptions';
import { later } from '#/figure';

const belief = later<{ id: MisconceptionId }>(() => import('./Belief').then((m) => m.Belief));

export const fetchBelief = belief.fetch;

interface Wrong {
  readonly because?: string | undefined;
  readonly misconception?: MisconceptionId | undefined;
}

function LaterBelief({ id }: { id: MisconceptionId }) {
  const Belief = belief.useIt();
  return Belief && <Belief id={id} />;
}

export function Because({ of }: { of: Wrong }) {
  return (
    <>
      {of.because && <p>{of.because}</p>}
      {of.misconception && <LaterBelief id={of.misconception} />}
    </>
  );
}
