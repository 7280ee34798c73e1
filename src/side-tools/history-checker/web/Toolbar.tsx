/** Controls for the whole history: object type, initial value, adding operations and processes, undo and redo. */

import { type ObjectName, objectNames } from '#/engine/checkers';
import { Button, ButtonRow, PlusIcon, RedoIcon, Select, UndoIcon } from '#/web/ui';
import { findOperation } from './editor/draft';
import type { EditorStore } from './editor/editor-store';
import { useEditorState } from './editor/editor-store';
import {
  addProcess,
  appendOperation,
  removeProcess,
  setInitial,
  setObject,
  spaceEvenly,
} from './editor/edits';
import { LiveTextField } from './editor/OperationForm';
import { objectTitles } from './editor/operation-kinds';
import { formatValueInput, parseValue } from './editor/value-syntax';
import styles from './HistoryLab.module.css';

/** Long enough for one value per key. */
const MAX_INITIAL_LENGTH = 1_000_000;

export function Toolbar({ editor, step }: { editor: EditorStore; step: number }) {
  const draft = useEditorState(editor, (state) => state.draft);
  const selected = useEditorState(editor, (state) => state.selected);
  const canUndo = useEditorState(editor, (state) => state.past.length > 0);
  const canRedo = useEditorState(editor, (state) => state.future.length > 0);
  const selectedProcess = findOperation(draft, selected)?.process;
  // Prefer the selected operation's process, and otherwise the first one with space.
  const process = [...(selectedProcess === undefined ? [] : [selectedProcess]), ...draft.processes].find(
    (item) => appendOperation(draft, item, step),
  );
  const emptyProcess = draft.processes
    .filter((item) => !draft.operations.some((op) => op.process === item))
    .at(-1);

  const hasKeyedOperations = draft.operations.some(({ key }) => key !== undefined);

  function addOperation(): void {
    const added = process === undefined ? null : appendOperation(draft, process, step);
    if (added) editor.edit(() => added.draft, added.id);
  }

  return (
    <div className={styles.toolbar}>
      <div className={styles.objectFields}>
        <Select
          label="Object"
          value={draft.object}
          options={objectNames.map((value: ObjectName) => ({ value, label: objectTitles[value] }))}
          onChange={(object) => editor.edit((current) => setObject(current, object))}
        />
        <LiveTextField
          editor={editor}
          label="Initial value"
          hint={
            hasKeyedOperations
              ? 'One for all keys, or one per key: {"x": 9, "y": 4}.'
              : 'Leave it blank if there is no value.'
          }
          text={formatValueInput(draft.initial)}
          onText={(text) => {
            editor.edit((current) => setInitial(current, parseValue(text, MAX_INITIAL_LENGTH)));
            return null;
          }}
        />
      </div>
      <ButtonRow label="Change the drawing">
        <Button icon={<PlusIcon size={18} />} unavailable={process === undefined} onClick={addOperation}>
          Add operation
        </Button>
        <Button onClick={() => editor.edit((current) => addProcess(current)?.draft ?? current)}>
          Add process
        </Button>
        {emptyProcess !== undefined && (
          <Button onClick={() => editor.edit((current) => removeProcess(current, emptyProcess))}>
            Remove {emptyProcess}
          </Button>
        )}
        <Button icon={<UndoIcon size={18} />} unavailable={!canUndo} onClick={editor.undo}>
          Undo
        </Button>
        <Button icon={<RedoIcon size={18} />} unavailable={!canRedo} onClick={editor.redo}>
          Redo
        </Button>
        <Button variant="quiet" onClick={() => editor.edit(spaceEvenly)}>
          Space evenly
        </Button>
        <Button
          variant="quiet"
          onClick={() =>
            editor.open({
              name: 'my history',
              object: draft.object,
              initial: draft.initial,
              processes: ['C1', 'C2', 'C3'],
              operations: [],
            })
          }
        >
          New history
        </Button>
      </ButtonRow>
    </div>
  );
}
