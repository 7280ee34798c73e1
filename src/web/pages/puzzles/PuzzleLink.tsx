import type { ListedPuzzle } from 'virtual:lesson-puzzle-index';
import type { ReactNode } from 'react';
import { countMoves } from '#/course/puzzles/count-moves';
import { capitalize, formatCount } from '#/engine/text';
import type { Mark } from '#/web/progress';
import { MARK_LABELS, MarkIcon } from '#/web/progress/MarkIcon';
import { Link } from '#/web/router';
import { VisuallyHidden } from '#/web/ui';
import styles from './PuzzleLink.module.css';
import { KIND_LABELS } from './puzzle-filter';
import { getPuzzlePath } from './puzzle-order';

interface Props {
  puzzle: ListedPuzzle;
  mark: Mark;
  /** The moves of the learner's best win, if there is one. */
  best: readonly string[] | null;
  /** The name of what the puzzle shows. It stays hidden until the win. */
  concept?: string | undefined;
}

function formatNote({ kind, par, difficulty }: ListedPuzzle, best: Props['best']): string {
  if (!best) return `${KIND_LABELS[kind]} · ${difficulty}`;
  if (par === null) return KIND_LABELS[kind];
  const count = countMoves(best);
  return `${formatCount(count, 'move')}${count > par ? `, possible in ${par}` : ''}`;
}

interface MarkedLinkProps {
  to: string;
  mark: Mark;
  note?: string;
  children: ReactNode;
}

/** A row in a list of puzzles or dares. */
export function MarkedLink({ to, mark, note, children }: MarkedLinkProps) {
  return (
    <Link to={to} className={styles.link}>
      <MarkIcon mark={mark} />
      <span>
        {mark !== 'open' && <VisuallyHidden>{`${capitalize(MARK_LABELS[mark])}: `}</VisuallyHidden>}
        {children}
      </span>{' '}
      <small>{note}</small>
    </Link>
  );
}

export function PuzzleLink({ puzzle, mark, best, concept }: Props) {
  return (
    <MarkedLink to={getPuzzlePath(puzzle)} mark={mark} note={formatNote(puzzle, best)}>
      {mark !== 'open' && concept && <b>{concept}</b>} {puzzle.title}
    </MarkedLink>
  );
}
