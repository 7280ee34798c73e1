/** The error boundary's fallback for a page: the error, a reload button and a progress download. */
import { downloadProgress } from '#/web/progress';
import { Button, type Failure, Notice } from '#/web/ui';
import { isImportError } from '../load-failure';
import styles from './Shell.module.css';

/** Reloads without the query and hash, since a shared run may have caused the error. */
const reloadWithoutRun = () => {
  history.replaceState(null, '', location.pathname);
  location.reload();
};

export function PageFailure({ error, message }: Pick<Failure, 'error' | 'message'>) {
  // The boot script's message has the advice and the button, and is announced.
  if (isImportError(error))
    return (
      <Notice tone="error" className={styles.failure} title="A file of this page didn’t load">
        <p>
          Your connection, or a filter on your network, may have stopped it. Reload the page to try again.
          Your progress is still kept in this browser.
        </p>
      </Notice>
    );
  return (
    <Notice
      tone="error"
      isAnnounced
      className={styles.failure}
      title="This page stopped working"
      actions={
        <>
          <Button variant="primary" onClick={reloadWithoutRun}>
            Reload the page
          </Button>
          <Button onClick={downloadProgress}>Download your progress</Button>
        </>
      }
    >
      <p>This is a fault in Faultline, not something you did. Your progress is still kept in this browser.</p>
      <details>
        <summary>Details for a bug report</summary>
        <p>The error says: {message}</p>
      </details>
      {import.meta.hot && (
        <p>
          Are you writing this lesson? Then <code>npm run lesson -- its-short-name</code> says what to fix.
        </p>
      )}
    </Notice>
  );
}
