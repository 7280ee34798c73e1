/** The `timeline` kind: one run or two, as lanes with messages or as charts over time, with annotations. */

import type { Variant } from '#/engine/scenario/builders/authored';
import { canonicalJson, type Entry, type Json, matchesPattern, type Pattern } from '#/engine/sim';
import { textWidth } from '#/engine/text-metrics';
import { createTimeAxis } from '../../axis';
import { roundStepUp } from '../../ticks';
import type { PictureIcon } from '../cards';
import type { Tone } from '../computed-picture';
import { type Controls, createStepControl, type NoControls, type Values } from '../controls';
import {
  type Computed,
  type Dynamic,
  definePicture,
  type PictureContext,
  type PictureOptions,
  resolve,
  toVerdict,
  type Wording,
} from '../definition';
import type { PictureRun } from '../picture-run';
import { type ChartOptions, describeChart, sampleSeries } from './charts';
import {
  type LaneRun,
  MIN_AXIS_WIDTH,
  measureLabel,
  type NotePlacement,
  type TimelineLayout,
} from './drawing';
import { createEventAxis, LANE_MARGIN, type LabelledPeriod, type TimeAxis } from './event-axis';
import {
  describeLanes,
  findMessages,
  findOutages,
  findPartitions,
  getLaneNode,
  type LaneOptions,
  type MessageOptions,
} from './lanes';
import { placeNotes } from './place-notes';

const MAX_NOTES = 3;
const MAX_MESSAGES = 30;
const MAX_CHART_STEPS = 120;
/** Must match `TimelineFigure.module.css`. */
const BAND_FONT_SIZE = 13;
/** The pixels that an axis to scale needs, whatever is on it. */
const LINEAR_AXIS_LENGTH = 0.7 * MIN_AXIS_WIDTH;

/** An event of the run, or a time in microseconds. */
type Anchor = Pattern | number;

/** The node of a lane, or the index of a chart. Defaults to the lane of the event, or the first chart. */
type LaneOrChart = string | number;

interface BandOptions {
  readonly text: string;
  /** Defaults to `waiting`. */
  readonly tone?: Tone;
  readonly from: Anchor;
  /** Without it, or if it never happens, the band lasts to the end. */
  readonly until?: Anchor;
  readonly row?: LaneOrChart;
  readonly isSolid?: boolean;
}

interface MarkOptions {
  readonly icon: PictureIcon;
  /** Defaults to `ok`. */
  readonly tone?: Tone;
  /** A pattern without `nth` marks every match. A later mark replaces an earlier one in the same place. */
  readonly at: Anchor;
  readonly row?: LaneOrChart;
}

interface NoteOptions {
  /** Each is one line, of up to about 40 characters. */
  readonly title: string;
  readonly text: string;
  /** Defaults to `plain`. */
  readonly tone?: Tone;
  readonly at: Anchor;
  readonly row?: LaneOrChart;
  /** Overrides the automatic placement. */
  readonly edge?: NotePlacement['edge'];
}

type Annotations<T, V> = Dynamic<readonly T[], [PictureRun, V]>;

interface CommonOptions<C extends Controls> extends PictureOptions<Values<C>> {
  readonly controls?: C;
  /** Default to the first and the last thing drawn. For charts, and with `isToScale`, they default to the whole run. */
  readonly from?: Anchor;
  readonly until?: Anchor;
  /** An annotation is left out of the runs that lack its event. It is an error if all of them do. */
  readonly bands?: Annotations<BandOptions, Values<C>>;
  readonly notes?: Annotations<NoteOptions, Values<C>>;
  /** Narrates a single run, which takes one of the two controls. The verdict follows as the last step. */
  readonly steps?: readonly { readonly at: Anchor; readonly title: string; readonly text: string }[];
  /** Of two runs, `run` is the second, which gives the status, and `first` is the first. */
  readonly verdict: (run: PictureRun, values: Values<C>, first: PictureRun) => Wording;
}

type RunOptions<V> =
  | { readonly variant: Dynamic<Variant, [V]> }
  /** Two runs side by side, by their labels. */
  | { readonly runs: Dynamic<Readonly<Record<string, Variant>>, [V]> };

interface LanesOptions<V> {
  /** Two to five nodes. Crashes and pauses get a band by themselves, and partitions a line. */
  readonly lanes: readonly LaneOptions[];
  /** Defaults to every message between the lanes. */
  readonly messages?: Dynamic<MessageOptions, [values: V]>;
  readonly marks?: Annotations<MarkOptions, V>;
  /** Draws time to scale, with ticks. By default only the order of events is kept, and every label gets room. */
  readonly isToScale?: boolean;
}

interface ChartsOptions {
  /** One to three. A band shades all of them. */
  readonly charts: readonly ChartOptions[];
  /** The time between two values. Defaults to a round time that gives at most 120 values. */
  readonly stepUs?: number;
}

type TimelineOptions<C extends Controls> = CommonOptions<C> &
  RunOptions<Values<C>> &
  (LanesOptions<Values<C>> | ChartsOptions);

type AnyOptions = TimelineOptions<Controls>;

export function timeline<C extends Controls = NoControls>(typedOptions: TimelineOptions<C>) {
  const options = typedOptions as unknown as AnyOptions;
  const { controls = {}, steps } = options;
  return definePicture(options, {
    kind: 'timeline',
    controls: steps ? { ...controls, step: createStepControl(steps.length + 1) } : controls,
    draw: (context) => drawTimeline(options, context),
  });
}

export type TimelinePicture = Computed<typeof timeline>;

/** The options of the small timelines that other kinds draw. */
export type SmallTimelineOptions<C extends Controls, V = Values<C>> = Pick<
  CommonOptions<C>,
  'from' | 'until'
> &
  Pick<LanesOptions<V>, 'messages' | 'marks'> & { readonly bands?: Annotations<BandOptions, V> };

interface TimelineSource {
  readonly run: PictureRun;
  readonly lanes: readonly LaneOptions[];
  readonly values: Values<Controls>;
}

/**
 * Draws runs as lanes, for other kinds.
 * @param sharesAxis Puts equal times at equal positions in all runs. Otherwise each run fills its width.
 */
export function drawSmallTimelines(
  options: SmallTimelineOptions<Controls>,
  sources: readonly TimelineSource[],
  sharesAxis: boolean,
): readonly LaneRun[] {
  const finder = new AnchorFinder();
  const all = sources.map(({ run, lanes, values }) =>
    readRun({ ...options, lanes } as AnyOptions, run, values, finder),
  );
  finder.assertAllFound();
  const period = {
    fromUs: Math.min(...all.map(({ fromUs }) => fromUs)),
    untilUs: Math.max(...all.map(({ untilUs }) => untilUs)),
  };
  const runs = sharesAxis ? all.map((timed) => ({ ...timed, ...period })) : all;
  const axis = sharesAxis ? createRunAxis(...runs) : null;
  return runs.map((timed) => ({
    ...placeRun(timed, axis ?? createRunAxis(timed), 0, undefined),
    series: [],
  }));
}

function drawTimeline(
  options: AnyOptions,
  { positions, simulate, runner }: PictureContext<Values<Controls>>,
) {
  const finder = new AnchorFinder();
  const frames = positions.map((values) => {
    const variants =
      'runs' in options ? resolve(options.runs, values) : { '': resolve(options.variant, values) };
    const runs = Object.entries(variants).map(([label, variant]) => simulate(variant, label));
    if ('runs' in options && (runs.length !== 2 || options.steps))
      throw new Error('`runs` takes exactly two runs, and no steps.');
    return runs.map((run) => readRun(options, run, values, finder));
  });
  finder.assertAllFound();

  const all = frames.flat();
  const hasCharts = 'charts' in options;
  const fromUs = Math.min(...all.map((timed) => timed.fromUs));
  const untilUs = Math.min(runner.scenario.stop.atUs, Math.max(...all.map((timed) => timed.untilUs)));
  const margin = hasCharts ? 0 : LANE_MARGIN;
  const linearAxis =
    hasCharts || options.isToScale
      ? { ...createTimeAxis(fromUs, untilUs, { margin }), length: LINEAR_AXIS_LENGTH }
      : null;
  const charts = hasCharts ? options.charts : [];
  const sample = (run: PictureRun) => {
    const defaultStepUs = Math.max(
      run.finished.metrics?.widthUs ?? 0,
      roundStepUp((untilUs - fromUs) / MAX_CHART_STEPS),
    );
    const stepUs = (hasCharts && options.stepUs) || defaultStepUs;
    return charts.map(({ series }) =>
      series.map((one) => sampleSeries(one, run, { fromUs, untilUs, stepUs })),
    );
  };

  const rowCount = hasCharts ? charts.length : options.lanes.length;
  const getAxis = (timed: TimedRun) => linearAxis ?? createRunAxis(timed);
  const drawings = frames.map((runs, i) => {
    const step = options.steps?.[Number(positions[i]?.step)];
    return runs.map((timed): LaneRun => {
      const moment = step && findMoment(timed.run, step.at);
      if (moment === null) throw new Error(`The event of the step "${step?.title}" never occurs.`);
      return { ...placeRun(timed, getAxis(timed), rowCount, moment), series: sample(timed.run) };
    });
  });

  const notes = drawings.flat().flatMap((run) => run.notes);
  const countTiers = (edge: NotePlacement['edge']) =>
    Math.max(0, ...notes.filter((note) => note.edge === edge).map(({ tier }) => tier + 1));
  const shared: TimelineLayout = {
    lanes: hasCharts ? [] : describeLanes(options.lanes, (all[0] as TimedRun).run),
    charts: charts.map((chart, i) =>
      describeChart(
        chart,
        drawings.flat().flatMap(({ series }) => series[i] ?? []),
      ),
    ),
    ticks: linearAxis?.ticks ?? [],
    length: Math.max(...all.map((timed) => getAxis(timed).length)),
    tiers: { above: countTiers('above'), below: countTiers('below') },
  };
  return {
    shared,
    getFrame(values: Values<Controls>) {
      const index = positions.indexOf(values);
      const runs = (frames[index] ?? []).map(({ run }) => run);
      const [first, last] = [runs[0], runs.at(-1)] as [PictureRun, PictureRun];
      const step = options.steps?.[Number(values.step)];
      const verdict = step
        ? toVerdict('running', [step.title, step.text])
        : toVerdict(last.status, options.verdict(last, values, first));
      return { drawing: drawings[index] ?? [], verdict, runs };
    },
  };
}

/** An entry, or only a time. */
type Moment = Entry | { readonly at: number };

const findMoment = (run: PictureRun, anchor: Anchor): Moment | null =>
  typeof anchor === 'number' ? { at: anchor } : run.find(anchor);

/** Finds the events of annotations, and remembers the patterns that no run has matched. */
class AnchorFinder {
  private readonly isFound = new Map<string, boolean>();

  find(run: PictureRun, anchor: Anchor): Moment | null {
    const moment = findMoment(run, anchor);
    const key = canonicalJson(anchor as Json);
    this.isFound.set(key, this.isFound.get(key) || moment !== null);
    return moment;
  }

  assertAllFound(): void {
    for (const [key, isFound] of this.isFound) if (!isFound) throw new Error(`No run has the event ${key}.`);
  }
}

type TimedRun = ReturnType<typeof readRun>;

/** Returns what a run's drawing contains, in microseconds. */
function readRun(options: AnyOptions, run: PictureRun, values: Values<Controls>, finder: AnchorFinder) {
  const lanes = 'lanes' in options ? options : null;
  const nodes = lanes?.lanes.map(getLaneNode) ?? [];
  const findTime = (anchor: Anchor | undefined) =>
    anchor === undefined ? undefined : finder.find(run, anchor)?.at;
  const [startUs, endUs] = [findTime(options.from), findTime(options.until)];
  const isInside = ({ at }: Moment) => at >= (startUs ?? 0) && at <= (endUs ?? at);

  const messages = (lanes ? findMessages(run, nodes, resolve(lanes.messages, values)) : []).filter(
    ({ start }) => isInside(start),
  );
  if (messages.length > MAX_MESSAGES)
    throw new Error(`${messages.length} messages are too many. Select some with from, until or messages.`);
  const findMessage = (moment: Moment) =>
    messages.find(({ start, end }) => start === moment || end === moment);
  const getRow = (moment: Moment, row: LaneOrChart | undefined): number => {
    if (!lanes) return Number(row ?? 0);
    const message = row === undefined ? findMessage(moment) : undefined;
    if (message?.end === moment) return message.sender + (message.receiver - message.sender) * message.reach;
    const index = nodes.indexOf(String(row ?? ('node' in moment ? moment.node : null)));
    if (index < 0) throw new Error(`The event at ${moment.at / 1000} ms is on no lane. Give it a row.`);
    return index;
  };

  const authoredBands = resolve(options.bands ?? [], run, values).flatMap(
    ({ text, tone = 'waiting', from, until, row, isSolid = false }) => {
      const start = finder.find(run, from);
      const end = until === undefined ? null : finder.find(run, until);
      return start ? [{ text, tone, isSolid, row: getRow(start, row), start, end }] : [];
    },
  );
  const outages = (lanes ? findOutages(run, nodes) : []).map((outage) => ({ ...outage, isSolid: true }));
  const bands = [...authoredBands, ...outages].filter(
    ({ start, end }) => start.at <= (endUs ?? start.at) && (!end || end.at > (startUs ?? 0)),
  );
  const marks = resolve(lanes?.marks ?? [], run, values)
    .flatMap(({ icon, tone = 'ok', at, row }) => {
      const first = finder.find(run, at);
      const isRepeated = typeof at !== 'number' && at.nth === undefined;
      const firstOnly = first ? [first] : [];
      const moments = isRepeated
        ? run.finished.trace.filter((entry) => matchesPattern(at, entry))
        : firstOnly;
      return moments.filter(isInside).map((moment) => ({ icon, tone, row: getRow(moment, row), moment }));
    })
    .filter(
      (mark, i, others) =>
        !others.slice(i + 1).some(({ row, moment }) => row === mark.row && moment.at === mark.moment.at),
    );
  const notes = resolve(options.notes ?? [], run, values)
    .flatMap(({ title, text, tone = 'plain', at, row, edge }) => {
      const moment = finder.find(run, at);
      return moment ? [{ title, text, tone, edge, row: getRow(moment, row), moment }] : [];
    })
    .sort((a, b) => a.moment.at - b.moment.at);
  if (notes.length > MAX_NOTES) throw new Error(`A run has at most ${MAX_NOTES} notes.`);

  const partitions = lanes ? findPartitions(run, nodes) : [];
  const isToScale = !lanes || lanes.isToScale;
  const times = [
    ...[...messages, ...bands].flatMap(({ start, end }) => (end ? [start, end] : [start])),
    ...[...marks, ...notes].map(({ moment }) => moment),
  ].map(({ at }) => at);
  if (lanes && times.length === 0) throw new Error('Nothing happens on the lanes.');
  const lastUs = endUs ?? (isToScale ? run.runner.scenario.stop.atUs : Math.max(...times));
  return {
    run,
    fromUs: startUs ?? (isToScale ? 0 : Math.min(...times)),
    // An open band or a message in flight needs room after the last event.
    untilUs: !isToScale && [...messages, ...bands].some(({ end }) => !end) ? lastUs + 1 : lastUs,
    messages: messages.map((message) => {
      const { sender, receiver, end } = message;
      const partition =
        end?.type === 'dropped' && end.reason === 'cut'
          ? partitions.findLast(({ row, start }) => start.at <= end.at && sender <= row !== receiver <= row)
          : undefined;
      const reach = partition ? (partition.row + 0.5 - sender) / (receiver - sender) : message.reach;
      return { ...message, reach };
    }),
    bands,
    partitions,
    marks,
    notes,
  };
}

/** Returns an item's period within the drawing. A message that is lost at once lasts a microsecond. */
function getPeriod(
  { start, end, endAt }: { start: Moment; end: Moment | null; endAt?: number | null },
  timed: TimedRun,
) {
  const fromUs = Math.max(start.at, timed.fromUs);
  return { fromUs, untilUs: Math.max(fromUs + 1, endAt ?? end?.at ?? timed.untilUs) };
}

const createRunAxis = (...runs: readonly TimedRun[]): TimeAxis =>
  createEventAxis(runs.flatMap(listLabelledPeriods));

function listLabelledPeriods(timed: TimedRun): readonly LabelledPeriod[] {
  return [
    ...timed.messages.map((message) => ({
      ...getPeriod(message, timed),
      width: Math.max(44, 0.8 * measureLabel(message.text)),
    })),
    ...timed.bands.map((band) => {
      const { fromUs, untilUs } = getPeriod(band, timed);
      return {
        fromUs,
        untilUs: Math.min(untilUs, timed.untilUs),
        width: textWidth(band.text, BAND_FONT_SIZE, true) + 16,
      };
    }),
    ...[...timed.marks, ...timed.notes].map(({ moment: { at } }) => ({ fromUs: at, untilUs: at, width: 0 })),
  ];
}

/** Places a run's items on the axis. @param step The current step's moment, or undefined at the end. */
function placeRun(timed: TimedRun, { getPosition }: TimeAxis, rowCount: number, step: Moment | undefined) {
  // The entries of one event belong together, such as a delivery and the write that it causes.
  const isFuture = (moment: Moment): boolean =>
    step !== undefined &&
    ('event' in moment && 'event' in step ? moment.event > step.event : moment.at > step.at);
  const placePeriod = (item: Parameters<typeof getPeriod>[0]) => {
    const { fromUs, untilUs } = getPeriod(item, timed);
    return { from: getPosition(fromUs), until: getPosition(untilUs) };
  };
  const placeMoment = <T extends { moment: Moment }>({ moment, ...item }: T) => {
    const message = timed.messages.find(({ end }) => end === moment);
    return {
      ...item,
      at: message ? placePeriod(message).until : getPosition(moment.at),
      isFuture: isFuture(moment),
    };
  };
  const notes = timed.notes.map(placeMoment);
  const placements = placeNotes(notes, rowCount);
  return {
    label: timed.run.label,
    status: timed.run.status,
    messages: timed.messages.map(({ start, end, endAt, ...message }) => ({
      ...message,
      ...placePeriod({ start, end, endAt }),
      // A step on a delivery doesn't show the reply yet.
      isFuture: start !== step && isFuture(end ?? start),
    })),
    bands: timed.bands.map(({ start, end, ...band }) => ({
      ...band,
      ...placePeriod({ start, end }),
      isFuture: isFuture(start),
    })),
    partitions: timed.partitions.flatMap(({ row, start, end }) => {
      const fromUs = Math.max(start.at, timed.fromUs);
      const untilUs = Math.min(end?.at ?? timed.untilUs, timed.untilUs);
      return fromUs < untilUs
        ? [{ row, from: getPosition(fromUs), until: getPosition(untilUs), isFuture: isFuture(start) }]
        : [];
    }),
    marks: timed.marks.map(placeMoment),
    notes: notes.map((note, i) => ({ ...note, ...(placements[i] as NotePlacement) })),
    cursor: step ? getPosition(step.at) : null,
  };
}
