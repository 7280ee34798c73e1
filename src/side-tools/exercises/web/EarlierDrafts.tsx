/** A dialog that lists an exercise's other drafts, to open or delete them. */

import { useRef, useState } from 'react';
import { type Draft, type ExerciseProgress, findLastPassingDraft, getProgressStore } from '#/web/progress';
import { Button, ButtonRow, Dialog } from '#/web/ui';
import styles from './Exercise.module.css';

interface Props {
  slug: string;
  progress: ExerciseProgress;
  /** The code in the editor. */
  source: string;
  onOpen: (source: string) => void;
}

function formatDraft({ source, updatedAtMs, hasPassed }: Draft): string {
  const date = new Date(updatedAtMs).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });
  const lineCount = source.trimEnd().split('\n').length;
  return `${date} · ${lineCount} ${lineCount === 1 ? 'line' : 'lines'}${hasPassed ? ' · passed' : ''}`;
}

/** Returns the first lines of a draft that the editor's code doesn't have, since drafts tend to start alike. */
function getPreview(draft: Draft, source: string): string {
  const openLines = new Set(source.split('\n'));
  const lines = draft.source.split('\n').filter((line) => line.trim() !== '');
  const start = lines.findIndex((line) => !openLines.has(line));
  return lines.slice(Math.max(0, start)).slice(0, 3).join('\n');
}

export function EarlierDrafts({ slug, progress, source, onOpen }: Props) {
  const [isOpen, setIsOpen] = useState(false);
  const [confirmingId, setConfirmingId] = useState<string | null>(null);
  const list = useRef<HTMLUListElement>(null);
  const drafts = progress.drafts.filter((draft) => draft.source !== source).reverse();
  const lastPassing = findLastPassingDraft(progress);
  if (drafts.length === 0 && !isOpen) return null;

  function close(): void {
    setIsOpen(false);
    setConfirmingId(null);
  }

  function handleDelete(id: string): void {
    if (id !== confirmingId) return setConfirmingId(id);
    // The focused button is about to be removed.
    list.current?.focus({ preventScroll: true });
    getProgressStore().deleteDraft(slug, id);
  }

  return (
    <>
      <Button variant="quiet" onClick={() => setIsOpen(true)}>
        Earlier drafts
      </Button>
      <Dialog open={isOpen} onClose={close} title="Earlier drafts">
        <ul ref={list} tabIndex={-1} className={styles.drafts}>
          {drafts.length === 0 && <li>There are no other drafts.</li>}
          {isOpen &&
            drafts.map((draft) => (
              <li key={draft.id}>
                <p>{formatDraft(draft)}</p>
                <pre translate="no">{getPreview(draft, source)}</pre>
                <ButtonRow>
                  <Button
                    onClick={() => {
                      onOpen(draft.source);
                      close();
                    }}
                  >
                    Open
                  </Button>
                  {draft === lastPassing ? (
                    <span className={styles.note}>Your last passing draft is always kept.</span>
                  ) : (
                    <Button variant="quiet" onClick={() => handleDelete(draft.id)}>
                      {draft.id === confirmingId ? 'Delete permanently' : 'Delete'}
                    </Button>
                  )}
                </ButtonRow>
              </li>
            ))}
        </ul>
      </Dialog>
    </>
  );
}
