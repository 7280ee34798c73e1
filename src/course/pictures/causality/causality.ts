/** The `causality` kind: a space-time diagram with timestamps, from a run or from a written list of events. */

import type { Variant } from '#/engine/scenario/builders/authored';
import type { Entry, Pattern } from '#/engine/sim';
import {
  type ClockName,
  questionClocks,
  runClockScript,
  type ScriptedEvent,
  type Stamp,
} from '../../question-clocks';
import type { Token } from '../cards';
import type { Tone } from '../computed-picture';
import { type Controls, createControl, type NoControls, toHandle, type Values } from '../controls';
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
import {
  describeLanes,
  findMessages,
  getLaneNode,
  type LaneOptions,
  type MessageOptions,
} from '../timeline/lanes';
import { type Diagram, spaceEvenly } from './diagram';
import { findFrontier, type Place } from './happened-before';

const MAX_MESSAGES = 16;

/** `event` is the picked event's id, if the picture has `pick`. */
type CausalityValues<C extends Controls> = Values<C> & { readonly event: string };

interface EventFacts {
  readonly id: string;
  readonly label: string;
  readonly stamp: string;
  /** The numbers of a script's timestamp. Empty in a run. */
  readonly row: Stamp;
}

interface CausalityFacts {
  /** Throws for a script. */
  readonly run: PictureRun;
  /** Throws if the diagram has no such event. */
  readonly get: (id: string) => EventFacts;
  /** The other events, by their relation to the picked or lit one. Empty without one. */
  readonly past: readonly EventFacts[];
  readonly future: readonly EventFacts[];
  readonly concurrent: readonly EventFacts[];
}

interface CommonOptions<C extends Controls> extends PictureOptions<CausalityValues<C>> {
  readonly controls?: C;
  /** Lets the learner pick any event, starting with this one, and shades its past and future. It is the control `event`. */
  readonly pick?: string;
  /** Shades the past of one event, under a label such as "What Bob had seen". */
  readonly past?: { readonly of: string; readonly label: string };
  readonly verdict: (facts: CausalityFacts, values: CausalityValues<C>) => Wording;
  /** More numbers for `run.counts`, beside the sizes of `past`, `future` and `concurrent`. */
  readonly numbers?: (facts: CausalityFacts, values: CausalityValues<C>) => Readonly<Record<string, number>>;
}

interface EventOptions {
  /** The event is left out of a run that lacks it. It is an error if all of them do. */
  readonly at: Pattern;
  /** Defaults to the event's id. */
  readonly label?: Dynamic<string, [Entry, PictureRun]>;
  /** Reads the timestamp from the run, such as from `entry.local` or from what the entry wrote. */
  readonly stamp?: (entry: Entry, run: PictureRun) => string;
  /** Defaults to `stored`. */
  readonly tone?: Dynamic<Tone, [Entry, PictureRun]>;
}

/** It is left out of a run that lacks either event, or has both at the same time. */
interface Period {
  readonly text: string;
  readonly from: Pattern;
  readonly until: Pattern;
}

interface RunOptions<C extends Controls, V = CausalityValues<C>> {
  readonly variant: Dynamic<Variant, [V]>;
  /** Two to four nodes. */
  readonly lanes: readonly LaneOptions[];
  /** By id, in time order. */
  readonly events: Readonly<Record<string, EventOptions>>;
  /** As in a timeline; '' draws a bare arrow. Past and future follow only the messages that are drawn. */
  readonly messages: MessageOptions;
  /** Arrows for causes that the run's network doesn't carry, such as a phone call. */
  readonly sideChannels?: readonly Period[];
  /** Replaces a slider by dragging the event that it moves, or the cut. Time is then to scale. */
  readonly drag?: { readonly control: keyof NoInfer<C> & string; readonly event?: string };
  /** By default, only the order of events is kept. */
  readonly isToScale?: boolean;
  /** Amber periods on a lane, such as a held message or a commit wait. */
  readonly waits?: readonly Period[];
  /** A snapshot, as a line across the lanes. It bends to have exactly the contained events on its left. */
  readonly cut?: {
    readonly label: string;
    readonly atUs: (values: V) => number;
    readonly contains: (entry: Entry, run: PictureRun, values: V) => boolean;
  };
  /** A token at the end of each lane, under a heading such as "Shows in the end". */
  readonly outcomes?: {
    readonly label: string;
    readonly get: (node: string, run: PictureRun) => Token | null;
  };
}

interface ScriptOptions<V> {
  readonly lanes: readonly string[];
  /** In time order, as in a `fillClocks` question. The simulator's clock rules compute the timestamps. */
  readonly script: readonly (ScriptedEvent & { readonly id: string; readonly label?: string })[];
  readonly clock: Dynamic<ClockName, [V]>;
  /** Defaults to the numbers, joined by commas. */
  readonly formatStamp?: (row: Stamp, values: V) => string;
}

type CausalityOptions<C extends Controls> = CommonOptions<C> &
  (RunOptions<C> | ScriptOptions<CausalityValues<C>>);
type AnyValues = CausalityValues<Controls>;

export function causality<C extends Controls = NoControls>(typedOptions: CausalityOptions<C>) {
  const options = typedOptions as unknown as CausalityOptions<Controls>;
  const { pick, past } = options;
  const ofRun = 'script' in options ? null : options;
  const ids = 'script' in options ? options.script.map(({ id }) => id) : Object.keys(options.events);
  const controls = toHandle(options.controls ?? {}, ofRun?.drag?.control);
  return definePicture(options, {
    kind: 'causality',
    controls: pick
      ? { ...controls, event: createControl('handle', 'Event', ids, pick, (id) => id) }
      : controls,
    draw({ positions, simulate }) {
      const sources = (positions as readonly AnyValues[]).map((values) =>
        'script' in options
          ? readScript(options, values)
          : readRun(options, simulate(resolve(options.variant, values)), values),
      );
      const missing = ids.find(
        (id) => !sources.some(({ events }) => events.some((event) => event.id === id)),
      );
      if (missing) throw new Error(`No run has the event "${missing}".`);
      if (ofRun?.drag && !(ofRun.drag.event ? ids.includes(ofRun.drag.event) : ofRun.cut))
        throw new Error('`drag` needs one of the events, or a cut.');
      const linearAxis =
        ofRun?.drag || ofRun?.isToScale ? createLinearScale(sources.flatMap(listTimes)) : undefined;
      const firstRun = sources[0]?.run;
      return {
        shared: {
          lanes: firstRun
            ? describeLanes(options.lanes, firstRun).map(({ label }) => label)
            : options.lanes.map(getLaneNode),
          drag: ofRun?.drag ?? null,
          isPicked: pick !== undefined,
          /** Says what the shaded area on the left is. */
          shadeLabel: past?.label ?? ofRun?.cut?.label ?? '',
          outcomeLabel: ofRun?.outcomes?.label ?? '',
        },
        getFrame(position) {
          const values = position as AnyValues;
          const source = sources[positions.indexOf(position)] as Source;
          const { run } = source;
          const origin = pick ? values.event : past?.of;
          const relations = origin === undefined ? null : relate(source, getEvent(source, origin));
          const axis = linearAxis ?? createEvenScale(listTimes(source));
          const drawing = drawDiagram(source, options.lanes.length, axis, relations, pick !== undefined);
          const shown = [...drawing.events, ...(drawing.outcomes ?? [])];
          if (run?.status !== 'violated' && shown.some((item) => item?.tone === 'harm'))
            throw new Error('The diagram shows harm, but no run is violated.');
          const select = (relation: Relation) =>
            source.events.filter((event) => relations?.getRelation(event) === relation);
          const facts: CausalityFacts = {
            get run() {
              if (!run) throw new Error('A script has no run.');
              return run;
            },
            get: (id) => getEvent(source, id),
            past: select('past'),
            future: select('future'),
            concurrent: select('concurrent'),
          };
          return {
            drawing,
            verdict: toVerdict(run?.status ?? 'running', options.verdict(facts, values)),
            runs: run ? [run] : [],
            numbers: {
              past: facts.past.length,
              future: facts.future.length,
              concurrent: facts.concurrent.length,
              ...options.numbers?.(facts, values),
            },
          };
        },
      };
    },
  });
}

export type CausalityPicture = Computed<typeof causality>;

interface Moment extends Place {
  /** In microseconds, or a script's index. */
  readonly time: number;
}

interface SourceEvent extends Moment, EventFacts {
  readonly tone: Tone;
  readonly isOutsideCut: boolean;
}

/** What a diagram contains, before it is placed on an axis. Events are in time order. */
interface Source {
  readonly run?: PictureRun;
  readonly events: readonly SourceEvent[];
  readonly messages: readonly { text: string; start: Moment; end: Moment; reach: number }[];
  readonly waits: readonly { text: string; start: Moment; end: Moment }[];
  readonly cutTime?: number | undefined;
  readonly outcomes?: readonly (Token | null)[] | undefined;
}

function getEvent({ events }: Source, id: string): SourceEvent {
  const event = events.find((other) => other.id === id);
  if (!event) throw new Error(`The diagram has no event "${id}".`);
  return event;
}

function readScript(options: ScriptOptions<AnyValues>, values: AnyValues): Source {
  const { lanes, script, formatStamp = (row) => row.join(', ') } = options;
  const { rules, toRow } = questionClocks[resolve(options.clock, values)];
  const steps = runClockScript(rules, lanes, script);
  const events = script.map(({ id, node, label = '' }, i): SourceEvent => {
    if (!lanes.includes(node)) throw new Error(`The event "${id}" is on no lane.`);
    const row = toRow(steps[i]?.timestamp, lanes);
    const moment = { lane: lanes.indexOf(node), order: i, time: i };
    return {
      ...moment,
      id,
      label,
      row,
      stamp: formatStamp(row, values),
      tone: 'stored',
      isOutsideCut: false,
    };
  });
  const messages = script.flatMap(({ id, kind, message }, i) => {
    if (kind !== 'receive') return [];
    const start =
      events[script.slice(0, i).findIndex((other) => other.kind === 'send' && other.message === message)];
    if (!start) throw new Error(`"${id}" receives a message that hasn't been sent.`);
    return [{ text: '', start, end: events[i] as SourceEvent, reach: 1 }];
  });
  return { events, messages, waits: [] };
}

function readRun(options: RunOptions<Controls>, run: PictureRun, values: AnyValues): Source {
  const { cut, outcomes } = options;
  const nodes = options.lanes.map(getLaneNode);
  // The entries of one simulator event share their order, so that a write is in the past of the message about it.
  const toMoment = ({ at, event, node }: Entry, lane = nodes.indexOf(node ?? '')): Moment => {
    if (lane < 0) throw new Error(`The event at ${at / 1000} ms is on no lane.`);
    return { lane, order: event, time: at };
  };
  const events = Object.entries(options.events)
    .flatMap(([id, event]) => {
      const entry = run.find(event.at);
      return entry ? [{ id, entry, ...event }] : [];
    })
    .sort((a, b) => a.entry.id - b.entry.id)
    .map(({ id, entry, label = id, stamp, tone = 'stored' }) => ({
      ...toMoment(entry),
      id,
      label: resolve(label, entry, run),
      stamp: stamp?.(entry, run) ?? '',
      row: [],
      tone: resolve(tone, entry, run),
      isOutsideCut: cut ? !cut.contains(entry, run, values) : false,
    }));
  const messages = findMessages(run, nodes, options.messages).map(
    ({ start, end, sender, receiver, ...rest }) => ({
      text: rest.text,
      reach: rest.reach,
      start: toMoment(start, sender),
      end: toMoment(end ?? { ...start, at: run.finished.view.at }, receiver),
    }),
  );
  if (messages.length > MAX_MESSAGES) throw new Error(`${messages.length} messages are too many.`);
  const readPeriod = ({ text, from, until }: Period) => {
    const [start, end] = [run.find(from), run.find(until)];
    return start && end && end.at > start.at ? [{ text, start: toMoment(start), end: toMoment(end) }] : [];
  };
  const sideChannels = (options.sideChannels ?? []).flatMap(readPeriod);
  return {
    run,
    events,
    messages: [...messages, ...sideChannels.map((channel) => ({ ...channel, reach: 1 }))],
    waits: (options.waits ?? []).flatMap(readPeriod),
    cutTime: cut?.atUs(values),
    outcomes: outcomes && nodes.map((node) => outcomes.get(node, run)),
  };
}

type PositionOfTime = (time: number) => number;

const listTimes = ({ events, messages, waits, cutTime }: Source): readonly number[] => [
  ...[...events, ...[...messages, ...waits].flatMap(({ start, end }) => [start, end])].map(
    ({ time }) => time,
  ),
  ...(cutTime === undefined ? [] : [cutTime]),
];

function createLinearScale(times: readonly number[]): PositionOfTime {
  const [first, last] = [Math.min(...times), Math.max(...times)];
  return (time) => Math.round(70 + (880 * (time - first)) / (last - first)) / 10;
}

function createEvenScale(times: readonly number[]): PositionOfTime {
  const distinct = [...new Set(times)].sort((a, b) => a - b);
  return (time) => spaceEvenly(distinct.indexOf(time), distinct.length);
}

type Relation = 'same' | 'past' | 'future' | 'concurrent';

const RELATION_TONES: Readonly<Record<Relation, Tone>> = {
  same: 'plain',
  past: 'stored',
  future: 'ok',
  concurrent: 'waiting',
};

function relate({ events, messages }: Source, origin: SourceEvent) {
  const deliveries = messages.filter(({ reach }) => reach === 1);
  const past = findFrontier<Moment>(origin, deliveries, 'past');
  const future = findFrontier<Moment>(origin, deliveries, 'future');
  const isPast = ({ lane, order }: Moment) => order <= (past[lane]?.order ?? -1);
  const isFuture = ({ lane, order }: Moment) => order >= (future[lane]?.order ?? Infinity);
  function getRelation(event: SourceEvent): Relation {
    if (event === origin) return 'same';
    if (event.lane === origin.lane) return events.indexOf(event) < events.indexOf(origin) ? 'past' : 'future';
    if (isPast(event)) return 'past';
    if (isFuture(event)) return 'future';
    return 'concurrent';
  }
  return { origin, past, future, isPast, isFuture, getRelation };
}

/** How far a shaded area reaches beyond its last event, unless the next one is nearer. */
const MARGIN = 3;
/** Where a cut bends around an event, it also goes around the event's label. */
const LABEL_MARGIN = 14;

function drawDiagram(
  source: Source,
  laneCount: number,
  axis: PositionOfTime,
  relations: ReturnType<typeof relate> | null,
  isPicked: boolean,
): Diagram {
  const lanes = Array.from({ length: laneCount }, (_, lane) => lane);
  const events = source.events.map((event) => {
    const { id, lane, time, label, stamp } = event;
    const relation = isPicked ? relations?.getRelation(event) : undefined;
    const tone = relation ? RELATION_TONES[relation] : event.tone;
    return {
      id,
      lane,
      at: axis(time),
      label,
      stamp,
      tone,
      isHollow: event.isOutsideCut || relation === 'concurrent',
    };
  });
  const getEdges = (frontier: readonly (Moment | undefined)[], sign: 1 | -1) =>
    lanes.map((lane) => {
      const moment = frontier[lane];
      if (!moment) return sign > 0 ? 0 : 100;
      const edge = axis(moment.time);
      if (moment === relations?.origin) return edge;
      const gaps = events.filter((event) => event.lane === lane).map(({ at }) => sign * (at - edge));
      return edge + sign * Math.min(MARGIN, ...gaps.filter((gap) => gap > 0).map((gap) => gap / 2));
    });
  function getCrossing(lane: number, nominal: number): number {
    const own = source.events.filter((event) => event.lane === lane);
    const getPositions = (isOutside: boolean) =>
      own.filter(({ isOutsideCut }) => isOutsideCut === isOutside).map(({ time }) => axis(time));
    const [after, before] = [
      Math.max(-MARGIN, ...getPositions(false)),
      Math.min(100 + MARGIN, ...getPositions(true)),
    ];
    if (after > before) throw new Error('The cut contains an event, but not an earlier one on its lane.');
    const margin = Math.min(
      nominal < after || nominal > before ? LABEL_MARGIN : MARGIN,
      (before - after) / 2,
    );
    return Math.max(after + margin, Math.min(before - margin, nominal));
  }
  const hasEventIn = (relation: Relation) =>
    source.events.some((event) => relations?.getRelation(event) === relation);
  const cutAt = source.cutTime === undefined ? null : axis(source.cutTime);
  const getMessageTone = ({ start, end, reach }: (typeof source.messages)[number]) => {
    if (reach === 1 && relations?.isPast(end)) return 'stored';
    if (isPicked && relations?.isFuture(start)) return 'ok';
    return 'plain';
  };
  return {
    events,
    messages: source.messages.map((message) => ({
      text: message.text,
      sender: message.start.lane,
      receiver: message.end.lane,
      from: axis(message.start.time),
      until: axis(message.end.time),
      reach: message.reach,
      tone: getMessageTone(message),
    })),
    waits: source.waits.map(({ text, start, end }) => ({
      text,
      lane: start.lane,
      from: axis(start.time),
      until: axis(end.time),
    })),
    ...(relations && (!isPicked || hasEventIn('past')) && { past: getEdges(relations.past, 1) }),
    ...(relations && isPicked && hasEventIn('future') && { future: getEdges(relations.future, -1) }),
    ...(cutAt !== null && { cut: { at: cutAt, crossings: lanes.map((lane) => getCrossing(lane, cutAt)) } }),
    ...(source.outcomes && { outcomes: source.outcomes }),
  };
}
