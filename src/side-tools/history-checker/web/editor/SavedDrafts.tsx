/** Lists the other saved drafts, and any saved data that could not be read. */

import { formatCount } from '#/engine/text';
import { Button, ButtonRow, downloadText } from '#/web/ui';
import type { EditorStore } from './editor-store';
import { useEditorState } from './editor-store';
import styles from './SavedDrafts.module.css';

export function SavedDrafts({ editor }: { editor: EditorStore }) {
  const { others: otherDrafts, quarantined: quarantinedKeys } = useEditorState(
    editor,
    (state) => state.saved,
  );
  return (
    <div data-part="saved-drafts">
      {otherDrafts.length > 0 && (
        <>
          <h3 className={styles.title}>Your other drawings in this browser</h3>
          <ul className={styles.list}>
            {otherDrafts.map(({ key, name, operationCount }) => (
              <li key={key}>
                <span className={styles.name}>
                  {name}, {formatCount(operationCount, 'operation')}
                </span>
                <ButtonRow label={name}>
                  <Button onClick={() => editor.openSaved(key)}>Open</Button>
                  <Button variant="quiet" onClick={() => editor.remove(key)}>
                    Delete
                  </Button>
                </ButtonRow>
              </li>
            ))}
          </ul>
        </>
      )}
      {quarantinedKeys.map((name, i) => (
        <div key={name}>
          <p>A drawing that could not be read whole is kept as it was.</p>
          <ButtonRow label="The unreadable drawing">
            <Button
              onClick={() => downloadText(`unreadable-drawing-${i + 1}.json`, editor.readRaw(name) ?? '')}
            >
              Download it
            </Button>
            <Button variant="quiet" onClick={() => editor.remove(name)}>
              Delete it
            </Button>
          </ButtonRow>
        </div>
      ))}
    </div>
  );
}
