import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import type { LoadedBrief } from '#/course/puzzles/solution';
import type { Brief } from '#/course/schema/puzzle';
import { applyMove } from '#/engine/cards/apply-move';
import { listFailureMoves, listFreeMoves } from '#/engine/cards/moves';
import { createInitialState } from '#/engine/cards/state';
import { compileShops, LOSS_STEP_PERCENT, MAX_LOSS_PERCENT, serveCustomers } from './serve-customers';
import { serveQueue } from './serve-queue';
import { getEndMs, getFinalFace, getPayingFace } from './shop-timeline';

const brief = (await loadCoursePuzzle<Brief>('idempotency-keys', 'charge-once')) as LoadedBrief;
const dilemma = await loadCoursePuzzle('cap', 'answer-bob');

describe('the shop', () => {
  const { unsafe, safe } = compileShops(brief);
  const losses = range(LOSS_STEP_PERCENT, MAX_LOSS_PERCENT + 1, LOSS_STEP_PERCENT);

  it('makes only moves that the interpreter offers', () => {
    for (const program of [unsafe, safe])
      for (const { moves } of serveCustomers(program, MAX_LOSS_PERCENT)) {
        let state = createInitialState(program);
        for (const move of moves) {
          expect([...listFreeMoves(program, state), ...listFailureMoves(program, state)]).toContainEqual(
            move,
          );
          state = applyMove(program, state, move).state;
        }
      }
  });

  it('has the designs that its words describe, and the search has found no attack on the safe one', () => {
    expect(brief.puzzle.flows[0]?.start).toEqual(['look-up', 'charge', 'save', 'receipt']);
    expect(brief.solution.moves).toEqual(['begin insert charge commit receipt']);
    expect(brief.solution.holding).toContain(brief.solution.moves[0]);
  });

  it.each(losses)('overcharges without the safe key, and only by the named cause (%i percent)', (loss) => {
    const victims = serveCustomers(unsafe, loss).filter(({ charges }) => charges > 1);
    expect(victims).not.toEqual([]);
    for (const { tries } of victims)
      expect(tries.find(({ charges }) => charges === 1)?.lost).toEqual(['storage']);
  });

  it.each(losses)('charges each customer once with the safe key (%i percent)', (loss) => {
    expect(new Set(serveCustomers(safe, loss).map(({ charges }) => charges))).toEqual(new Set([1]));
  });

  it('lets a customer scream only after their statement shows a second charge', () => {
    const customers = serveCustomers(unsafe, MAX_LOSS_PERCENT);
    for (const [i, customer] of customers.entries()) {
      expect(getPayingFace(customer, i, getEndMs(customers) - 1).mood).toBe('pleased');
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
