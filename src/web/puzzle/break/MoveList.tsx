import { countMoves } from '#/course/puzzles/count-moves';
import { describeMoves } from '#/course/puzzles/describe-play';
import type { Play } from '#/course/puzzles/play';
import { cx, Dialog } from '#/web/ui';
import styles from './Break.module.css';

/** Lists a play's moves in a dialog. Drops are listed, but not counted. */
export function MoveList({ play, isOpen, onClose }: { play: Play; isOpen: boolean; onClose: () => void }) {
  return (
    <Dialog open={isOpen} onClose={onClose} title="Moves so far">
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
  );
}
