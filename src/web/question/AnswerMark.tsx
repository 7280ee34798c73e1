import { CheckIcon, CloseIcon } from '#/web/ui';
import styles from './AnswerMark.module.css';

/** A tick, a cross, or for null an empty ring. It is decorative, so say it in words too. */
export const AnswerMark = ({ isCorrect }: { isCorrect: boolean | null }) => (
  <span className={styles.mark} data-correct={isCorrect}>
    {isCorrect !== null && (isCorrect ? <CheckIcon /> : <CloseIcon />)}
  </span>
);
