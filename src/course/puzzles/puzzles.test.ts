import { describe, expect, test } from 'vitest';
import { simulateFullRun } from '#/engine/runs/full-run';
import { buildConfig } from '#/engine/scenario/build-config';
import { extractOperations } from '#/engine/sim';
import { goal, invoke, not, now, run, say } from '../author';
import type { BreakPuzzle, DefendPuzzle } from '../schema/puzzle';
import { verifyPuzzle } from '../verify/puzzle';
import { auditBreak } from './audit-break';
import { createBreakSearch, findOutlook, startBreak } from './break';
import { computeSolution } from './compute-solution';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { type Attack, getInitialDefence, startAttack } from './defend';
import { describeMoves } from './describe-play';
import { isSolvedBy } from './solution';
import { solve } from './solver';

const payTwice = await loadCoursePuzzle<BreakPuzzle>('neither', 'pay-twice');
const dilemma = await loadCoursePuzzle<DefendPuzzle>('neither', 'exactly-once');
const actAsOneCopy = await loadCoursePuzzle<DefendPuzzle>('linearizability', 'act-as-one-copy');
const { puzzle, module, solution } = payTwice;
const start = startBreak(puzzle, module);
const change = (changes: object) => ({ ...puzzle, ...changes }) as BreakPuzzle;
const changeNetwork = (changes: object) => change({ network: { ...puzzle.network, ...changes } });

const REQUEST = 'deliver charge 1 browser>payment';
const RETRY = 'deliver charge 2 browser>payment';
const RECEIPT = 'deliver receipt 1 payment>browser';
const DROP_RECEIPT = 'drop receipt 1 payment>browser';

describe('a play', () => {
  test('is an ordinary run of its commands', () => {
    const { network, steps, trace } = start.replay([REQUEST, DROP_RECEIPT, 'wait', RETRY]);
    const replayed = simulateFullRun(network.scenario, module, network.variant, steps, 1000);
    expect(replayed.trace?.slice(0, trace.length)).toEqual(trace);
  });

  test('lets time pass only while waiting, and not past the limit', () => {
    expect(start.replay([REQUEST]).view.at).toBe(start.view.at);
    expect(start.replay(['wait']).view.at).toBe(start.view.at + 200_000);
    expect(startBreak(changeNetwork({ untilUs: 300_000 }), module).tryReplay(['wait', 'wait'])).toBeNull();
  });

  test('offers equal messages as one pile, oldest first', () => {
    const { network, position } = start.replay(['wait']);
    expect(position.waiting).toHaveLength(2);
    expect(network.listMoves(position).map(({ id }) => id)).toEqual([REQUEST, 'wait']);
  });

  test('replaces an older message of a kind that keeps only the latest', () => {
    const { view } = startBreak(changeNetwork({ keepsLatest: ['charge'] }), module).replay(['wait']);
    expect(view.messages.map(({ nth }) => nth)).toEqual([2]);
  });

  test('counts no drop as a move, and allows none that a goal depends on', () => {
    expect(start.replay([REQUEST, DROP_RECEIPT]).score).toBe(1);
    const strict = change({
      goals: [goal('No receipt waits', 'A receipt waits', not(now.waiting('receipt')))],
    });
    expect(startBreak(strict, module).tryReplay([REQUEST, DROP_RECEIPT])).toBeNull();
  });

  test('starts a call only at an idle client, and later than the call before it ended', () => {
    const actions = [{ id: 'again', label: 'Pay again', commands: [invoke('browser', 'charge', 10)] }];
    const withAction = startBreak(changeNetwork({ actions }), module);
    expect(withAction.tryReplay(['do again'])).toBeNull();
    const [first, second] = extractOperations(withAction.replay([REQUEST, RECEIPT, 'do again']).trace);
    expect(second?.invokedAt).toBeGreaterThan(first?.completedAt as number);
  });

  test('is explained by what happened in it', () => {
    const explain = (moves: string[]) => start.replay(moves).createJudge().findText(puzzle.explanations);
    expect(explain([REQUEST, 'wait', RETRY])).toContain('already charged');
    expect(explain(['wait', REQUEST, RETRY])).toContain('only slow');
    expect(describeMoves(start.replay([REQUEST, DROP_RECEIPT]))[1]).toEqual({
      move: 'Drop the receipt from Payment to Browser',
      outcome: 'The receipt is lost. Neither side gets an error.',
    });
  });

  test('tells of a payout once, although a new leader repeats the answer', async () => {
    const bank = await loadCoursePuzzle<BreakPuzzle>('raft-log', 'stale-leader-read');
    const play = startBreak(bank.puzzle, bank.module).replay([
      'deliver request 1 alice>S2',
      'deliver AppendEntries 2 S3>S2',
      'wait',
      'deliver RequestVote 1 S2>S3',
      'deliver AppendEntries 1 S2>S3',
    ]);
    expect(play.trace.filter((entry) => entry.type === 'delivered' && entry.kind === 'answer')).toHaveLength(
      2,
    );
    expect(describeMoves(play).filter(({ outcome }) => outcome.includes('Alice gets $60'))).toHaveLength(1);
  });
});

describe('the solver', () => {
  test('goes on from the present position', () => {
    expect(findOutlook(puzzle, start.replay(['wait']))).toEqual({
      type: 'winnable',
      moves: [REQUEST, RETRY],
    });
  });

  test('finds the move that lost the last win', () => {
    const play = start.replay(['wait', 'drop charge 1 browser>payment', RETRY, 'wait']);
    expect(findOutlook(puzzle, play)).toEqual({ type: 'dead end', keptMoves: 1 });
  });

  test('never takes an unfinished search for a dead end', () => {
    expect(findOutlook(puzzle, start, 2)).toEqual({ type: 'unknown' });
    expect(solve(createBreakSearch(puzzle, start), 1000, 2)).toMatchObject({
      outcome: 'unfinished',
      searchedMoves: 2,
    });
  });
});

test('a Defend with one choice starts from the system that its rules describe', () => {
  const { puzzle, module } = actAsOneCopy;
  const { view } = startAttack(puzzle, module, getInitialDefence(puzzle), puzzle.trials[0] as Attack);
  expect(view.params).toEqual({
    ...module.protocol.params,
    ...buildConfig(puzzle.scenario, module, puzzle.variant).params,
  });
});

describe('grading', () => {
  test.each([
    [payTwice, ['wait', REQUEST, RETRY], true],
    [payTwice, [REQUEST, 'wait'], false],
    [payTwice, [REQUEST, RETRY], false],
    [actAsOneCopy, ['pause', 'leader'], true],
    [actAsOneCopy, ['pause', 'constructor'], false],
    [dilemma, ['retry', 'retry'], false],
    [dilemma, ['retry', 'give-up'], true],
  ])('judges $1 as $2', (loaded, moves, isSolved) => {
    expect(isSolvedBy(loaded, moves)).toBe(isSolved);
  });
});

describe('a faulty puzzle', () => {
  test.each([
    ['an unknown kind', changeNetwork({ holds: ['charge', 'reciept'] }), 'receipt'],
    [
      'an unknown fact',
      change({ deadEnds: [say('No', run.counts('charges', 9), run.counts('chrges', 1))] }),
      'chrges',
    ],
    ['an impossible opening', changeNetwork({ opening: [RETRY] }), 'Use one of: “wait”'],
    [
      'a goal that needs the trace',
      change({ goals: [goal('Sent', 'Not sent', run.has({ type: 'sent' }))] }),
      '“Sent” needs the trace',
    ],
    [
      'a count of a fact that is no number',
      change({ goals: [goal('Paid', 'Not paid', run.counts('calls', 1))] }),
      '"calls" is no number',
    ],
    ['changed rules', changeNetwork({ untilUs: 900_000 }), '--record'],
    ['an old trick that wins', change({ oldTrick: { moves: solution.moves, text: 'No.' } }), 'still wins'],
    ['no explanation', change({ explanations: [say('No', run.counts('charges', 9))] }), 'Add an explanation'],
    ['a missing field', change({ rules: undefined }), 'rules'],
  ])('with %s fails verification', (_, faulty, advice) => {
    expect(verifyPuzzle(faulty, module, solution)).toEqual({
      verdict: 'failed',
      detail: expect.stringContaining(advice),
    });
  });

  test('without a win gets no solution', () => {
    expect(() => computeSolution(changeNetwork({ untilUs: 100_000 }), module)).toThrow('raise untilUs');
  });

  test('names the goal that no position meets, unless the goals only conflict', () => {
    const withGoal = (added: object) => () =>
      computeSolution(change({ goals: [...puzzle.goals, added] }), module);
    expect(withGoal(say('Nine charges', run.counts('charges', 9)))).toThrow('“Nine charges” holds in none');
    expect(withGoal(say('No charge', run.counts('charges', 0)))).toThrow('Each goal can be met');
  });

  test.each([
    ['a blind win', { isTutorial: false }, 'Waiting first wins'],
    ['a false fix', { fix: { variant: { knobs: { timeout: 300 } } } }, 'The fix doesn’t stop'],
    ['a silent dead end', { deadEnds: [] }, 'Add a case to deadEnds'],
  ])('with %s fails the audit', (_, changes, advice) => {
    expect(auditBreak({ ...payTwice, puzzle: change(changes) }).problems).toEqual([
      expect.stringContaining(advice),
    ]);
  });
});
