/** Explains the selected model's verdict: its definition, the checker's reason and the operations involved. */

import type { ModelName } from '#/engine/checkers';
import { capitalize } from '#/engine/text';
import { Select } from '#/web/ui';
import type { Draft, DraftOperation } from '../editor/draft';
import type { EditorStore } from '../editor/editor-store';
import { useEditorState } from '../editor/editor-store';
import { formatAction, formatHistoryTime } from '../editor/format-operation';
import type { Annotations } from './annotations';
import type { ModelVerdict } from './check-machine';
import { MODEL_LABELS, VERDICT_LABELS } from './model-labels';
import styles from './VerdictDetails.module.css';

const MAX_LISTED_OPERATIONS = 40;

export interface VerdictDetailsProps {
  editor: EditorStore;
  model: ModelName;
  verdict: ModelVerdict | undefined;
  annotations: Annotations;
  /** True if the verdict belongs to an earlier edit. */
  isStale: boolean;
  /** The process whose order is shown, for models with one order per process. */
  process: string | null;
  onProcess: (process: string) => void;
}

export function VerdictDetails({
  editor,
  model,
  verdict,
  annotations,
  isStale,
  process,
  onProcess,
}: VerdictDetailsProps) {
  const draft = useEditorState(editor, (state) => state.draft);
  const { name, definition } = MODEL_LABELS[model];
  const result = verdict?.result;
  const status = result?.verdict ?? 'none';
  const byId = new Map(draft.operations.map((op) => [op.id, op]));
  const findOperations = (ids: Iterable<number>) => [...ids].flatMap((id) => byId.get(id) ?? []);
  const blamed = findOperations(annotations.blamed);
  const order = findOperations(annotations.order);
  const processes = (result?.witness ?? []).flatMap((item) => item.process ?? []);
  return (
    <div className={styles.reason} data-part="reason" aria-busy={isStale}>
      <h3>{capitalize(name)}</h3>
      <p>{definition}</p>
      <p data-verdict={status}>
        <strong>{capitalize(VERDICT_LABELS[status])}.</strong> {result?.reason}
      </p>
      {draft.warnings?.map((warning) => (
        <p key={warning} className={styles.warning} data-part="warning">
          <strong>Warning about the opened file:</strong> <span>{warning}</span>
        </p>
      ))}
      {status === 'violated' && blamed.length > 0 && (
        <>
          <h4>To blame, striped on the timeline</h4>
          <OperationList editor={editor} draft={draft} operations={blamed} />
        </>
      )}
      {status === 'ok' && order.length > 0 && (
        <>
          <h4>An order that explains it, numbered on the timeline</h4>
          {processes.length > 1 && (
            <Select
              label="As seen by"
              value={processes.find((owner) => owner === process) ?? processes[0] ?? ''}
              options={processes.map((owner) => ({ value: owner, label: owner }))}
              onChange={onProcess}
            />
          )}
          <OperationList editor={editor} draft={draft} operations={order} numbered />
        </>
      )}
    </div>
  );
}

function OperationList({
  editor,
  draft,
  operations,
  numbered = false,
}: {
  editor: EditorStore;
  draft: Draft;
  operations: readonly DraftOperation[];
  numbered?: boolean;
}) {
  const selected = useEditorState(editor, (state) => state.selected);
  const List = numbered ? 'ol' : 'ul';
  return (
    <>
      <List className={styles.operations}>
        {operations.slice(0, MAX_LISTED_OPERATIONS).map((op) => (
          <li key={op.id}>
            <button
              type="button"
              className={styles.operation}
              aria-pressed={op.id === selected}
              onClick={() => editor.select(op.id)}
            >
              {formatAction(op, draft.object)}{' '}
              <span className={styles.meta}>
                by {op.process} at {formatHistoryTime(op.start)}
              </span>
            </button>
          </li>
        ))}
      </List>
      {operations.length > MAX_LISTED_OPERATIONS && (
        <p>And {operations.length - MAX_LISTED_OPERATIONS} more.</p>
      )}
    </>
  );
}
