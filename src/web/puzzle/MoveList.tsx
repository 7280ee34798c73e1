import { useState } from 'react';
import { countMoves } from '#/course/puzzles/count-moves';
import { describeMoves } from '#/course/puzzles/describe-play';
import type { Play } from '#/course/puzzles/play';
import { formatCount } from '#/engine/text';
import { Button, cx, Dialog } from '#/web/ui';
import styles from './Puzzle.module.css';

/** A button that counts a play's moves, and lists them when it is pressed. Drops are listed, but not counted. */
export function MoveList({ play }: { play: Play }) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Button
        variant="quiet"
        aria-haspopup="dialog"
        unavailable={play.moves.length === 0}
        onClick={() => setIsOpen(true)}
      >
        {formatCount(play.score, 'move')}
      </Button>
      <Dialog open={isOpen} onClose={() => setIsOpen(false)} title="Moves so far">
        <ol className={styles.moves}>
          {isOpen &&
            describeMoves(play).map(({ move, outcome }, i) => (
              <li
                // biome-ignore lint/suspicious/noArrayIndexKey: a move's place is its identity.
                key={i}
                value={countMoves(play.moveIds.slice(0, i + 1))}
                className={cx(play.moves[i]?.type === 'drop' && styles.unnumbered)}
              >
                <strong>{move}.</strong> {outcome}
              </li>
            ))}
        </ol>
      </Dialog>
    </>
  );
}
