/** What a Break says to the learner: its goals, instruction, hints and dead ends. */

import { listDeadEndCases, type Outlook } from '#/course/puzzles/break';
import { formatMove, getToken } from '#/course/puzzles/describe-play';
import { matchesFilter } from '#/course/puzzles/judge';
import type { Play } from '#/course/puzzles/play';
import type { BreakPuzzle } from '#/course/schema/puzzle';
import type { EntryOf } from '#/engine/sim';
import { attachUnits, CheckIcon, cx, VisuallyHidden } from '#/web/ui';
import styles from './Break.module.css';

const DEFAULT_DROP_REASON =
  'You dropped a message that has to arrive. Let it wait instead, and deliver it later.';

interface FeedbackProps {
  puzzle: BreakPuzzle;
  play: Play;
}

/** A single goal is the puzzle's title, and isn't repeated. */
export function Goals({ puzzle: { goals }, play }: FeedbackProps) {
  if (goals.length === 1) return null;
  const judge = play.createJudge();
  return (
    <ul className={styles.goals} aria-label="Goals">
      {goals.map(({ text, when }) => {
        const isMet = judge.meets(when);
        return (
          <li key={text} className={cx(isMet && styles.met)}>
            <span className={styles.box}>{isMet && <CheckIcon />}</span>
            {text}
            <VisuallyHidden>{isMet ? ': met' : ': not met'}</VisuallyHidden>
          </li>
        );
      })}
    </ul>
  );
}

/** The reason is about the move that lost the last win, which need not be the latest. */
export function DeadEnd({ puzzle, play, keptMoves }: FeedbackProps & { keptMoves: number }) {
  const lost = play.path[keptMoves + 1] as Play;
  if (lost.moves.at(-1)?.type === 'drop') {
    const reason = lost.createJudge().findText(listDeadEndCases(puzzle, lost)) ?? DEFAULT_DROP_REASON;
    return (
      <p>
        <strong>You can’t win now.</strong> {attachUnits(reason)}
      </p>
    );
  }
  return (
    <p>
      <strong>Move {lost.score} was a dead end.</strong>{' '}
      {attachUnits(lost.createJudge().findText(puzzle.deadEnds) ?? '')}
    </p>
  );
}

/** @param outlook Null while the solver searches. */
export function formatNextMove(play: Play, outlook: Outlook | null): string {
  if (!outlook) return 'Looking for a way from here…';
  const move = outlook.type === 'winnable' && play.listMoves().find(({ id }) => id === outlook.moves[0]);
  if (!move) return 'The search from here didn’t finish. Undo a move, or start over, and ask again.';
  return `${formatMove(play, move)}.`;
}

/** @param win A play that shows whether some messages deliver themselves. */
export function formatInstruction(start: Play, win: Play): string {
  const { waiting, canWait } = start.position;
  const isHeld = (sent: EntryOf<'sent'>) =>
    start.network.rules.holds.some((filter) => matchesFilter(filter, sent));
  const hasAutomatic = win.trace
    .slice(start.trace.length)
    .some((entry) => entry.type === 'sent' && !isHeld(entry) && getToken(win, entry));
  if (waiting.length === 0) return 'Your move.';
  return `Tap a ${hasAutomatic ? 'circled ' : ''}message to deliver it${canWait ? ', or press Wait' : ''}.`;
}
