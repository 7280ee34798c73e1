/**
 * The front door, in two versions: a question for those who have not begun, the way back for those who have. Both are
 * in the page; `boot/boot.js` says which is shown before anything is painted.
 */
import { type ReactNode, useEffect } from 'react';
import { useBegun } from '#/lesson';
import { Returning } from '../home/Returning';
import styles from './Home.module.css';

export interface HomeProps {
  /** The version for a first visit. */
  first: ReactNode;
}

export function Home({ first }: HomeProps) {
  const begun = useBegun();
  useEffect(() => {
    // Unknown as long as what is kept has not been read: then what the boot script saw stands.
    if (begun === null) return;
    if (begun) document.documentElement.dataset.visitor = 'returning';
    else delete document.documentElement.dataset.visitor;
  }, [begun]);
  return (
    <>
      <div className={styles.first}>{first}</div>
      <div className={styles.returning}>
        <Returning />
      </div>
    </>
  );
}
