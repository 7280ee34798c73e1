/** Ends a lesson's article with the bug beside its fix, and then the takeaways. */

import { createContext, type ReactNode, use } from 'react';
import { BUG_AND_FIX_HEADING, getHeadingId, TAKEAWAYS_HEADING } from '#/course/heading-id';
import { attachUnits, cx } from '#/web/ui';
import textStyles from '../LessonText.module.css';
import styles from './Recap.module.css';

export const TakeawaysContext = createContext<readonly string[]>([]);

export function Recap({ children }: { children: ReactNode }) {
  return (
    <div data-part="recap">
      <section className={cx('prose', textStyles.section, styles.fix)}>
        <h2 id={getHeadingId(BUG_AND_FIX_HEADING)}>{BUG_AND_FIX_HEADING}</h2>
        {children}
      </section>
      <section className={cx('prose', styles.takeaways)}>
        <h2 id={getHeadingId(TAKEAWAYS_HEADING)}>{TAKEAWAYS_HEADING}</h2>
        <ol>
          {use(TakeawaysContext).map((line) => (
            <li key={line}>{attachUnits(line)}</li>
          ))}
        </ol>
      </section>
    </div>
  );
}
