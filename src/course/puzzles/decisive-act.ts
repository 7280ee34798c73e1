/** Finds the one act of the network to which a win is owed, by replaying the win without each act. */

import type { Command } from '#/engine/sim';
import type { PuzzleAction } from '../schema/puzzle';
import type { Judge } from './judge';
import { createMessageMove, type Move, type WaitingMessage } from './manual-network';
import type { Play } from './play';

/** A call or a setting is no sabotage. */
const FAULT_VERBS = ['crash', 'pause', 'clock', 'cut'] as const;
export type Fault = Command & { readonly verb: (typeof FAULT_VERBS)[number] };
const isFault = (command: Command): command is Fault => FAULT_VERBS.some((verb) => verb === command.verb);

export type DecisiveAct =
  | { readonly type: 'action'; readonly action: PuzzleAction; readonly fault: Fault }
  /** A `held` message still waits, and a `delayed` one has arrived. */
  | { readonly type: 'dropped' | 'held' | 'delayed'; readonly message: WaitingMessage };

interface Candidate {
  readonly act: DecisiveAct;
  /** The position before the act. */
  readonly from: Play;
  /** The rest of the play without it. */
  readonly moves: readonly string[];
}

/** Lists the last fault first, because it usually completes what earlier ones prepared. */
const listFaults = ({ moves, moveIds, path }: Play): readonly Candidate[] =>
  moves
    .flatMap((move, i): Candidate[] => {
      if (move.type !== 'action') return [];
      const fault = move.action.commands.find(isFault);
      if (!fault) return [];
      const act = { type: 'action', action: move.action, fault } as const;
      return [{ act, from: path[i] as Play, moves: moveIds.slice(i + 1) }];
    })
    .toReversed();

function getFate(move: Move | undefined) {
  if (!move) return 'held';
  return move.type === 'drop' ? 'dropped' : 'delayed';
}

/** Lists the messages that weren't delivered at once, by how many moves they missed, most first. */
function listWithheld({ moves, moveIds, path }: Play): readonly Candidate[] {
  const candidates = path.flatMap((from, sentIndex) =>
    from.position.waiting
      .filter((message) => !from.previous?.position.waiting.includes(message))
      .map((message) => {
        const end = moves.find((move) => 'message' in move && move.message === message);
        const endIndex = end?.type === 'deliver' ? moves.indexOf(end) : moves.length;
        return {
          act: { type: getFate(end), message } as const,
          from,
          moves: [createMessageMove('deliver', message).id, ...moveIds.slice(sentIndex)],
          missedMoves: endIndex - sentIndex,
        };
      }),
  );
  return candidates
    .filter(({ missedMoves }) => missedMoves > 0)
    .sort((a, b) => b.missedMoves - a.missedMoves);
}

/** Also delivers the replies to the first move, which could otherwise take its place as the withheld message. */
function withReplies({ act, from, moves }: Candidate): Candidate {
  const delivered = from.replayPossible(moves.slice(0, 1));
  const replies = delivered.position.waiting
    .filter((message) => !from.position.waiting.includes(message))
    .map((message) => createMessageMove('deliver', message).id);
  return { act, from: delivered, moves: [...replies, ...moves.slice(1)] };
}

function findNeededAct(play: Play, isReached: (judge: Judge) => boolean): DecisiveAct | null {
  const isNeeded = ({ from, moves }: Candidate) =>
    !from
      .replayPossible(moves)
      .path.slice(from.moves.length)
      .some((step) => isReached(step.createJudge()));
  const withheld = listWithheld(play);
  const found = [...listFaults(play), ...withheld].find(isNeeded) ?? withheld.map(withReplies).find(isNeeded);
  return found?.act ?? null;
}

/**
 * Returns a fault or a withheld message without which the same moves don't win, or null if no single one matters.
 * If the spec finds harm, it is the cause of that, because another act may only serve a side goal.
 */
export function findDecisiveAct(win: Play, isWon: (judge: Judge) => boolean): DecisiveAct | null {
  const isHarmed = (judge: Judge) => judge.getResult().status === 'violated';
  return findNeededAct(win, isHarmed(win.createJudge()) ? isHarmed : isWon);
}
