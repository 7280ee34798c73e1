/** Exports the draft as a JSON file, as text or as a link. */

import { useState } from 'react';
import { serializeHistory } from '#/engine/run-export/serialize-history';
import {
  Button,
  ButtonRow,
  CopyButton,
  CopyIcon,
  DownloadIcon,
  describeDownload,
  downloadText,
  LinkIcon,
  Status,
} from '#/web/ui';
import { draftToHistory } from '../editor/draft';
import type { EditorStore } from '../editor/editor-store';
import { encodeDraftLink } from './draft-link';
import { toFileName } from './file-name';
import styles from './OpenPanel.module.css';

export function ExportPanel({ editor }: { editor: EditorStore }) {
  const [status, setStatus] = useState('');
  const [link, setLink] = useState<string | null>(null);
  const toJson = () => {
    const { draft } = editor.store.getState();
    return serializeHistory(draftToHistory(draft), draft.object);
  };

  function save(): void {
    const name = toFileName(editor.store.getState().draft.name);
    downloadText(name, toJson());
    setStatus(describeDownload(name));
  }

  async function share(): Promise<void> {
    setLink(null);
    const hash = encodeDraftLink(editor.store.getState().draft);
    if (hash === null) return setStatus('This history is too long for a link. Download it instead.');
    const url = `${window.location.href.split('#')[0]}${hash}`;
    try {
      await navigator.clipboard.writeText(url);
      setStatus('Link copied. It opens this history.');
    } catch {
      setLink(url);
      setStatus('This browser does not let the page copy. Here is the link, to copy by hand.');
    }
  }

  return (
    <div data-part="export">
      <ButtonRow label="Export">
        <Button icon={<DownloadIcon size={18} />} onClick={save}>
          Download as JSON
        </Button>
        <CopyButton icon={<CopyIcon size={18} />} text={toJson} successMessage="Copied: the history as JSON.">
          Copy as JSON
        </CopyButton>
        <Button icon={<LinkIcon size={18} />} onClick={() => void share()}>
          Copy a link
        </Button>
      </ButtonRow>
      <Status className={styles.status}>{status}</Status>
      {link !== null && (
        <input
          className={styles.link}
          readOnly
          value={link}
          aria-label="The link"
          onFocus={(event) => event.currentTarget.select()}
        />
      )}
    </div>
  );
}
