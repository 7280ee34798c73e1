/** The `interleaving` kind: the steps of two actors in an order that the learner picks, and a tally of all orders. */

import type { Variant } from '#/engine/scenario/builders/authored';
import type { Micros, View } from '#/engine/sim';
import type { PictureIcon, Token } from './cards';
import type { Tone } from './computed-picture';
import { type Controls, createControl, type NoControls, type Values } from './controls';
import {
  type Computed,
  type Dynamic,
  definePicture,
  type PictureOptions,
  resolve,
  toVerdict,
  type Wording,
} from './definition';
import type { PictureRun } from './picture-run';

/** `Interleaving.module.css` has a rule for each row. */
const MAX_STEPS = 6;

interface StepOptions<C extends Controls, Tag extends string> {
  readonly actor: 0 | 1;
  /** Up to about 18 characters. */
  readonly label: Dynamic<string, [Values<C>]>;
  /** A word of up to six letters that stands for the step in the tally. Defaults to its tag. */
  readonly word?: Dynamic<string, [Values<C>]>;
  /** The steps that must come earlier. Defaults to the actor's previous step. */
  readonly after?: readonly Tag[];
}

/** `order` is the steps' tags with spaces between them, such as "R1 R2 W1 W2". */
type OrderValues<C extends Controls> = Values<C> & { readonly order: string };

/** A step of one run, with the state just before it and at its end. */
interface StepFacts<Tag extends string> {
  readonly tag: Tag;
  readonly before: View;
  readonly after: View;
  readonly run: PictureRun;
}

interface InterleavingOptions<C extends Controls, Tag extends string> extends PictureOptions<OrderValues<C>> {
  /** At most one, such as the design. */
  readonly controls?: C;
  readonly actors: readonly [Actor, Actor];
  /** By tag: two characters, which stand for the step in an order. */
  readonly steps: Readonly<Record<Tag, StepOptions<C, NoInfer<Tag>>>>;
  /** The order that the picture opens at. */
  readonly start: string;
  /** The time that each step gets. The first step starts after one such period. */
  readonly stepUs: Micros;
  /** Returns the run in which each step happens within `stepUs` of its time in `at`. */
  readonly variant: (at: Readonly<Record<Tag, Micros>>, values: OrderValues<C>) => Variant;
  /** What a step finds or does, in up to about 35 characters. */
  readonly describe: (
    step: StepFacts<Tag>,
    values: OrderValues<C>,
  ) => { readonly text: string; readonly tone?: Tone };
  /** A column with what the steps act on, after each step: one or two short tokens. */
  readonly state: {
    readonly label: string;
    readonly read: (step: StepFacts<Tag>, values: OrderValues<C>) => readonly Token[];
  };
  /** What the tally counts. "Stale cache" gives "Stale cache in 1 of 6 orderings". */
  readonly harm: string;
  readonly verdict: (run: PictureRun, values: OrderValues<C>) => Wording;
}

interface Actor {
  readonly label: string;
  readonly icon: PictureIcon;
}

/** Lists every order in which each step follows the steps that it must. */
function listOrders<Tag>(earlier: ReadonlyMap<Tag, readonly Tag[]>, done: readonly Tag[] = []): Tag[][] {
  if (done.length === earlier.size) return [[...done]];
  return [...earlier]
    .filter(([tag, needs]) => !done.includes(tag) && needs.every((other) => done.includes(other)))
    .flatMap(([tag]) => listOrders(earlier, [...done, tag]));
}

export function interleaving<Tag extends string, C extends Controls = NoControls>(
  options: InterleavingOptions<C, Tag>,
) {
  const { controls = {}, actors, steps, stepUs, harm } = options;
  const tags = Object.keys(steps) as Tag[];
  if (tags.length > MAX_STEPS) throw new Error(`At most ${MAX_STEPS} steps fit.`);
  const getPrevious = (tag: Tag, i: number) =>
    tags
      .slice(0, i)
      .filter((other) => steps[other].actor === steps[tag].actor)
      .slice(-1);
  const orders = listOrders(new Map(tags.map((tag, i) => [tag, steps[tag].after ?? getPrevious(tag, i)])));
  const names = orders.map((order) => order.join(' '));
  return definePicture(options, {
    kind: 'interleaving',
    controls: { ...controls, order: createControl('handle', 'Order', names, options.start, String) },
    draw: ({ simulate }) => ({
      shared: {
        actors,
        harm,
        stateLabel: options.state.label,
        steps: tags.map((tag) => ({
          tag: tag as string,
          actor: steps[tag].actor,
        })),
        /** For each option of the control `order`, the row of each step. */
        rows: orders.map((order) => tags.map((tag) => order.indexOf(tag))),
      },
      getFrame(position) {
        const values = position as OrderValues<C>;
        const order = values.order.split(' ');
        const times = tags.map((tag) => [tag, (order.indexOf(tag) + 1) * stepUs]);
        const at = Object.fromEntries(times) as Record<Tag, Micros>;
        const run = simulate(options.variant(at, values));
        const drawing = tags.map((tag) => {
          const facts = {
            tag,
            run,
            before: run.viewAt(at[tag] - 1),
            after: run.viewAt(at[tag] + stepUs - 1),
          };
          const { text, tone = 'plain' } = options.describe(facts, values);
          return {
            label: resolve(steps[tag].label, values),
            word: resolve(steps[tag].word ?? tag, values),
            text,
            tone,
            state: options.state.read(facts, values),
          };
        });
        const hasHarm = drawing.flatMap((step) => [step, ...step.state]).some(({ tone }) => tone === 'harm');
        if (hasHarm && run.status !== 'violated')
          throw new Error(`A step shows harm, but the run is ${run.status}.`);
        return { drawing, verdict: toVerdict(run.status, options.verdict(run, values)), runs: [run] };
      },
    }),
  });
}

export type InterleavingPicture = Computed<typeof interleaving>;
