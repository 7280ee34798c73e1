/** Where the lanes of the nodes stand in the height there is: closer together where it is little. Pure; CSS pixels. */

import type { Scenario } from '#/scenario/schema/scenario';
import { formatNode } from '../../format/names';
import { textWidth, truncateToWidth } from '../events/text-width';
import type { Lane } from '../events/viewport';
import { callersOf } from '../events/viewport';

export interface Row extends Lane {
  /** On which side of the lane its calls stand: away from those whom it asks. */
  readonly side: -1 | 1;
}

const NAME_SIZE = 15;
/** The height of a call. */
export const BOX = 20;
/** A lane reaches so far up and down without one. */
const HALF = 9;

/** Room for names; long ones are cut short rather than squeezing time. */
export function measureNameColumn(names: readonly string[], width: number): number {
  const widest = Math.max(...names.map((name) => textWidth(name, NAME_SIZE, true)));
  return Math.round(Math.min(100, Math.max(width < 480 ? 26 : 38, widest + 12)));
}

/** The room for what stands at the left of the lanes of a scenario. */
export function getNameColumnWidth(scenario: Scenario, width: number): number {
  const names = scenario.nodes.map(({ id }) => formatNode(scenario, id));
  return measureNameColumn(scenario.groundTruth ? [...names, 'knows'] : names, width);
}

export const fittedName = (name: string, room: number): string =>
  truncateToWidth(name, NAME_SIZE * 1.06, room);

function sideOf(scenario: Scenario, index: number): -1 | 1 {
  const { id } = scenario.nodes[index] as Scenario['nodes'][number];
  const asked = scenario.links
    .filter(({ between }) => between.includes(id))
    .flatMap(({ between }) => between.filter((other) => other !== id))
    .map((other) => scenario.nodes.findIndex((n) => n.id === other));
  const middle = asked.reduce((sum, i) => sum + i, 0) / Math.max(1, asked.length);
  return asked.length > 0 && middle < index ? 1 : -1;
}

/** In the order of the scenario's nodes, from `top` to `bottom`, with more room where calls stand. */
export function layoutRows(scenario: Scenario, top: number, bottom: number): readonly Row[] {
  const callers = callersOf(scenario);
  const rows = scenario.nodes.map(({ id }, i) => ({
    id,
    name: formatNode(scenario, id),
    calls: callers.has(id),
    side: sideOf(scenario, i),
  }));
  const above = rows.map(({ calls, side }) => HALF + (calls && side < 0 ? BOX - HALF : 0));
  const below = rows.map(({ calls, side }) => HALF + (calls && side > 0 ? BOX - HALF : 0));
  const needed = [...above, ...below].reduce((sum, px) => sum + px, 0);
  const room = bottom - top;
  // What is left over goes between the lanes; what is missing is taken from everywhere.
  const [scale, air] =
    needed > room ? [room / needed, 0] : [1, (room - needed) / Math.max(1, rows.length - 1)];
  let y = top;
  return rows.map((row, i) => {
    y += (above[i] as number) * scale;
    const at = Math.round(y);
    y += (below[i] as number) * scale + air;
    return { ...row, y: at };
  });
}

/** Where too much goes on to look at single messages: each lane with its sky above it, and above all a line of words. */
export function layoutHistogramRows(scenario: Scenario, top: number, bottom: number): readonly Row[] {
  const first = top + 14;
  const gap = (bottom - first) / scenario.nodes.length;
  return scenario.nodes.map(({ id }, i) => ({
    id,
    name: formatNode(scenario, id),
    calls: false,
    side: -1,
    y: Math.round(first + gap * (i + 1)),
  }));
}

/** How high what stands on a lane may reach. */
export const getHistogramHeight = (rows: readonly Row[]): number =>
  Math.min(30, (rows[1]?.y ?? 100) - (rows[0]?.y ?? 0) - 4);
