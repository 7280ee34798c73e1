/** Prints the lesson as a handout, with or without its answer key. */

import { type ReactNode, useEffect, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { Button, Status } from '#/web/ui';
import styles from './LessonFooter.module.css';

export function PrintButtons({ slug }: { slug: string }) {
  const [key, setKey] = useState<ReactNode>(null);
  const [hasFailed, setHasFailed] = useState(false);

  // A later print from the browser's menu must not have the key.
  useEffect(() => {
    const removeKey = () => setKey(null);
    addEventListener('afterprint', removeKey);
    return () => removeEventListener('afterprint', removeKey);
  }, []);

  function printWith(answerKey: ReactNode): void {
    flushSync(() => setKey(answerKey));
    print();
  }

  return (
    <>
      <p className="print-only">From Faultline, a course on distributed systems. Licence: CC BY 4.0.</p>
      <div className={styles.print}>
        <Button variant="quiet" onClick={() => printWith(null)}>
          Print
        </Button>
        <Button
          variant="quiet"
          onClick={() =>
            void import('./AnswerKey')
              .then(({ loadAnswerKey }) => loadAnswerKey(slug))
              .then(printWith, () => setHasFailed(true))
          }
        >
          Print with the answer key
        </Button>
        {hasFailed && (
          <Status>The answer key didn’t load. Check your connection, and reload the page.</Status>
        )}
      </div>
      {/* At the very end, so that the key shares its page with nothing. */}
      {key && createPortal(key, document.querySelector('main') as HTMLElement)}
    </>
  );
}
