import { type ChangeEvent, useEffect, useRef, useState } from 'react';
import { Button, ButtonRow, Dialog, describeDownload, downloadText, Status, useToast } from '#/web/ui';
import { formatImportResult } from './import-result';
import { MAX_CHARACTERS } from './limits';
import styles from './ProgressPanel.module.css';
import { downloadProgress, PROGRESS_FILE, ProgressWarning } from './ProgressWarning';
import { getProgressStore, useHasRemovedWork, useProgressNotice } from './use-progress';

const REMOVED_WORK_FILE = 'faultline-removed-features.txt';

/** Lets the learner export, import or delete their progress. */
export function ProgressPanel() {
  const [status, setStatus] = useState('');
  const [isConfirming, setIsConfirming] = useState(false);
  const notice = useProgressNotice();
  const hasRemovedWork = useHasRemovedWork();
  const fileInput = useRef<HTMLInputElement>(null);
  const toast = useToast();
  // The panel is in the footer, where a message would go unnoticed.
  useEffect(() => {
    if (notice) toast({ text: notice });
  }, [notice, toast]);

  function exportFile(): void {
    downloadProgress();
    setStatus(describeDownload(PROGRESS_FILE));
  }

  async function exportRemovedWork(): Promise<void> {
    // Every page has this panel, and few readers need the decoder.
    const formatter = await import('./format-removed-work').catch(() => undefined);
    if (!formatter)
      return setStatus('The file couldn’t be made. Check your connection, and reload the page.');
    const { progress } = getProgressStore().store.getState();
    downloadText(REMOVED_WORK_FILE, formatter.formatRemovedWork(progress), 'text/plain');
    setStatus(describeDownload(REMOVED_WORK_FILE));
  }

  async function importFile(event: ChangeEvent<HTMLInputElement>): Promise<void> {
    const file = event.target.files?.[0];
    if (!file) return;
    event.target.value = '';
    try {
      // A character takes at most three bytes, so the parser still rejects a file that is cut off here.
      const text = await file.slice(0, 3 * (MAX_CHARACTERS + 2)).text();
      setStatus(formatImportResult(await getProgressStore().importJson(text), file.name));
    } catch {
      setStatus(`Nothing was changed. The browser could not read ${file.name}.`);
    }
  }

  function deleteProgress(): void {
    getProgressStore().reset();
    setIsConfirming(false);
    setStatus('Your progress was deleted from this browser.');
  }

  return (
    <section className={styles.panel} aria-label="Your progress">
      <ProgressWarning />
      <ButtonRow className={styles.row}>
        <span aria-hidden="true">Your progress:</span>
        <Button variant="quiet" onClick={exportFile}>
          Save as a file
        </Button>
        <Button variant="quiet" onClick={() => fileInput.current?.click()}>
          Open a file
        </Button>
        {hasRemovedWork && (
          <Button variant="quiet" onClick={() => void exportRemovedWork()}>
            Download work from removed features
          </Button>
        )}
        <Button variant="quiet" onClick={() => setIsConfirming(true)}>
          Delete it all
        </Button>
      </ButtonRow>
      <input
        ref={fileInput}
        type="file"
        accept="application/json,.json"
        aria-label="A file with progress"
        hidden
        onChange={(event) => void importFile(event)}
      />
      <Status className={styles.status}>{status}</Status>
      <Dialog
        open={isConfirming}
        onClose={() => setIsConfirming(false)}
        title="Delete your progress?"
        actions={
          <>
            <Button onClick={() => setIsConfirming(false)}>Keep it</Button>
            <Button variant="primary" onClick={deleteProgress}>
              Delete my progress
            </Button>
          </>
        }
      >
        <p>
          This deletes all that Faultline keeps in this browser: your answers, puzzles, review schedule and
          checklist, your systems, drawings and other saved work, and your name and settings. It can’t be
          undone. If you may want it back, save your progress as a file first.
        </p>
      </Dialog>
    </section>
  );
}
