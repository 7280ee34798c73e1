import { memo } from 'react';
import type { Verdict } from '#/course/system/verdict';
import { attachUnits, cx, VisuallyHidden } from '#/web/ui';
import styles from './VerdictText.module.css';

/** A label of up to this many characters fits one line of a box, so it moves there as a whole. */
const MAX_UNBROKEN_LENGTH = 21;

/** A verdict on its colour, after an optional condition. Without a verdict, it shows that one is on its way. */
export const VerdictText = memo(function VerdictText(props: {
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
        {/* The hidden marks make a voice pause, where the eye sees a box. */}
        {condition ? (
          <span className={styles.condition}>{condition} </span>
        ) : (
          <VisuallyHidden>: </VisuallyHidden>
        )}
        <b className={cx((verdict?.label.length ?? 0) <= MAX_UNBROKEN_LENGTH && styles.unbroken)}>
          {verdict ? attachUnits(verdict.label) : <span aria-hidden="true">…</span>}
        </b>
      </span>
      <VisuallyHidden>{verdict ? '.' : 'not known yet.'}</VisuallyHidden>
    </span>
  );
});
