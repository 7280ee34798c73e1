import { formatScore, type Score } from '#/web/progress/score';
import styles from './ScoreBar.module.css';

const KINDS = ['right', 'hinted', 'wrong', 'untried'] as const;

/** A score in words, under a bar with a segment for each question. */
export function ScoreBar({ score }: { score: Score }) {
  return (
    <div className={styles.score} data-part="score">
      <div className={styles.bar} aria-hidden="true">
        {KINDS.flatMap((kind) =>
          // biome-ignore lint/suspicious/noArrayIndexKey: the segments of a kind are all alike.
          Array.from({ length: score[kind] }, (_, i) => <span key={kind + i} data-result={kind} />),
        )}
      </div>
      <p>{formatScore(score)}</p>
    </div>
  );
}
