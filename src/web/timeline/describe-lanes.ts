import { sort } from 'd3-array';
import type { LaneArrow, LaneDiagram } from '#/course/puzzles/lane-diagram';
import { formatValue, type TimelineRange } from './timeline-range';

const FATES: Readonly<Record<LaneArrow['fate'], string>> = {
  delivered: 'arrives',
  lost: 'is lost',
  'receiver down': 'finds its receiver down',
  held: 'is still on its way',
  'in flight': 'is still on its way',
};

/**
 * Lists what the lanes show, in order, for a screen reader: "90 ms: B: pays $60."
 * @param end Where playback ends.
 */
export function describeLanes(
  { lanes, arrows, bars, marks, note }: LaneDiagram,
  axis: TimelineRange,
  end: number,
): string[] {
  const events = [
    ...arrows
      .filter(({ weight, from, to }) => weight !== 'repeat' && from <= end && to > axis.from)
      .map(({ to, noun, token, sender, receiver, fate }) => ({
        at: fate === 'held' ? Math.min(to, end) : to,
        text: `the ${noun}${token.text ? ` “${token.text}”` : ''} from ${lanes[sender]} to ${lanes[receiver]} ${FATES[fate]}`,
      })),
    ...bars
      .filter(({ to }) => to > axis.from)
      .map(({ from, to, lane, label }) => ({
        at: Math.max(from, axis.from),
        text: `${lanes[lane]}: ${label}${to <= end ? `, until ${formatValue(axis, to)}` : ''}`,
      })),
    ...marks.map(({ at, lane, label }) => ({ at, text: `${lanes[lane]}: ${label}` })),
  ];
  return sort(events, ({ at }) => at)
    .filter(({ at }) => axis.from <= at && at <= end)
    .map(({ at, text }) => `At ${formatValue(axis, at)}, ${text}.`)
    .concat(note ? `${note}.` : []);
}
