/** The `crash-point` kind: lines of code, a fault that is dragged between them, and what the nodes hold afterwards. */

import type { Variant } from '#/engine/scenario/builders/authored';
import type { PictureCard } from './cards';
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

/** `CrashPoint.module.css` has a rule for each gap. */
const MAX_STATEMENTS = 7;

/** `gap` is the number of statements that have run when the fault strikes. */
type CrashValues<C extends Controls> = Values<C> & { readonly gap: number };

interface CrashPointOptions<C extends Controls> extends PictureOptions<CrashValues<C>> {
  /** At most one, such as the design. */
  readonly controls?: C;
  /** The statements, which may contain line breaks. Their number must not depend on the control. */
  readonly code: Dynamic<readonly string[], [Values<C>]>;
  /** The gap that the picture opens at. */
  readonly start: number;
  /** Defaults to a crash. After a freeze, the remaining statements still run. */
  readonly fault?: 'Crash' | 'Freeze';
  /** The heading of the cards. Defaults to "After the restart". */
  readonly after?: string;
  readonly variant: (values: CrashValues<C>) => Variant;
  /** One to three cards. */
  readonly cards: (run: PictureRun, values: CrashValues<C>) => readonly PictureCard[];
  readonly verdict: (run: PictureRun, values: CrashValues<C>) => Wording;
}

export function crashPoint<C extends Controls = NoControls>(options: CrashPointOptions<C>) {
  const { controls = {}, fault = 'Crash', after = 'After the restart' } = options;
  const startValues = Object.entries<Controls[string]>(controls).map(([name, { values, start }]) => [
    name,
    values[start],
  ]);
  const { length } = resolve(options.code, Object.fromEntries(startValues) as Values<C>);
  const gaps = Array.from({ length: length + 1 }, (_, i) => i);
  const formatGap = (gap: number) => (gap === 0 ? 'before line 1' : `after line ${gap}`);
  return definePicture(options, {
    kind: 'crash-point',
    controls: { ...controls, gap: createControl('handle', `${fault} here`, gaps, options.start, formatGap) },
    draw: ({ simulate }) => ({
      shared: { after, resumes: fault === 'Freeze' },
      getFrame(position) {
        const values = position as CrashValues<C>;
        const code = resolve(options.code, values);
        if (code.length !== length || length > MAX_STATEMENTS)
          throw new Error(
            `The code must always have the same number of statements, at most ${MAX_STATEMENTS}.`,
          );
        const run = simulate(options.variant(values));
        const cards = options.cards(run, values);
        const tokens = cards.flatMap(({ lists }) => lists.flatMap((list) => list.tokens));
        if (run.status !== 'violated' && tokens.some(({ tone }) => tone === 'harm'))
          throw new Error(`A card shows harm, but the run is ${run.status}.`);
        return {
          drawing: { code, cards },
          verdict: toVerdict(run.status, options.verdict(run, values)),
          runs: [run],
        };
      },
    }),
  });
}

export type CrashPointPicture = Computed<typeof crashPoint>;
