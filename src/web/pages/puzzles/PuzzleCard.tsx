import type { ListedPuzzle } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { getLessonDrawing, Thumbnail } from '#/web/pages/course/Thumbnail';
import { Link } from '#/web/router';
import { ArrowRightIcon } from '#/web/ui';
import styles from './PuzzleLink.module.css';
import { getPuzzlePath } from './puzzle-order';

/** A suggested puzzle, with its lesson's picture. */
export function PuzzleCard({ puzzle }: { puzzle: ListedPuzzle }) {
  const topic = lessons.find(({ slug }) => slug === puzzle.lesson)?.term;
  return (
    <Link to={getPuzzlePath(puzzle)} className={styles.card} data-part="suggestion">
      <Thumbnail drawing={getLessonDrawing(puzzle.lesson)} />
      <span>
        <strong>{puzzle.title}</strong> <small>{`${puzzle.difficulty} · ${topic}`}</small>
      </span>
      <ArrowRightIcon size={20} />
    </Link>
  );
}
