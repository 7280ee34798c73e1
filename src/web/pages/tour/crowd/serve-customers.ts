/** Samples runs of a payment design: one for each customer, on the designs' interpreter, while messages get lost. */

import { range } from 'd3-array';
import { type Arrangement, getStartArrangement, parseArrangement } from '#/course/cards/briefs/arrangement';
import { compileBrief } from '#/course/cards/briefs/compile-brief';
import type { LoadedBrief } from '#/course/puzzles/solution';
import { applyMove } from '#/engine/cards/apply-move';
import type { ExecutionMove, Move } from '#/engine/cards/moves';
import type { Program, Step } from '#/engine/cards/program';
import { createInitialState, getStep } from '#/engine/cards/state';
import { bernoulli, draw, hashStreamName, Purpose } from '#/engine/sim/rng';
import { CUSTOMER_COUNT } from './crowd';

export const MAX_LOSS_PERCENT = 10;
export const LOSS_STEP_PERCENT = 2;

const SEED = 1;
/** The brief's item that counts the charges. */
const TOTAL = 'Nora’s total';

export interface Try {
  /** `storage` is a message between the service and its database or cache, in either direction. */
  readonly lost: readonly ('request' | 'storage' | 'receipt')[];
  readonly hasReceipt: boolean;
  /** All committed charges so far. */
  readonly charges: number;
}

/** Their phone retries until it has a receipt. */
export interface Customer extends Pick<Try, 'charges'> {
  readonly tries: readonly Try[];
  /** The interpreter's run. A request that the service never got is no move. */
  readonly moves: readonly Move[];
}

/**
 * Compiles a brief's first design, and its recorded solution.
 * @throws If one of them can't run.
 */
export function compileShops({ puzzle, solution }: LoadedBrief): Record<'unsafe' | 'safe', Program> {
  function compile(arrangement: Arrangement | null): Program {
    const program = arrangement && compileBrief(puzzle, arrangement);
    if (!program || typeof program === 'string') throw new Error(`A design of ${puzzle.id} can't run.`);
    return program;
  }
  return {
    unsafe: compile(getStartArrangement(puzzle)),
    safe: compile(parseArrangement(puzzle, solution.moves[0] ?? '')),
  };
}

/** @param isLost Decides for a message by its name, which is the same in every design. */
function chooseMove(step: Step, number: number, isLost: (message: string) => boolean): ExecutionMove['kind'] {
  if (step.kind === 'reply') return isLost('receipt') ? 'lost reply' : 'step';
  if (isLost(`query ${number}`)) return 'lost request';
  if (!isLost(`result ${number}`)) return 'step';
  // The interpreter has one move for both losses where they end alike.
  const leavesNoTrace = step.kind === 'statement' && (step.isTransactional || 'read' in step.card);
  return leavesNoTrace ? 'lost request' : 'lost reply';
}

function serveCustomer(program: Program, lossPercent: number, customer: number): Customer {
  const total = program.items.get(TOTAL);
  if (!total) throw new Error(`A payment design needs the item “${TOTAL}”.`);
  let state = createInitialState(program);
  const moves: Move[] = [];
  const tries: Try[] = [];
  const isLost = (message: string) =>
    bernoulli(
      draw(SEED, Purpose.loss, hashStreamName(`${customer} ${message}`), tries.length),
      lossPercent / 100,
    );
  const getResult = () => ({
    hasReceipt: state.users[0]?.told === 'ok',
    charges: Number(state.rows[total.firstSlot]?.value),
  });
  function makeMove(move: Move): void {
    moves.push(move);
    state = applyMove(program, state, move).state;
  }

  while (!getResult().hasReceipt) {
    const lost: Try['lost'][number][] = [];
    if (isLost('request')) lost.push('request');
    else makeMove({ kind: 'request', user: 0 });
    for (let number = 0; state.executions[0]; number++) {
      const execution = state.executions[0];
      const step = getStep(program, execution);
      const isSecondReply = step.kind === 'reply' && execution.status !== 'awaited';
      const kind = isSecondReply ? 'step' : chooseMove(step, number, isLost);
      if (kind !== 'step') lost.push(step.kind === 'reply' ? 'receipt' : 'storage');
      makeMove({ kind, execution: 0 });
    }
    tries.push({ lost, ...getResult() });
  }
  return { tries, moves, charges: getResult().charges };
}

/** Each try ends before the next starts, and nothing crashes. So a design can pass here, and still fail the search. */
export const serveCustomers = (program: Program, lossPercent: number): Customer[] =>
  range(CUSTOMER_COUNT).map((customer) => serveCustomer(program, lossPercent, customer));

export const isOvercharged = ({ charges }: Customer): boolean => charges > 1;
