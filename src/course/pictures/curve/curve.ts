/** The `curve` kind: a measure against one setting. Each point is a run, or the result of a formula. */

import type { Status } from '#/engine/results/result';
import type { Variant } from '#/engine/scenario/builders/authored';
import { formatNumber } from '#/engine/text';
import { type Axis, createAxis, toPercent } from '../../axis';
import type { Tone } from '../computed-picture';
import { type Control, type Controls, control, type NoControls, type Values } from '../controls';
import { type Computed, definePicture, type PictureOptions, toVerdict, type Wording } from '../definition';
import type { PictureRun } from '../picture-run';

/** Room above the highest value, for the handle and its label. */
const HEADROOM = 1.12;
const MAX_UNEVEN_TICKS = 5;

type CurveValues<C extends Controls> = Values<C> & { readonly x: number };

interface Units {
  /** Follows the number, such as "ms". */
  readonly unit?: string;
  /** Replaces the number and its unit. */
  readonly format?: (value: number) => string;
}

interface SettingOptions extends Units {
  readonly label: string;
  /** In ascending order. */
  readonly values: readonly number[];
  readonly start: number;
  /** Spaces the values evenly instead of to scale, as for 1, 10, 100. */
  readonly isEven?: boolean;
  /** A value that deserves a vertical line, such as the link's bandwidth. */
  readonly mark?: { readonly value: number; readonly text: string };
}

interface PlotOptions<Facts, V> extends Units {
  readonly title: string;
  /** At least 0. Null leaves a gap. */
  readonly value: (facts: Facts, values: V) => number | null;
  /** A horizontal line, such as a deadline. */
  readonly limit?: { readonly value: number; readonly text: string };
  /** Values of `x` whose points are always labelled. */
  readonly references?: readonly number[];
}

/** A row of blocks that makes the number concrete, such as the messages in a queue. */
interface Tally {
  readonly text: string;
  /** At most 40 in total. */
  readonly groups: readonly { readonly count: number; readonly tone: Tone; readonly isHollow?: boolean }[];
}

interface CurveOptions<C extends Controls, Facts> extends PictureOptions<CurveValues<C>> {
  /** The setting that the handle drags. Its control is called `x`. */
  readonly x: SettingOptions;
  /** At most one. Each option of a choice or toggle is a named line, and the handle rides the chosen one. */
  readonly controls?: C;
  /** Give either this or `formula`. */
  readonly variant?: (values: CurveValues<C>) => Variant;
  /** Returns a status and named numbers, which `run.counts` can check. Write it before the options that read them. */
  readonly formula?: (values: CurveValues<C>) => Facts;
  /** One, or two above each other for a trade-off. */
  readonly plots: readonly PlotOptions<NoInfer<Facts>, CurveValues<C>>[];
  readonly tally?: (facts: NoInfer<Facts>, values: CurveValues<C>) => Tally;
  readonly verdict: (facts: NoInfer<Facts>, values: CurveValues<C>) => Wording;
}

const getFormat = ({ unit, format }: Units) =>
  format ?? ((value: number) => `${formatNumber(Number(value.toFixed(2)))} ${unit ?? ''}`.trim());

function createSettingAxis(setting: SettingOptions): Axis {
  const { values, isEven } = setting;
  const format = getFormat(setting);
  if (!isEven) return createAxis(Math.min(...values), Math.max(...values), format);
  const getPosition = (value: number) => toPercent(findIndex(values, value) / (values.length - 1));
  const stride = Math.ceil(values.length / MAX_UNEVEN_TICKS);
  const labelled = values.filter((_, i) => i % stride === 0);
  return { getPosition, ticks: labelled.map((value) => ({ at: getPosition(value), label: format(value) })) };
}

function findIndex(values: readonly number[], value: number): number {
  if (!values.includes(value)) throw new Error(`${value} is not one of the values of x.`);
  return values.indexOf(value);
}

/** Returns the name of each option's line, or nothing if only the current line is drawn. */
function nameLines(other: Control | undefined): readonly string[] {
  if (other?.type === 'switch') return other.options.map((option) => `${other.label}: ${option}`);
  return other?.type === 'choice' ? other.options : [];
}

export function curve<
  C extends Controls = NoControls,
  Facts extends { readonly status: Status } = PictureRun,
>(options: CurveOptions<C, Facts>) {
  const { x, controls = {}, variant, formula } = options;
  const slider = control.slider(x.label, x.values, { start: x.start, format: getFormat(x) });
  return definePicture(options, {
    kind: 'curve',
    controls: { ...controls, x: { ...slider, type: 'handle' as const } },
    isFormula: formula !== undefined,
    draw({ positions, simulate }) {
      if (!variant === !formula) throw new Error('A curve takes either a variant or a formula.');
      const points = (positions as readonly CurveValues<C>[]).map((values) => {
        const run = variant && simulate(variant(values));
        const facts = (run ?? formula?.(values)) as Facts;
        return { values, run, facts, measured: options.plots.map(({ value }) => value(facts, values)) };
      });
      const xAxis = createSettingAxis(x);
      const plots = options.plots.map((plot, i) => {
        const highest = Math.max(plot.limit?.value ?? 0, ...points.map(({ measured }) => measured[i] ?? 0));
        const format = getFormat(plot);
        return { ...plot, format, axis: createAxis(0, HEADROOM * highest || 1, format, { maxSteps: 4 }) };
      });
      const [[otherName, other] = []] = Object.entries<Control>(controls);
      return {
        shared: {
          stops: x.values.map(xAxis.getPosition),
          ticks: xAxis.ticks,
          mark: x.mark ? { at: xAxis.getPosition(x.mark.value), label: x.mark.text } : null,
          lineControl: otherName ?? null,
          lineNames: nameLines(other),
          plots: plots.map(({ title, axis, limit, references = [] }) => ({
            title,
            ticks: axis.ticks,
            limit: limit ? { at: axis.getPosition(limit.value), label: limit.text } : null,
            references: references.map((value) => findIndex(x.values, value)),
          })),
        },
        getFrame(position) {
          const { values, run, facts, measured } = points[positions.indexOf(position)] as (typeof points)[0];
          return {
            drawing: {
              points: plots.map(({ axis, format }, i) => {
                const value = measured[i] ?? null;
                return value === null ? null : { at: axis.getPosition(value), label: format(value) };
              }),
              tally: options.tally?.(facts, values) ?? null,
            },
            verdict: toVerdict(facts.status, options.verdict(facts, values)),
            ...(run ? { runs: [run] } : { numbers: pickNumbers(facts) }),
          };
        },
      };
    },
  });
}

const pickNumbers = (facts: object): Record<string, number> =>
  Object.fromEntries(Object.entries(facts).filter(([, value]) => typeof value === 'number'));

export type CurvePicture = Computed<typeof curve>;
