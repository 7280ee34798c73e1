import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { formatArrangement } from '#/course/briefs/arrangement';
import { listArrangements } from '#/course/briefs/solve-brief';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import { getBreakOutcome } from '#/course/puzzles/outcome';
import type { LoadedBrief } from '#/course/puzzles/solution';
import type { BreakPuzzle, Brief } from '#/course/schema/puzzle';
import { applyMove } from '#/engine/designs/apply-move';
import { listFailureMoves, listFreeMoves } from '#/engine/designs/moves';
import { createInitialState } from '#/engine/designs/state';
import { chooseDesigns, type ShopDesign } from './choose-designs';
import { describeShop, formatShopHeadline } from './describe-shop';
import { replayRobbery } from './replay-robbery';
import { countFate, LOSS_STEP_PERCENT, MAX_LOSS_PERCENT, MAX_TRIES, serveCustomers } from './serve-customers';
import { serveQueue } from './serve-queue';
import { getEndMs, getFinalFace, getPayingFace } from './shop-timeline';

const brief = (await loadCoursePuzzle<Brief>('idempotency-keys', 'charge-once')) as LoadedBrief;
const dilemma = await loadCoursePuzzle('cap', 'answer-bob');
const raft = await loadCoursePuzzle<BreakPuzzle>('raft', 'both-leaders-pay');

describe('the shop', () => {
  const SOUND = 'begin insert charge commit receipt';
  const { first } = chooseDesigns(brief, { moves: [], best: null });
  const getDesign = (id: string) => chooseDesigns(brief, { moves: [id], best: null }).second;
  const describeDay = (design: ShopDesign, loss: number) =>
    describeShop(design, serveCustomers(design.program, loss), serveCustomers(first.program, loss));

  it.each([
    ['a skipped level', [], null, { source: 'sample', holds: true }],
    ['unchanged cards', [first.id], null, { source: 'sample' }],
    ['cards that cannot run', ['draft:commit gone'], null, { source: 'sample' }],
    ['a broken draft', [SOUND, 'draft:charge receipt'], [SOUND], { id: 'charge receipt', holds: false }],
    ['a win before Play again', [], [first.id, SOUND], { source: 'learner', id: SOUND, holds: true }],
  ])('chooses a design after %s', (_, moves, best, expected) => {
    expect(chooseDesigns(brief, { moves, best }).second).toMatchObject(expected);
  });

  it('makes only moves that the interpreter offers', () => {
    const sample = listArrangements(brief.puzzle).filter((_, i) => i % 193 === 0);
    for (const arrangement of sample) {
      const { program } = getDesign(formatArrangement(brief.puzzle, arrangement));
      for (const { moves } of serveCustomers(program, MAX_LOSS_PERCENT).slice(0, 10)) {
        let state = createInitialState(program);
        for (const move of moves) {
          expect([...listFreeMoves(program, state), ...listFailureMoves(program, state)]).toContainEqual(
            move,
          );
          state = applyMove(program, state, move).state;
        }
      }
    }
  });

  it('harms no customer with any design that holds', () => {
    expect(brief.solution.holding).toContain(SOUND);
    for (const id of brief.solution.holding ?? []) {
      const customers = serveCustomers(getDesign(id).program, MAX_LOSS_PERCENT);
      expect(countFate(customers, 'served') + countFate(customers, 'unanswered'), id).toBe(100);
    }
  });

  it.each(range(0, MAX_LOSS_PERCENT + 1, LOSS_STEP_PERCENT))(
    'overcharges with the first design only by the named cause (%i percent)',
    (loss) => {
      const victims = serveCustomers(first.program, loss).filter(({ charges }) => charges > 1);
      expect(victims.length > 0).toBe(loss > 0);
      for (const { tries } of victims)
        expect(tries.find(({ charges }) => charges === 1)?.lost).toEqual(['storage']);
    },
  );

  it.each([
    [SOUND, 0, 'An easy day', 'Nobody overcharged'],
    [SOUND, 10, 'Your design works', 'Nobody overcharged'],
    ['begin look-up charge save commit receipt', 10, 'Your design was lucky', 'Nobody overcharged'],
    ['charge receipt', 10, 'Your design still fails', 'of 100 overcharged'],
    ['save look-up charge receipt', 0, 'Your design still fails', '100 of 100 ate for free'],
  ])('judges “%s” at %i percent: %s', (id, loss, title, headline) => {
    expect(describeDay(getDesign(id), loss).title).toBe(title);
    expect(formatShopHeadline(serveCustomers(getDesign(id).program, loss))).toContain(headline);
  });

  it('says how many customers got no answer, and how many of them paid', () => {
    const design = getDesign(SOUND);
    const unanswered = serveCustomers(design.program, MAX_LOSS_PERCENT).filter(
      ({ hasReceipt }) => !hasReceipt,
    );
    const paid = unanswered.filter(({ charges }) => charges === 1);
    expect(describeDay(design, MAX_LOSS_PERCENT).text).toContain(
      `${unanswered.length} customers gave up after ${MAX_TRIES} tries: ${paid.length} had paid`,
    );
  });

  it('lets a customer scream only after their statement shows a second charge', () => {
    const customers = serveCustomers(first.program, MAX_LOSS_PERCENT);
    for (const [i, customer] of customers.entries()) {
      expect(getPayingFace(customer, i, getEndMs(customers) - 1).mood).toBe(
        customer.hasReceipt ? 'pleased' : 'annoyed',
      );
      expect(getFinalFace(customer, customer).mood === 'upset').toBe(customer.charges > 1);
    }
  });
});

it.each([
  ['pay', 'overdrawn', 'paid'],
  ['refuse', 'rightly refused', 'wrongly refused'],
] as const)('serves the bank’s queue with the policy %s', (policy, stale, fresh) => {
  const queue = serveQueue(dilemma.solution, policy, 15);
  expect([stale, fresh].map((kind) => queue.filter((other) => other === kind).length)).toEqual([15, 85]);
});

const MIRROR: Record<string, string> = { S2: 'S3', S3: 'S2', alice: 'bob', bob: 'alice' };
const mirroredWin = raft.solution.moves.map((move) => move.replace(/\w+/g, (word) => MIRROR[word] ?? word));

it.each([
  ['no win', null, false, 'Only Alice got $60'],
  ['damaged moves', ['deliver nothing'], false, 'Only Alice got $60'],
  ['the learner’s win', mirroredWin, true, 'Only Bob got $60'],
])('stops the robbery of Raft with a kept disk, given %s', (_, best, isOwn, text) => {
  const plays = replayRobbery(raft, best);
  expect(plays.isOwn).toBe(isOwn);
  expect(getBreakOutcome(raft.puzzle, plays.robbery).status).toBe('violated');
  expect(plays.rematch.moveIds).toContain('do s1-disk-lost');
  expect(getBreakOutcome(raft.puzzle, plays.rematch).text).toBe(text);
});
