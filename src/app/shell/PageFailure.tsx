/** Stands in for a page that failed while it was drawn: what happened, the way on, and a copy of what the reader has done. */
import { downloadProgress } from '#/lesson';
import { Button, type Failure, Notice } from '#/ui';
import styles from './Shell.module.css';

/** The same page without what the address carries after its path: a run in a link may be what it failed on. */
const openFresh = () => {
  history.replaceState(null, '', location.pathname);
  location.reload();
};

export function PageFailure({ message }: Pick<Failure, 'message'>) {
  return (
    <Notice
      tone="error"
      live="assertive"
      className={styles.failure}
      title="This page stopped working"
      actions={
        <>
          <Button variant="primary" onClick={openFresh}>
            Open the page fresh
          </Button>
          <Button onClick={downloadProgress}>Download your progress</Button>
        </>
      }
    >
      <p>This is a fault in the lab, not something you did. Your progress is still kept in this browser.</p>
      <p>The error says: {message}</p>
      {import.meta.hot && (
        <p>
          Are you writing this lesson? Then <code>npm run lesson -- its-short-name</code> says what to fix.
        </p>
      )}
    </Notice>
  );
}
