import { sort } from 'd3-array';
import type { FaultBar } from '#/course/puzzles/fault-bars';
import type { LaneArrow, LaneDiagram } from '#/course/puzzles/lane-diagram';
import { formatMessageName } from '#/engine/presentation/labels';
import { formatValue, type TimelineRange } from './timeline-range';

const MAX_SPOKEN_EVENTS = 5;

const FATES: Readonly<Record<LaneArrow['fate'], string>> = {
  delivered: 'arrives',
  lost: 'is lost',
  'receiver down': 'finds its receiver down',
  held: 'is still on its way',
  'in flight': 'is still on its way',
};

export const formatArrow = ({ noun, token, sender, receiver }: LaneArrow, lanes: readonly string[]): string =>
  `the ${formatMessageName(noun, token.text)} from ${lanes[sender]} to ${lanes[receiver]}`;

function listEvents({ lanes, arrows, bars, marks }: LaneDiagram, axis: TimelineRange, end: number) {
  const events = [
    ...arrows
      .filter(({ weight, from, to }) => weight !== 'repeat' && from <= end && to > axis.from)
      .map((arrow) => ({
        at: arrow.fate === 'held' ? Math.min(arrow.to, end) : arrow.to,
        text: `${formatArrow(arrow, lanes)} ${FATES[arrow.fate]}`,
      })),
    ...bars
      .filter(({ to }) => to > axis.from)
      .map(({ from, to, lane, label }) => ({
        at: Math.max(from, axis.from),
        text: `${lanes[lane]}: ${label}${to <= end ? `, until ${formatValue(axis, to)}` : ''}`,
      })),
    ...marks.map(({ at, lane, label }) => ({ at, text: `${lanes[lane]}: ${label}` })),
  ];
  return sort(events, ({ at }) => at).filter(({ at }) => axis.from <= at && at <= end);
}

/**
 * Lists what the lanes show, in order, for a screen reader: "At 90 ms, B: pays $60."
 * @param end Where playback ends.
 */
export function describeLanes(diagram: LaneDiagram, axis: TimelineRange, end: number): string[] {
  return listEvents(diagram, axis, end)
    .map(({ at, text }) => `At ${formatValue(axis, at)}, ${text}.`)
    .concat(diagram.note ? `${diagram.note}.` : []);
}

interface Moment {
  readonly at: number;
  /** The playhead's stop before `at`. What has happened since then counts as happening now. */
  readonly after: number;
  /** Where playback ends. */
  readonly end: number;
  readonly axis: TimelineRange;
  readonly diagram: LaneDiagram | undefined;
  readonly faults: readonly FaultBar[];
}

/** Says what happens at a stop of the playhead, or else what is under way: "90 ms: B: pays $60". */
export function describeMoment({ at, after, end, axis, diagram, faults }: Moment): string {
  const isNow = (time: number | null) => time !== null && after < time && time <= at;
  const { arrows = [], lanes = [] } = diagram ?? {};
  const shownArrows = arrows.filter(({ weight }) => weight !== 'repeat');
  const events = [
    ...faults.filter(({ span }) => isNow(span.fromUs)).map(({ label }) => label),
    ...faults
      .filter(({ span }) => isNow(span.toUs) && span.toUs !== span.fromUs)
      .map(({ label }) => `end of “${label}”`),
    ...(diagram ? listEvents(diagram, axis, end) : [])
      .filter((event) => isNow(event.at))
      .map(({ text }) => text),
    ...shownArrows.filter(({ from }) => isNow(from)).map((arrow) => `${formatArrow(arrow, lanes)} is sent`),
    ...(at === end ? ['the run ends'] : []),
  ];
  const states = [
    ...faults
      .filter(({ span }) => span.fromUs < at && at < (span.toUs ?? Infinity))
      .map(({ label }) => `still ${label}`),
    ...shownArrows
      .filter(({ from, to }) => from < at && at < to)
      .map((arrow) => `${formatArrow(arrow, lanes)} is on its way`),
  ];
  const texts = events.length > 0 ? events : states;
  const listed = texts.slice(0, MAX_SPOKEN_EVENTS);
  if (texts.length > listed.length) listed.push(`and ${texts.length - listed.length} more`);
  // Without lanes, more may be happening than is known here.
  if (listed.length === 0 && !diagram) return formatValue(axis, at);
  return `${formatValue(axis, at)}: ${listed.join('; ') || 'nothing new'}`;
}
