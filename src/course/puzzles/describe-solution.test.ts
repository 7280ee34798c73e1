import { expect, it } from 'vitest';
import type { DefendPuzzle } from '../schema/puzzle';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { describeSolution } from './describe-solution';
import { getFullRules } from './full-rules';
import { rateDifficulty } from './solution';

const live = await loadCoursePuzzle('cap', 'rob-the-bank');
const defend = await loadCoursePuzzle<DefendPuzzle>('cap', 'count-approvals');
const options = [...'12345678'].map((id) => ({ id, label: `${id} s`, variant: {} }));
const withSlider = { ...defend.puzzle, choices: [{ label: 'Timeout', isSlider: true, options }] };

it('names the faults that win a Live puzzle', () => {
  expect(describeSolution(live).answer).toMatch(/^Cut: .*A–.*B and .*C–.*B\.$/);
});

it('gives a slider’s winning stops as ranges, and keeps their gaps', () => {
  const designs = Object.fromEntries([...'2347'].map((id) => [id, [{ holds: true, text: '' }]]));
  const loaded = { ...defend, puzzle: withSlider, solution: { ...defend.solution, designs } };
  expect(describeSolution(loaded).answer).toBe('Timeout: 2 s to 4 s or 7 s.');
});

it('doesn’t rate a slider as hard for its many stops', () => {
  expect(rateDifficulty(withSlider)).toBe('Easy');
});

it('puts the situation before the goal', async () => {
  expect(getFullRules(live.puzzle)).toBe(`${live.puzzle.situation} ${live.puzzle.rules}`);
  const { puzzle } = await loadCoursePuzzle('idempotency-keys', 'charge-once');
  expect(getFullRules(puzzle)).toBe(`${puzzle.situation} ${puzzle.rules}`);
});
