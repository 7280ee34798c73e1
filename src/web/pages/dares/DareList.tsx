import { getProgressId } from '#/course/cards/dares/dare';
import { PREPARED_DARES } from '#/course/cards/dares/prepared-dares';
import { getPreparedDarePath } from '#/web/cards/dare/dare-link';
import { emptyProgress, getPuzzleMark, useAllProgress } from '#/web/progress';
import styles from './DareList.module.css';
import { MarkedLink } from './MarkedLink';

/** The prepared dares, with the learner's marks. */
export function DareList() {
  const progress = useAllProgress() ?? emptyProgress;
  return (
    <>
      <p className={styles.intro}>Judge a small design. If you say that it is broken, prove it.</p>
      <ul className={styles.list}>
        {PREPARED_DARES.map((dare) => (
          <li key={dare.id}>
            <MarkedLink
              to={getPreparedDarePath(dare)}
              mark={getPuzzleMark(progress, { id: getProgressId(dare) })}
            >
              {dare.title}
            </MarkedLink>
          </li>
        ))}
      </ul>
    </>
  );
}
