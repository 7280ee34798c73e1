/** Questions, their options and the challenge. What is short stands on the first line, and the sentences stand under it. */

import type { Challenge } from '../schema/challenge';
import type { Check } from '../schema/claim';
import type { Authored, World } from '../schema/lesson';
import type { Option, Question } from '../schema/quiz';

type Kind = Question['kind'];
type Of<K extends Kind> = Authored<Extract<Question, { kind: K }>>;
type Rest<K extends Kind> = Omit<Of<K>, 'kind' | 'id' | 'name' | 'variant'>;
type Belief = NonNullable<Option['misconception']>;

/** A question about the run of one world. */
const aboutRun =
  <K extends Kind>(kind: K) =>
  (id: string, name: string, variant: World, rest: Rest<K>) => ({ kind, id, name, variant, ...rest });

/** A question that brings its own history or events. */
const onPaper =
  <K extends Kind>(kind: K) =>
  (id: string, name: string, rest: Rest<K>) => ({ kind, id, name, ...rest });

/** What a run must show. Each check stands after the clause that readers see: `{ 'Nora pays 10': run.counts('paid', 10) }`. */
interface Conditions {
  readonly must: Readonly<Record<string, Authored<Check>>>;
}

/** A question in which readers change a run until it meets some conditions. */
const withGoal =
  <K extends Kind>(kind: K) =>
  (
    id: string,
    name: string,
    variant: World,
    rest: Rest<K> | (Omit<Rest<K>, 'goal' | 'says'> & Conditions),
  ) => {
    if (!('must' in rest)) return aboutRun(kind)(id, name, variant, rest);
    const { must, ...others } = rest;
    return { kind, id, name, variant, ...others, goal: Object.values(must), says: Object.keys(must) };
  };

interface Offered {
  readonly option: Authored<Option>;
}

/**
 * One word for each kind of question: `ask.order('steps', 'The steps of an order', world.calm, { question, … })`.
 * Progress is kept by the id, so never change it. The name has at most eight words.
 */
export const ask = {
  predict: (
    id: string,
    name: string,
    variant: World,
    rest: Omit<Rest<'predict'>, 'options'> & { readonly options: readonly Offered[] },
  ) => aboutRun('predict')(id, name, variant, { ...rest, options: rest.options.map((it) => it.option) }),
  order: aboutRun('order'),
  diagnose: aboutRun('diagnose'),
  adversary: withGoal('adversary'),
  tune: withGoal('tune'),
  placePartition: withGoal('place-partition'),
  predictChart: aboutRun('predict-chart'),
  fillLog: aboutRun('fill-log'),
  fillClocks: onPaper('fill-clocks'),
  staleReads: onPaper('stale-reads'),
  strongestModel: onPaper('strongest-model'),
  linearizationPoints: onPaper('linearization-points'),
  challenge,
};

const feedback = (because: string, misconception?: Belief) =>
  misconception ? { because, misconception } : { because };

/**
 * An option of a prediction. It is the right one if its checks hold. A wrong one names the belief behind it, and the
 * world in which it would be right: `option('none', 'Not at all', paid(0)).because('…', 'M1').rightIf('…', world.lost)`.
 */
export const option = (id: string, text: string, checks: Authored<Check> | readonly Authored<Check>[]) => ({
  because(why: string, belief?: Belief) {
    const said = { id, text, asserts: [checks].flat(), ...feedback(why, belief) };
    return {
      option: said,
      rightIf: (differs: string, world: World): Offered => ({
        option: { ...said, elsewhere: { world, differs } },
      }),
      neverRight: (none: string): Offered => ({ option: { ...said, elsewhere: { none } } }),
    };
  },
});

/** What may have happened, for `ask.diagnose`: `maybe('lost', 'The request was lost.', world.lost).because('…')`. */
export const maybe = (id: string, text: string, world: World) => ({
  because: (why: string, belief?: Belief) => ({ id, text, world, ...feedback(why, belief) }),
});

/** One of the `events` of `ask.order`: `event('lost', { type: 'dropped' }).says('The reply is lost.')`. */
export const event = (id: string, when: Of<'order'>['events'][number]['when']) => ({
  says: (text: string) => ({ id, text, when }),
});

/** A try at a challenge that comes close and must fail: `decoy(world.repaired).because('…')`. */
export const decoy = (variant: World) => ({ because: (why: string) => ({ variant, why }) });

/** The same for `ask.tune`, where a try is a setting of knobs: `tuned({ latency: 80 }).because('…', 'M7')`. */
export const tuned = (knobs: NonNullable<World['knobs']>) => ({
  because: (why: string, belief?: Belief) => ({ knobs, ...feedback(why, belief) }),
});

type Task = Omit<Authored<Challenge>, 'id' | 'title'>;

/** Something that readers make happen in a run of their own. It has conditions (`must`), or a table to fill (`target`). */
function challenge(id: string, title: string, rest: Task | (Omit<Task, 'target'> & Conditions)) {
  if (!('must' in rest)) return { id, title, ...rest };
  const { must, ...others } = rest;
  return { id, title, ...others, target: { checks: Object.values(must), says: Object.keys(must) } };
}
