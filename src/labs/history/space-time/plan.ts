/**
 * Where the events of a log with clocks stand: a lane a host, a column a Lamport stamp, so that every arrow goes to
 * the right. An arrow is drawn only where no other way already says the same. Events that the log does not have, though
 * clocks count them, stand among the others, a run of them as one. Pure; CSS pixels.
 */

import {
  byHost,
  countOf,
  type SpaceTime,
  type SpaceTimeEvent,
  stampsIn,
  upTo,
} from '#/history/shiviz/diagram';

export interface Dot {
  readonly event: SpaceTimeEvent;
  /** The log does not have it. */
  readonly isMissing: boolean;
  readonly index: number;
  readonly stamp: number;
  readonly x: number;
  readonly y: number;
}

export interface Arrow {
  readonly from: Dot;
  readonly to: Dot;
}

export interface Plan {
  readonly dots: readonly Dot[];
  readonly arrows: readonly Arrow[];
  readonly lanes: readonly { readonly host: string; readonly y: number }[];
  /** Room at the left for the names of the hosts. */
  readonly names: number;
  readonly width: number;
  readonly height: number;
}

const COLUMN = 34;
const LANE = 52;
const TOP = 28;
export const LONGEST_HOST = 14;

/** Events another host is known by here for the first time, without those that a nearer one brought along. */
function arrivals(
  event: SpaceTimeEvent,
  before: SpaceTimeEvent | undefined,
): readonly (readonly [string, number])[] {
  return [...event.clock].filter(
    ([host, count]) => host !== event.host && count > (before?.clock.get(host) ?? 0),
  );
}

export function planOf(log: SpaceTime): Plan {
  const stamps = stampsIn(log);
  // Many events that are missing at once take no more room than one.
  const columns = new Map(
    [...new Set(stamps.values())].sort((x, y) => x - y).map((stamp, i) => [stamp, i + 1]),
  );
  const letters = log.hosts.reduce((most, host) => Math.max(most, host.length), 2);
  const names = 22 + Math.min(letters, LONGEST_HOST) * 8.5;
  const lanes = log.hosts.map((host, index) => ({ host, y: TOP + index * LANE }));
  const laneOf = new Map(lanes.map(({ host, y }) => [host, y]));
  const all = [...log.events, ...log.missing];
  const dots = all.map((event, index): Dot => {
    const stamp = stamps.get(event) ?? 1;
    const x = names + (columns.get(stamp) ?? 1) * COLUMN - 8;
    return {
      event,
      isMissing: index >= log.events.length,
      index,
      stamp,
      x,
      y: laneOf.get(event.host) ?? TOP,
    };
  });
  const byCount = new Map(dots.map((dot) => [`${countOf(dot.event)} ${dot.event.host}`, dot]));
  const lines = byHost(all);
  const arrows = dots.flatMap((to) => {
    const line = lines.get(to.event.host);
    const before = line?.[upTo(line, countOf(to.event) - 1) - 1];
    // What a missing event knew of others, nobody says.
    const fresh = to.isMissing ? [] : arrivals(to.event, before);
    const sources = fresh.flatMap(([host, count]) => byCount.get(`${count} ${host}`) ?? []);
    const direct = sources.filter(
      (source) =>
        !sources.some(
          (other) => other !== source && countOf(other.event, source.event.host) >= countOf(source.event),
        ),
    );
    return direct.map((from) => ({ from, to }));
  });
  return {
    dots,
    arrows,
    lanes,
    names,
    width: names + (columns.size + 1) * COLUMN,
    height: TOP + (lanes.length - 1) * LANE + TOP,
  };
}
