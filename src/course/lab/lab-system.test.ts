import { expect, it } from 'vitest';
import { recordRun } from '#/engine/runs/record-run';
import { loadCoursePuzzle } from '../puzzles/course-puzzles.fixture';
import { readTry, setUpTry } from '../puzzles/live';
import { isSolvedBy } from '../puzzles/solution';
import type { LivePuzzle } from '../schema/puzzle';
import { listLabBars } from './lab-bars';
import { createLabSystem } from './lab-system';

const loaded = await loadCoursePuzzle<LivePuzzle>('neither', 'pay-in-silence');
const { puzzle, module } = loaded;
const system = createLabSystem(puzzle.scenario, module);
const PAUSE = 'command {"verb":"pause","node":"payment"}';

it.each([`${PAUSE} from 1ms to 2ms`, 'setting timeout 300', 'setting Seed 7'])(
  'takes %s in the Lab, but not in a puzzle or a hand-in',
  (id) => {
    expect(readTry(system, [id]).invalidIds).toEqual([]);
    expect(readTry(puzzle, [id]).invalidIds).toEqual([id]);
    expect([isSolvedBy(loaded, puzzle.solution), isSolvedBy(loaded, [...puzzle.solution, id])]).toEqual([
      true,
      false,
    ]);
  },
);

it.each([
  'command',
  'command null',
  'command null from 1ms',
  'command {',
  'command []',
  'command {"verb":"explode"}',
  'command {"verb":"cut"}',
  'command {"verb":"slow","node":"payment","factor":0}',
  'command {"verb":"invoke","node":"browser","op":{"f":"unknown"}}',
  'command {"verb":"restart","node":"payment"} from 1ms to 2ms',
  `${PAUSE} from 2ms to 1ms`,
  `${PAUSE} from 99999999ms`,
  'setting timeout',
  'setting timeout null',
  'setting timeout "300"',
  'setting timeout -1',
  'setting timeout {}',
  'setting __proto__ 1',
  'setting Seed 0.5',
])('rejects %s everywhere', (id) => {
  for (const target of [system, puzzle])
    expect(readTry(target, [id])).toEqual({ moves: [], invalidIds: [id] });
});

it.each([
  'command {"verb":"pause","node":"unknown"}',
  'command {"verb":"cut","links":[{"from":"payment","to":"unknown"}]}',
  'command {"verb":"set","param":"unknown","value":1}',
  'command {"verb":"hold","message":{"from":"browser","to":"payment","kind":"unknown","nth":1}}',
])('runs in spite of the unknown name in %s', (id) => {
  const { moves } = readTry(system, [id]);
  const setup = setUpTry(system, module, moves);
  const { recording, error } = recordRun(setup, module);
  expect(error).toBeNull();
  expect(listLabBars(system, module, moves, setup, recording.trace)).toHaveLength(moves.length);
});
