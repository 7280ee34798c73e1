import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { loadCoursePuzzles, loadSandboxes } from '#/course/puzzles/course-puzzles.fixture';
import { toGoalPuzzle } from '#/course/puzzles/harder-goal';
import type { LaneDiagram } from '#/course/puzzles/lane-diagram';
import { listSpanTries } from '#/course/puzzles/list-tries';
import { findSlider, parseTry, readTryDiagram } from '#/course/puzzles/live';
import { getLiveMoveId, type LiveMove } from '#/course/puzzles/live-moves';
import { lessons } from '#/course/results/lesson-results.fixture';
import { crosses, getOverlap, toBox } from '#/web/drawing/place-labels';
import { layOutLanes } from './draw-lanes';

/** The timeline's width, and the height of its lanes, on a low laptop and on a phone. */
const SIZES = [
  { name: 'a laptop', width: 860, getHeight: (lanes: number) => 47 + 23 * Math.max(3.7, lanes) },
  { name: 'a phone', width: 364, getHeight: () => 220 },
];

const slugs = lessons.map(([slug]) => slug);
const systems = [
  ...(await loadCoursePuzzles(slugs)).flatMap(({ puzzle, module }) =>
    module && puzzle.kind === 'live'
      ? [puzzle, ...(puzzle.harderGoal ? [toGoalPuzzle(puzzle, puzzle.harderGoal)] : [])].map((system) => ({
          name: system.id,
          system,
          module,
          solution: system.solution,
        }))
      : [],
  ),
  ...(await loadSandboxes(slugs)).map(({ lesson, sandbox, module }) => ({
    name: `the sandbox of ${lesson}`,
    system: sandbox,
    module,
    solution: sandbox.attack,
  })),
].filter(({ system }) => system.timeline);

describe.each(systems)('the lanes of $name', ({ system, module, solution }) => {
  const winning = parseTry(system, module, solution) ?? [];
  const axis = {
    from: system.scenario.tryStartUs ?? 0,
    to: system.timeline?.untilUs ?? 0,
    unit: 'time',
  } as const;
  /** Returns one layout for each size. */
  function layOut(moves: readonly LiveMove[]) {
    const diagram = readTryDiagram(system, module, moves) as LaneDiagram;
    return SIZES.map((size) => {
      const height = size.getHeight(diagram.lanes.length);
      const { labels, arrows } = layOutLanes(
        diagram,
        { axis, left: 72, right: size.width - 18, height },
        axis.to,
      );
      return { device: size.name, diagram, labels, arrows, bounds: toBox([0, 0], [size.width, height]) };
    });
  }

  test('have room for every mark of the healthy run and of the solution', () => {
    for (const { device, diagram, labels } of [[], winning].flatMap(layOut)) {
      const missing = labels.filter(
        ({ text, box }) => !box && diagram.marks.some(({ label }) => label === text),
      );
      expect(
        missing.map(({ text }) => text),
        device,
      ).toEqual([]);
    }
  });

  test('keep the bold arrows of the healthy run and of the solution off the labels of bars', () => {
    for (const { device, diagram, labels, arrows } of [[], winning].flatMap(layOut)) {
      const bold = arrows.filter(({ arrow }) => arrow.weight === 'deciding');
      const crossed = labels.filter(
        ({ text, box }) =>
          box &&
          diagram.bars.some(({ label }) => label === text) &&
          bold.some(({ segment }) => crosses(segment, box)),
      );
      expect(
        crossed.map(({ text }) => text),
        device,
      ).toEqual([]);
    }
  });

  test('have at most a dozen bold arrows at any stop of the slider', () => {
    const slider = findSlider(system);
    for (const value of slider ? [...range(slider.min, slider.max, slider.step), slider.max] : []) {
      for (const { device, arrows } of layOut([{ type: 'slider', value }]))
        expect(
          arrows.filter(({ arrow }) => arrow.weight === 'deciding').length,
          `at ${value} on ${device}`,
        ).toBeLessThanOrEqual(12);
    }
  });

  test('keep their labels whole, inside and apart, with moved faults too', () => {
    const tries = listSpanTries(system, module, winning, 'sample').all.filter((_, i) => i % 10 === 0);
    for (const moves of [winning, ...tries])
      for (const { device, labels, bounds } of layOut(moves)) {
        const placed = labels.flatMap(({ text, box }) => (box ? { text, box } : []));
        const problems = placed.flatMap(({ text, box }, i) => [
          ...(/undefined|\[object|\{/.test(text) ? [`“${text}” lacks a value`] : []),
          ...(getOverlap(box, bounds) < box.size[0] * box.size[1] - 0.1 ? [`“${text}” is outside`] : []),
          ...placed
            .slice(i + 1)
            .flatMap((other) => (getOverlap(box, other.box) > 0.1 ? `“${text}” covers “${other.text}”` : [])),
        ]);
        expect(problems, `${moves.map(getLiveMoveId).join(', ')} on ${device}`).toEqual([]);
      }
  });
});
