import type { ListedPuzzle } from 'virtual:lesson-puzzle-index';
import { getLessonDrawing, Thumbnail } from '#/web/pages/course/Thumbnail';
import { Link } from '#/web/router';
import { ArrowRightIcon } from '#/web/ui';
import styles from './PuzzleLink.module.css';
import { getPuzzlePath } from './puzzle-order';

/** A suggested puzzle, with its lesson's picture. */
export function PuzzleCard({ puzzle }: { puzzle: ListedPuzzle }) {
  return (
    <Link to={getPuzzlePath(puzzle)} className={styles.card} data-part="suggestion">
      <Thumbnail drawing={getLessonDrawing(puzzle.lesson)} />
      <span>
        <strong>{puzzle.title}</strong> <small>{puzzle.difficulty}</small>
      </span>
      <ArrowRightIcon size={20} />
    </Link>
  );
}
