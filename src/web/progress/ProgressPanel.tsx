import { type ChangeEvent, useEffect, useRef, useState } from 'react';
import { Button, ButtonRow, ConfirmButton, describeDownload, downloadText, Status, useToast } from '#/web/ui';
import { formatImportResult, type ImportResult } from './import-result';
import { MAX_FILE_BYTES, TOO_LARGE_REASON } from './limits';
import styles from './ProgressPanel.module.css';
import { downloadProgress, PROGRESS_FILE, ProgressWarning } from './ProgressWarning';
import { getProgressStore, useHasRemovedWork, useProgressNotice } from './use-progress';

const REMOVED_WORK_FILE = 'faultline-removed-features.txt';

/** @throws If the file, or the code that decodes it, can't be read. */
async function importProgressFile(file: File): Promise<ImportResult> {
  if (file.size > MAX_FILE_BYTES) return { ok: false, reason: TOO_LARGE_REASON };
  const { decodeText } = await import('#/engine/text-input/decode-text');
  const decoded = decodeText(new Uint8Array(await file.arrayBuffer()));
  if (typeof decoded === 'string') return getProgressStore().importJson(decoded);
  const { reason, line, column } = decoded;
  return {
    ok: false,
    reason: `${reason} See line ${line}, column ${column}. Save it as UTF-8, and open it again.`,
  };
}

/** Lets the learner export, import or delete their progress. */
export function ProgressPanel() {
  const [status, setStatus] = useState('');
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
      setStatus(formatImportResult(await importProgressFile(file), file.name));
    } catch {
      setStatus(`Nothing was changed. The browser could not read ${file.name}.`);
    }
  }

  function deleteProgress(): void {
    getProgressStore().reset();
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
        <ConfirmButton
          label="Delete it all"
          question="Delete your progress?"
          cancelLabel="Keep it"
          confirmLabel="Delete my progress"
          onConfirm={deleteProgress}
        >
          This deletes all that Faultline keeps in this browser: your answers, puzzles, review schedule and
          checklist, your systems, drawings and other saved work, and your name and settings. It can’t be
          undone. If you may want it back, save your progress as a file first.
        </ConfirmButton>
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
    </section>
  );
}
