import { expect, it } from 'vitest';
import { loadCoursePuzzle } from '../puzzles/course-puzzles.fixture';
import { readTry } from '../puzzles/live';
import { isSolvedBy } from '../puzzles/solution';
import type { LivePuzzle } from '../schema/puzzle';
import { createLabSystem } from './lab-system';

const loaded = await loadCoursePuzzle<LivePuzzle>('neither', 'pay-in-silence');
const { puzzle, module } = loaded;
const system = createLabSystem(puzzle.scenario, module);
const PAUSE = 'command {"verb":"pause","node":"payment"}';
const LINKS = '"links":[{"from":"browser","to":"payment"}]';
const charge = (json: string) =>
  `command {"verb":"invoke","node":"browser","op":{"f":"charge","value":${json}}}`;

it.each([`${PAUSE} from 1ms to 2ms`, charge('10'), 'setting timeout 300', 'setting Seed 7'])(
  'takes %s in the Lab, but not in a puzzle or a hand-in',
  (id) => {
    expect(readTry(system, module, [id]).invalidIds).toEqual([]);
    expect(readTry(puzzle, module, [id]).invalidIds).toEqual([id]);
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
  'setting retries 1.5',
  'drop unknown 1 browser>payment',
  'drop charge 1000001 browser>payment',
  'command {"verb":"crash","node":"ZZ","disk":"lost"} from 1ms',
  'command {"verb":"crash","node":"payment","disk":"kept","afterEffect":1,"on":"unknown"}',
  'command {"verb":"cut","links":[{"from":"payment","to":"unknown"}]}',
  'command {"verb":"cut","links":[{"from":"payment","to":"payment"}]}',
  'command {"verb":"set","param":"unknown","value":1}',
  'command {"verb":"set","param":"constructor","value":1}',
  'command {"verb":"hold","message":{"from":"browser","to":"payment","kind":"unknown","nth":1}}',
  'command {"verb":"clock","node":"payment","driftPpm":1000000}',
  `command {"verb":"rule",${LINKS},"rules":{"latency":{"profile":"uniform","minUs":2,"maxUs":1}}}`,
  'command {"verb":"invoke","node":"payment","op":{"f":"charge"}}',
  ...['-1', '0.5', '1e+308', '"ten"', '{"__proto__":1}', '[[1]]'].map(charge),
])('rejects %s everywhere', (id) => {
  for (const target of [system, puzzle])
    expect(readTry(target, module, [id])).toEqual({ moves: [], invalidIds: [id] });
});

it('rejects a command that is nested too deep to read', () => {
  const id = charge(`${'['.repeat(20_000)}${']'.repeat(20_000)}`);
  expect(readTry(system, module, [id]).moves).toEqual([]);
});
