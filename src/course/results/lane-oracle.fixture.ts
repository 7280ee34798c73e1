/** Compares the bar with which each lane ends with what the stage shows at the end. */

import type { Mark } from '#/engine/contracts';
import { drawMoment } from '../node/golden/draw-run';
import type { Judge } from '../puzzles/judge';
import { readRunDiagram } from '../puzzles/live';
import type { LiveSystem } from '../schema/live-system';

interface LaneEnd {
  readonly node: string;
  /** The label of the bar that lasts to the end of the node's lane, or '' if none does. */
  readonly label: string;
  /** What the stage writes at this node, in the scene's order. */
  readonly texts: readonly string[];
  /** What it writes anywhere. */
  readonly allTexts: readonly string[];
  readonly marks: readonly Mark[];
  readonly isRunning: boolean;
}

/** Returns whether a lane's end agrees with the stage. A lesson whose lanes have bars exports one as `laneOracle`. */
export type LaneOracle = (end: LaneEnd) => boolean;

const oracles = import.meta.glob<{ laneOracle?: LaneOracle }>('/lessons/*/tests/oracle.fixture.ts', {
  eager: true,
});

const listTexts = (marks: readonly Mark[]) => marks.flatMap((mark) => ('text' in mark && mark.text) || []);

/**
 * Lists the lanes that contradict the stage, as sentences.
 * @throws If the system has bars, and its lesson no `laneOracle`.
 */
export function findLaneErrors(lesson: string, system: LiveSystem, judge: Judge): string[] {
  const { timeline } = system;
  const diagram = timeline?.bars.length ? readRunDiagram(system, judge) : undefined;
  if (!timeline || !diagram) return [];
  const path = `lessons/${lesson}/tests/oracle.fixture.ts`;
  const oracle = oracles[`/${path}`]?.laneOracle;
  if (!oracle) throw new Error(`Export a laneOracle from ${path}, which compares the bars with the stage.`);
  const { scenario, module, run } = judge;
  const { marks } = drawMoment(scenario, module, { run, entries: run.trace, hasEnded: true }).shown;
  const allTexts = listTexts(marks);
  return Object.entries(timeline.lanes).flatMap(([node, name]) => {
    const bar = diagram.bars.find(({ lane, to }) => diagram.lanes[lane] === name && to === Infinity);
    const label = bar?.label ?? '';
    const texts = listTexts(marks.filter((mark) => mark.node === node));
    const isRunning = run.view.nodes.some(({ id, status }) => id === node && status === 'running');
    return oracle({ node, label, texts, allTexts, marks, isRunning })
      ? []
      : `The lane of ${name} ends with ${label ? `“${label}”` : 'no bar'}, which the stage contradicts.`;
  });
}
