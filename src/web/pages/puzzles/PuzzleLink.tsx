import type { ListedPuzzle } from 'virtual:lesson-puzzle-index';
import { countMoves } from '#/course/puzzles/count-moves';
import { formatCount } from '#/engine/text';
import { Link } from '#/web/router';
import { CheckIcon, VisuallyHidden } from '#/web/ui';
import styles from './PuzzleLink.module.css';
import { getPuzzlePath } from './puzzle-order';

interface Props {
  puzzle: ListedPuzzle;
  /** The moves of the learner's best win, if there is one. */
  best: readonly string[] | null;
  /** The name of what the puzzle shows. It stays hidden until the win. */
  concept?: string | undefined;
}

function formatNote({ par }: ListedPuzzle, best: Props['best']): string {
  if (par === null) return 'Defend';
  if (!best) return 'Break';
  const count = countMoves(best);
  return `${formatCount(count, 'move')}${count > par ? `, possible in ${par}` : ''}`;
}

/** A row in a list of puzzles. */
export function PuzzleLink({ puzzle, best, concept }: Props) {
  return (
    <Link to={getPuzzlePath(puzzle)} className={styles.link} data-solved={best ? true : undefined}>
      <span className={styles.mark}>{best && <CheckIcon size={15} />}</span>
      <span>
        {best && <VisuallyHidden>Solved: </VisuallyHidden>}
        {best && concept && <b>{concept}</b>} {puzzle.title}
      </span>{' '}
      <small>{formatNote(puzzle, best)}</small>
    </Link>
  );
}
