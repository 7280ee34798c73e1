/** The `call-tree` kind: the calls of one run, as a tree of who called whom, or as spans over time. */

import type { Variant } from '#/engine/scenario/builders/authored';
import type { Pattern } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { type Axis, createTimeAxis, toPercent } from '../../axis';
import type { Tone } from '../computed-picture';
import type { Controls, NoControls, Values } from '../controls';
import {
  type Computed,
  type Dynamic,
  definePicture,
  type PictureOptions,
  resolve,
  toVerdict,
  type Wording,
} from '../definition';
import type { PictureRun } from '../picture-run';
import { type Call, findCalls } from './calls';

const MAX_LEAVES = 81;
const MAX_LANES = 30;
const MAX_MOMENTS = 3;

interface TreeOptions {
  /** A pattern of type `sent` that matches the requests of every level. */
  readonly requests: Pattern;
  /** The label of each node that is called, from the top. */
  readonly levels: Readonly<Record<string, string>>;
  /** What a level counts. Defaults to "request". */
  readonly noun?: string;
  /** Labels the bracket under every leaf except the first. */
  readonly describeExtra: (count: number) => string;
}

interface PartStyle {
  /** Its entry in the legend. Without one, the spans need a `text`. */
  readonly label?: string;
  readonly tone: Tone;
  /** Defaults to `solid`. A `hole` is a dashed outline. */
  readonly look?: 'solid' | 'tint' | 'hole';
}

/** A bar in a row of a waterfall, as in distributed tracing. */
export interface Span<Part extends string = string> {
  readonly fromUs: number;
  /** Each part starts where the previous one ends. Empty parts are left out. */
  readonly parts: readonly (readonly [part: Part, untilUs: number])[];
  /** Stands beside the span in a waterfall, and else inside it, if there is room. */
  readonly text?: string;
}

interface CallRow<Part extends string> {
  readonly label: string;
  /** A second line, such as a count. */
  readonly detail?: string;
  /**
   * `waterfall` gives each span its own lane. Otherwise a span takes the first free lane, as a job takes a
   * worker, and at least this many lanes are drawn.
   */
  readonly lanes?: number | 'waterfall';
  /** Draws the lanes as thin lines without text, so that a crowd of spans leaves room for the other rows. */
  readonly isThin?: boolean;
  readonly spans: readonly Span<Part>[];
}

interface TimelineOptions<V, Part extends string> {
  readonly parts: Readonly<Record<Part, PartStyle>>;
  /** One row for each service gives nested calls. `findCalls` gives the times. */
  readonly rows: (run: PictureRun, values: V) => readonly CallRow<NoInfer<Part>>[];
  /** Default to the first and the last time of all frames, which share one scale. Spans are cut off there. */
  readonly fromUs?: number;
  readonly untilUs?: number;
  /** Labelled vertical lines, such as a deadline. */
  readonly moments?: Dynamic<
    readonly { readonly atUs: number; readonly text: string; readonly tone?: Tone }[],
    [PictureRun, V]
  >;
}

interface CallTreeOptions<C extends Controls, Part extends string> extends PictureOptions<Values<C>> {
  readonly controls?: C;
  /** Give either this or `runs`. */
  readonly variant?: Dynamic<Variant, [Values<C>]>;
  /** Several runs by their labels, whose rows share a timeline. The last gives the moments and the verdict. */
  readonly runs?: Dynamic<Readonly<Record<string, Variant>>, [Values<C>]>;
  /** Give either this or `timeline`. */
  readonly tree?: TreeOptions;
  readonly timeline?: TimelineOptions<Values<C>, Part>;
  readonly verdict: (run: PictureRun, values: Values<C>) => Wording;
}

/** Places the leaves evenly, and each other call above the middle of its leaves. Positions are in percent. */
function drawTree({ requests, levels, noun = 'request', describeExtra }: TreeOptions, run: PictureRun) {
  const calls = findCalls(run, requests);
  const getChildren = (parent: Call | null) => calls.filter((call) => call.parent === parent);
  const getLeaves = (call: Call): readonly Call[] => {
    const children = getChildren(call);
    return children.length > 0 ? children.flatMap(getLeaves) : [call];
  };
  const leaves = getChildren(null).flatMap(getLeaves);
  if (leaves.length === 0 || leaves.length > MAX_LEAVES)
    throw new Error(`The tree has ${leaves.length} leaves. It needs 1 to ${MAX_LEAVES}.`);
  const stray = calls.find(({ to }) => !(to in levels));
  if (stray) throw new Error(`${stray.to} is called, but has no level.`);
  const getPosition = (call: Call) => {
    const own = getLeaves(call);
    return toPercent((leaves.indexOf(own[0] as Call) + own.length / 2) / leaves.length);
  };
  const nodes = Object.keys(levels);
  return {
    type: 'tree' as const,
    levels: Object.entries(levels).map(([node, label]) => ({
      label,
      detail: formatCount(calls.filter(({ to }) => to === node).length, noun),
    })),
    calls: calls.map((call) => ({
      level: nodes.indexOf(call.to),
      at: getPosition(call),
      share: toPercent(getLeaves(call).length / leaves.length),
      parent: call.parent && calls.indexOf(call.parent),
      isFirst: getLeaves(call)[0] === leaves[0],
    })),
    extra:
      leaves.length > 1
        ? { from: toPercent(1 / leaves.length), text: describeExtra(leaves.length - 1) }
        : null,
  };
}

const getEndUs = ({ fromUs, parts }: Span): number =>
  Math.max(fromUs, ...parts.map(([, untilUs]) => untilUs));

function drawRow(
  { label, detail = '', lanes = 1, isThin = false, spans }: CallRow<string>,
  { getPosition }: Axis,
) {
  const clamp = (us: number) => Math.max(0, Math.min(100, getPosition(us)));
  const isWaterfall = lanes === 'waterfall';
  const busyUntilUs: number[] = [];
  const placed = spans
    .filter((span) => getPosition(getEndUs(span)) > 0 && getPosition(span.fromUs) < 100)
    .toSorted((a, b) => a.fromUs - b.fromUs)
    .map((span) => {
      const free = isWaterfall ? -1 : busyUntilUs.findIndex((us) => us <= span.fromUs);
      const lane = free < 0 ? busyUntilUs.length : free;
      busyUntilUs[lane] = getEndUs(span);
      let cursorUs = span.fromUs;
      const parts = span.parts.flatMap(([part, untilUs]) => {
        const fromUs = cursorUs;
        cursorUs = Math.max(cursorUs, untilUs);
        const isVisible = untilUs > fromUs && getPosition(untilUs) > 0 && getPosition(fromUs) < 100;
        return isVisible ? [{ part, from: clamp(fromUs), until: clamp(untilUs) }] : [];
      });
      return { lane, parts, text: span.text ?? '' };
    });
  return {
    label,
    detail,
    isWaterfall,
    isThin,
    lanes: Math.max(isWaterfall ? 1 : lanes, busyUntilUs.length),
    spans: placed,
  };
}

function drawWaterfalls<V>(
  options: TimelineOptions<V, string>,
  frames: readonly { readonly run: PictureRun; readonly runs: readonly PictureRun[]; readonly values: V }[],
) {
  const timed = frames.map(({ run, runs, values }) => ({
    rows: runs.flatMap((one) => options.rows(one, values)),
    moments: resolve(options.moments ?? [], run, values),
  }));
  const times = timed.flatMap(({ rows, moments }) => [
    ...rows.flatMap(({ spans }) => spans.flatMap((span) => [span.fromUs, getEndUs(span)])),
    ...moments.map(({ atUs }) => atUs),
  ]);
  const { fromUs = Math.min(...times), untilUs = Math.max(...times) } = options;
  const axis = createTimeAxis(fromUs, untilUs);
  return timed.map(({ rows, moments }) => {
    const drawn = rows.map((row) => drawRow(row, axis));
    if (drawn.reduce((sum, { lanes }) => sum + lanes, 0) > MAX_LANES || moments.length > MAX_MOMENTS)
      throw new Error(`A timeline has at most ${MAX_LANES} lanes and ${MAX_MOMENTS} moments.`);
    return {
      type: 'timeline' as const,
      rows: drawn,
      ticks: axis.ticks,
      moments: moments
        .map(({ atUs, text, tone = 'plain' }) => ({ at: axis.getPosition(atUs), text, tone }))
        .toSorted((a, b) => a.at - b.at),
    };
  });
}

export type TreeDrawing = ReturnType<typeof drawTree>;
export type WaterfallDrawing = ReturnType<typeof drawWaterfalls>[number];

export function callTree<C extends Controls = NoControls, Part extends string = never>(
  options: CallTreeOptions<C, Part>,
) {
  const { tree, timeline } = options;
  return definePicture(options, {
    kind: 'call-tree',
    controls: options.controls ?? ({} as C),
    draw({ positions, simulate }) {
      if (!tree === !timeline) throw new Error('A call tree takes either a tree or a timeline.');
      if (!options.variant === !options.runs || (tree && options.runs))
        throw new Error('A tree takes a variant, and a timeline either a variant or runs.');
      const frames = positions.map((values) => {
        const variants = resolve(options.runs ?? { '': resolve(options.variant ?? {}, values) }, values);
        const runs = Object.entries(variants).map(([label, variant]) => simulate(variant, label));
        return { values, runs, run: runs.at(-1) as PictureRun };
      });
      const drawings: readonly (TreeDrawing | WaterfallDrawing)[] = timeline
        ? drawWaterfalls(timeline, frames)
        : frames.map(({ run }) => drawTree(tree as TreeOptions, run));
      return {
        shared: { parts: (timeline?.parts ?? {}) as Readonly<Record<string, PartStyle>> },
        getFrame(values) {
          const index = positions.indexOf(values);
          const { run, runs } = frames[index] as (typeof frames)[0];
          return {
            drawing: drawings[index] as (typeof drawings)[0],
            verdict: toVerdict(run.status, options.verdict(run, values)),
            runs,
          };
        },
      };
    },
  });
}

export type CallTreePicture = Computed<typeof callTree>;
