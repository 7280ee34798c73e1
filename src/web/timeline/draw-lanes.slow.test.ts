import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { loadCoursePuzzles } from '#/course/puzzles/course-puzzles.fixture';
import { toGoalPuzzle } from '#/course/puzzles/harder-goal';
import type { LaneDiagram } from '#/course/puzzles/lane-diagram';
import { addLateMessages, listSpanTries } from '#/course/puzzles/list-tries';
import { findSlider, parseTry, readTryDiagram } from '#/course/puzzles/live';
import { addMoves, getLiveMoveId, type LiveMove } from '#/course/puzzles/live-moves';
import { lessons } from '#/course/results/lesson-results.fixture';
import { textWidth } from '#/engine/text-metrics';
import { layOutAxis } from './draw-axis';
import { FONT_SIZE, layOutLanes } from './draw-lanes';
import { findMisplacedCrosses, findMisplacedLabels, findMissingLabels } from './find-lane-defects.fixture';

/** The timeline's width, and the height of its lanes, on a low laptop and on a phone. */
const SIZES = [
  { name: 'a laptop', width: 928, getHeight: (lanes: number) => 47 + 20 * Math.max(3.7, lanes) },
  { name: 'a phone', width: 364, getHeight: () => 220 },
];
/** What the rows of further faults take from that height, as in `Timeline.module.css`. */
const FURTHER_ROWS_HEIGHT = 1.2 * FONT_SIZE;
/** Of the sample of tries with moved faults, every so many are drawn. */
const STRIDE = 80;

const slugs = lessons.map(([slug]) => slug);
const systems = (await loadCoursePuzzles(slugs))
  .flatMap(({ puzzle, module }) =>
    module && puzzle.kind === 'live'
      ? [puzzle, ...(puzzle.harderGoal ? [toGoalPuzzle(puzzle, puzzle.harderGoal)] : [])].map((system) => ({
          name: system.id,
          system,
          module,
          solution: system.solution,
        }))
      : [],
  )
  .filter(({ system }) => system.timeline);

describe.each(systems)('the lanes of $name', ({ system, module, solution }) => {
  const winning = parseTry(system, module, solution) ?? [];
  const axis = {
    from: system.scenario.tryStartUs ?? 0,
    to: system.timeline?.untilUs ?? 0,
    unit: 'time',
  } as const;
  /** Returns one layout for each size. */
  function layOut(moves: readonly LiveMove[], lostHeight = 0) {
    const diagram = readTryDiagram(system, module, moves) as LaneDiagram;
    const left = Math.max(76, ...diagram.lanes.map((name) => textWidth(name, FONT_SIZE, true) + 17));
    return SIZES.map(({ name, width, getHeight }) => {
      const plot = { axis, left, right: width - 18, height: getHeight(diagram.lanes.length) - lostHeight };
      const title = `${moves.map(getLiveMoveId).join(', ') || 'no move'} on ${name}`;
      return { title, diagram, plot, layout: layOutLanes(diagram, plot, axis.to) };
    });
  }

  // A run is laid out once, and a key moment shows a part of that, so these cover every moment.
  test('label what a sentence may name, and hide nothing, in the healthy run and in the solution', () => {
    for (const { title, diagram, plot, layout } of [[], winning].flatMap((moves) => layOut(moves))) {
      expect(findMissingLabels(layout, diagram, plot), title).toEqual([]);
      expect(findMisplacedLabels(layout, plot), title).toEqual([]);
      expect(findMisplacedCrosses(layout), title).toEqual([]);
    }
  });

  test('hide nothing with a late message and a moved fault on top of the solution', () => {
    const moved = listSpanTries(system, module, winning, 'sample').all.filter((_, i) => i % STRIDE === 0);
    const late = addLateMessages(system, module, winning);
    const crowded = moved.map((moves, i) => addMoves(moves, late[i % late.length] ?? winning));
    for (const { title, plot, layout } of crowded.flatMap((moves) => layOut(moves, FURTHER_ROWS_HEIGHT))) {
      expect(findMisplacedLabels(layout, plot), title).toEqual([]);
      expect(findMisplacedCrosses(layout), title).toEqual([]);
    }
  });

  test('have a number besides 0 on their axis, wherever the playhead is', () => {
    for (const { title, plot } of layOut([])) {
      const drawAxis = layOutAxis(plot, {});
      const bare = range(axis.from, axis.to, (axis.to - axis.from) / 50).filter(
        (now) => !drawAxis(now).some((shape) => shape.type === 'text' && shape.text !== '0'),
      );
      expect(bare, title).toEqual([]);
    }
  });

  test('have at most a dozen bold arrows at any stop of the slider', () => {
    const slider = findSlider(system);
    for (const value of slider ? [...range(slider.min, slider.max, slider.step), slider.max] : []) {
      const diagram = readTryDiagram(system, module, [{ type: 'slider', value }]) as LaneDiagram;
      const { arrows } = layOutLanes(diagram, { axis, left: 76, right: 842, height: 220 }, axis.to);
      const bold = arrows.filter(({ arrow }) => arrow.weight === 'deciding');
      expect(bold.length, `at ${value}`).toBeLessThanOrEqual(12);
    }
  });
});
