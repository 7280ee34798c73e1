import type { Verdict } from '#/course/system/verdict';
import { attachUnits, cx } from '#/web/ui';
import styles from './VerdictText.module.css';

/** A label of up to this many characters fits one line of a box, so it moves there as a whole. */
const MAX_UNBROKEN_LENGTH = 21;

/** A verdict on its colour, after an optional condition. Without a verdict, it shows that one is on its way. */
export function VerdictText(props: {
  verdict: Verdict | undefined;
  condition?: string;
  className?: string | undefined;
}) {
  const { verdict, condition, className } = props;
  return (
    <span
      className={cx(styles.verdict, verdict && styles[verdict.tone], className)}
      data-verdict={verdict?.tone ?? 'pending'}
    >
      <span>
        {condition && <span className={styles.condition}>{condition} </span>}
        <b className={cx((verdict?.label.length ?? 0) <= MAX_UNBROKEN_LENGTH && styles.unbroken)}>
          {verdict ? attachUnits(verdict.label) : '…'}
        </b>
      </span>
    </span>
  );
}
