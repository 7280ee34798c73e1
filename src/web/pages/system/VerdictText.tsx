import type { Verdict } from '#/course/system/verdict';
import { attachUnits, cx } from '#/web/ui';
import styles from './VerdictText.module.css';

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
        <b>{verdict ? attachUnits(verdict.label) : '…'}</b>
      </span>
    </span>
  );
}
