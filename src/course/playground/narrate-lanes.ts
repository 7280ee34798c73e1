/** Tells a request's lanes as a few sentences in order, for a replay step by step. */

import { groups, min, sort } from 'd3-array';
import { formatMessageName } from '#/engine/presentation/labels';
import { formatList } from '#/engine/text';
import type { LaneArrow, LaneDiagram } from '../puzzles/lane-diagram';

export interface Narration {
  /** Where the replay stops for it: with its messages under way. */
  readonly atUs: number;
  readonly text: string;
}

/** How far a message has come when the replay stops. */
const FLIGHT_SHARE = 0.6;

const getName = ({ noun, token }: LaneArrow) =>
  formatMessageName(noun, noun.includes(token.text ?? '') ? '' : token.text);

/** Joins the hops of a message that is passed on at once and unchanged. */
function listRoutes(arrows: readonly LaneArrow[]): LaneArrow[][] {
  const routes: LaneArrow[][] = [];
  for (const arrow of sort(arrows, ({ from }) => from)) {
    const route = routes.find((hops) => {
      const last = hops.at(-1) as LaneArrow;
      const isOnward = last.receiver === arrow.sender && last.sender !== arrow.receiver;
      return (
        isOnward && last.fate === 'delivered' && last.to === arrow.from && getName(last) === getName(arrow)
      );
    });
    if (route) route.push(arrow);
    else routes.push([arrow]);
  }
  return routes;
}

/** @param toUs What happens later is left out. */
export function narrateLanes({ lanes, arrows, marks }: LaneDiagram, toUs: number): Narration[] {
  const describeRoute = (hops: readonly LaneArrow[]) => {
    const names = hops.map(({ receiver }) => lanes[receiver] ?? '');
    return hops.length > 1 ? `${names.at(-1)}, through ${formatList(names.slice(0, -1))}` : names.join();
  };
  const waves = groups(
    listRoutes(arrows),
    ([first]) => first && `${first.from} ${first.sender} ${getName(first)}`,
  );
  const sentences = [
    ...marks.map(({ at, lane, label }) => ({ at, endUs: at, text: `At ${lanes[lane]}: ${label}.` })),
    ...arrows.flatMap((arrow) => {
      const { to: at, fate, receiver } = arrow;
      if (fate !== 'lost' && fate !== 'receiver down') return [];
      const ending = fate === 'lost' ? `never reaches ${lanes[receiver]}` : `finds ${lanes[receiver]} down`;
      return { at, endUs: at, text: `The ${getName(arrow)} ${ending}.` };
    }),
    ...waves.map(([, routes]) => {
      const first = routes[0]?.[0] as LaneArrow;
      const receivers = formatList([...new Set(routes.map(describeRoute))]);
      return {
        at: first.from,
        endUs: min(routes, (hops) => hops.at(-1)?.to) as number,
        text: `The ${getName(first)} goes from ${lanes[first.sender]} to ${receivers}.`,
      };
    }),
  ].filter(({ at }) => at <= toUs);
  const moments = sort(
    groups(sentences, ({ at }) => at),
    ([at]) => at,
  );
  return moments.map(([at, same], index) => {
    const flights = same.map(({ endUs }) => endUs).filter((endUs) => endUs > at);
    const untilUs = Math.min(moments[index + 1]?.[0] ?? toUs, ...flights);
    return {
      atUs: flights.length > 0 ? at + FLIGHT_SHARE * (untilUs - at) : at,
      text: [...new Set(same.map(({ text }) => text))].join(' '),
    };
  });
}
