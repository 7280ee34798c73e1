import { describe, expect, test } from 'vitest';
import { disturbed, keyMoment, ms, run, say, sayMissed } from '../author';
import type { HarderGoal, KeyMomentSpec, LivePuzzle } from '../schema/puzzle';
import { auditHarderGoal } from './audit-live';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { describeMiss } from './describe-miss';
import { isWithinBudget, toGoalPuzzle } from './harder-goal';
import { findKeyMoment } from './key-moment';
import { judgeTry, parseTry, setUpTry } from './live';

// The request travels from 10 to 60 ms, and the receipt from 60 to 110 ms.
const { puzzle, module } = await loadCoursePuzzle<LivePuzzle>('neither', 'pay-in-silence');
const receipt = { on: { type: 'sent', kind: 'receipt' }, name: 'the receipt' } as const;
const CUT = 'cut browser payment';
const DELAY = 'delay browser payment 10ms';

const judge = (ids: readonly string[], system = puzzle) =>
  judgeTry(system, module, parseTry(system, module, ids) ?? expect.fail('Invalid moves.'));

describe('a miss', () => {
  test.each([
    [[`${CUT} from 0ms to 5ms`], 'Your cut ended 55 ms before the receipt left.'],
    [[`${CUT} from 130ms`], 'Your cut began 20 ms after the receipt had arrived.'],
    [[`${DELAY} from 130ms`], 'Your delay began 20 ms after the receipt had arrived.'],
    [['crash payment from 70ms'], 'Your crash began 10 ms after the receipt had left.'],
    [[`${CUT} from 70ms`], null],
    [[DELAY], null],
    [[`${DELAY} from 70ms`], null],
    [[`${CUT} from 130ms`, DELAY], null],
  ])('by %j is described as %j', (ids, text) => {
    expect(describeMiss(puzzle, judge(ids), receipt)).toBe(text);
  });

  test('says when a stopped message was sent again', () => {
    const retrying = { ...puzzle, variant: { knobs: { ...puzzle.variant?.knobs, retries: 1 } } };
    expect(describeMiss(retrying, judge([`${CUT} from 70ms to 100ms`], retrying), receipt)).toBe(
      'Your cut stopped the receipt, but it was sent again 160 ms after the cut ended.',
    );
  });

  test('can name the gap between two events', () => {
    const order = run.inOrder(receipt.on, { type: 'crashed' });
    expect(judge(['crash payment from 85ms']).format('{gap} late', [order])).toBe('25 ms late');
  });

  test.each([
    [`${DELAY} from 50ms`, true],
    [`${DELAY} from 70ms`, true],
    [`${CUT} from 70ms`, true],
    [`${DELAY} from 0ms to 50ms`, false],
    [`${CUT} from 130ms`, false],
  ])('by “%s” disturbs the receipt: %s', (id, isDisturbed) => {
    expect(judge([id]).meets([disturbed('receipt')])).toBe(isDisturbed);
  });
});

test('a key moment is judged at its own frame, and needs its event', () => {
  const find = (at: Parameters<typeof keyMoment>[0], charges: number) =>
    findKeyMoment(
      keyMoment(at, 'Now.', run.counts('charges', charges)) as KeyMomentSpec,
      setUpTry(puzzle, module, []),
      judge([]),
    );
  const arrival = { type: 'delivered', kind: 'charge' } as const;
  expect(find({ before: arrival }, 0)?.judge.meets([{ waiting: 'charge' }])).toBe(true);
  expect(find({ after: arrival }, 1)?.judge.meets([{ waiting: 'receipt' }])).toBe(true);
  expect(find({ before: arrival }, 1)).toBeNull();
  expect(find({ after: { type: 'crashed' } }, 1)).toBeNull();
});

describe('a harder goal', () => {
  const createGoal = (axisMs: number) =>
    ({
      id: 'short-cut',
      text: 'Use a short cut.',
      when: puzzle.goal,
      system: { faultDurationUs: 20 * ms, timeline: { ...puzzle.timeline, untilUs: axisMs * ms } },
      start: [CUT],
      prompt: 'Drag it.',
      hint: 'Later.',
      solution: [`${CUT} from 80ms to 100ms`],
      explanations: [say('The receipt is lost.')],
      misses: [sayMissed(receipt, '{miss}'), say('The request is lost.')],
    }) as HarderGoal;

  test.each([
    [300, /^$/],
    [180, /^A blind move wins/],
    [900, /^The winning window is 1\d px/],
  ])('on an axis of %i ms has the problems %s', (axisMs, problems) => {
    expect(auditHarderGoal(puzzle, createGoal(axisMs), module).problems.join()).toMatch(problems);
  });

  test.each([
    [[`${CUT} from 80ms to 100ms`], true],
    [[`${CUT} from 80ms to 200ms`], false],
    [[`${CUT} from 400ms to 420ms`], false],
    [[CUT, `${CUT} from 80ms to 100ms`], false],
    [[CUT, 'slider 200'], false],
    [['crash payment'], false],
  ])('accepts the saved moves %j: %s', (ids, isAccepted) => {
    expect(isWithinBudget(toGoalPuzzle(puzzle, createGoal(300)), module, ids)).toBe(isAccepted);
  });
});
