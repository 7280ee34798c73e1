import type { ReactNode } from 'react';
import { getHeadingId } from '#/course/heading-id';
import { attachUnits, cx } from '#/web/ui';
import styles from './SetUp.module.css';

/** Starts a puzzle's section. Its title states a problem, and is small, because the large headings state ideas. */
export function SetUp({ title, children }: { title: string; children: ReactNode }) {
  return (
    <>
      <h2 id={getHeadingId(title)} className={cx('content', styles.title)}>
        <span>Your turn:</span> {attachUnits(title)}
      </h2>
      {children}
    </>
  );
}
