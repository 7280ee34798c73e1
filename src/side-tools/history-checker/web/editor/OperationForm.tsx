/** A form for the selected operation. Edits apply while typing, and each field's edit is one undo step. */

import { type ReactNode, useState } from 'react';
import { isOpen } from '#/engine/checkers';
import { Button, ButtonRow, NumberField, Select, Status, TextField } from '#/web/ui';
import { type Draft, type DraftOperation, getLane } from './draft';
import type { EditorStore } from './editor-store';
import {
  moveOperation,
  type OperationFields,
  removeOperation,
  resizeOperation,
  setOutcome,
  setType,
  updateFields,
} from './edits';
import { describeOperation } from './format-operation';
import styles from './OperationForm.module.css';
import { getOperationKind, hasKeys, operationKinds } from './operation-kinds';
import { formatTxn, formatValueInput, parseTxn, parseValue, type Value } from './value-syntax';

export interface OperationFormProps {
  editor: EditorStore;
  draft: Draft;
  op: DraftOperation;
  /** The time increment of the start and end fields. */
  step: number;
}

const MAX_KEY_LENGTH = 40;
const MAX_TIME = 1e15;

export function OperationForm({ editor, draft, op, step }: OperationFormProps) {
  const [error, setError] = useState<string | null>(null);
  const { object, processes } = draft;
  const operationTypes = operationKinds[object].map(({ type }) => type);
  const isLast = getLane(draft, op.process).at(-1)?.id === op.id;
  const updateOperation = (changes: { [K in keyof OperationFields]?: OperationFields[K] | undefined }) =>
    editor.edit((current) => updateFields(current, op.id, changes));
  const earliest = Math.min(0, op.start);

  function applyEdit(edit: (draft: Draft) => Draft, errorMessage: string): void {
    setError(editor.edit(edit) ? null : errorMessage);
  }

  return (
    <form
      className={styles.form}
      aria-label={`The selected operation, ${describeOperation(op, object)}`}
      data-part="operation"
      onSubmit={(event) => event.preventDefault()}
    >
      <div className={styles.fields}>
        <Select
          label="Process"
          value={op.process}
          options={processes.map((value) => ({ value, label: value }))}
          onChange={(process) =>
            applyEdit(
              (current) => moveOperation(current, op.id, op.start, process, step, earliest),
              `There is no room on ${process} for it.`,
            )
          }
        />
        <Select
          label="Operation"
          value={op.type}
          options={[...new Set([...operationTypes, op.type])].map((value) => ({ value, label: value }))}
          onChange={(type) => applyEdit((current) => setType(current, op.id, type), '')}
        />
        {hasKeys(object) && (
          <LiveTextField
            editor={editor}
            label="Key"
            text={op.key ?? ''}
            onText={(text) => {
              const key = text.trim().slice(0, MAX_KEY_LENGTH);
              updateOperation({ key: key === '' ? undefined : key });
              return null;
            }}
          />
        )}
        <ValueFields editor={editor} draft={draft} op={op} updateOperation={updateOperation} />
        <NumberField
          label="Start"
          value={op.start}
          min={earliest}
          max={MAX_TIME}
          step={step}
          onCommit={(start) =>
            applyEdit(
              (current) => resizeOperation(current, op.id, 'start', start, step, earliest),
              'It cannot begin before what its process did before, nor after its own end.',
            )
          }
        />
        {op.end !== null && (
          <NumberField
            label="End"
            value={op.end}
            min={earliest}
            max={MAX_TIME}
            step={step}
            onCommit={(end) =>
              applyEdit(
                (current) => resizeOperation(current, op.id, 'end', end, step, earliest),
                'It cannot end after what its process does next, nor before its own start.',
              )
            }
          />
        )}
        <Select
          label="Outcome"
          value={op.outcome}
          options={[
            { value: 'ok', label: 'answered' },
            { value: 'failed', label: 'failed: it did not happen' },
            { value: 'unknown', label: 'unknown: no answer was seen', disabled: !isLast },
          ]}
          onChange={(outcome) => applyEdit((current) => setOutcome(current, op.id, outcome, step), '')}
        />
      </div>
      {error && <Status className={styles.error}>{error}</Status>}
      <ButtonRow label="This operation">
        <Button onClick={() => editor.edit((current) => removeOperation(current, op.id))}>
          Delete this operation
        </Button>
      </ButtonRow>
    </form>
  );
}

interface ValueFieldsProps extends Pick<OperationFormProps, 'editor' | 'draft' | 'op'> {
  updateOperation: (changes: { [K in keyof OperationFields]?: OperationFields[K] | undefined }) => void;
}

function ValueFields({ editor, draft, op, updateOperation }: ValueFieldsProps): ReactNode {
  const { value: valueKind } = getOperationKind(draft.object, op.type);
  if (valueKind === 'none' || (valueKind === 'out' && (isOpen(op) || op.outcome === 'failed'))) return null;
  if (valueKind === 'steps') {
    return (
      <LiveTextField
        editor={editor}
        label="Reads and writes"
        hint="Such as: w x 1, r y 2"
        text={formatTxn(op.value)}
        onText={(text) => {
          const parsed = parseTxn(text);
          if ('error' in parsed) return parsed.error;
          updateOperation({ value: parsed.steps as OperationFields['value'] });
          return null;
        }}
      />
    );
  }
  if (valueKind === 'pair') {
    const [expected = null, next = null]: readonly Value[] = Array.isArray(op.value)
      ? op.value
      : [op.value ?? null];
    return (
      <>
        <LiveTextField
          editor={editor}
          label="Expected"
          text={formatValueInput(expected)}
          onText={(text) => {
            updateOperation({ value: [parseValue(text), next] });
            return null;
          }}
        />
        <LiveTextField
          editor={editor}
          label="New"
          text={formatValueInput(next)}
          onText={(text) => {
            updateOperation({ value: [expected, parseValue(text)] });
            return null;
          }}
        />
        <Select
          label="It found"
          value={op.result === false ? 'no' : 'yes'}
          options={[
            { value: 'yes', label: 'what was expected' },
            { value: 'no', label: 'another value' },
          ]}
          onChange={(found) => updateOperation({ result: found === 'yes' })}
        />
      </>
    );
  }
  return (
    <LiveTextField
      editor={editor}
      label={valueKind === 'out' ? 'What came back' : 'Value'}
      hint="Leave it blank if there is no value."
      text={formatValueInput(op.value)}
      onText={(text) => {
        updateOperation({ value: parseValue(text) });
        return null;
      }}
    />
  );
}

interface LiveTextFieldProps {
  editor: EditorStore;
  label: string;
  hint?: string;
  text: string;
  /** Applies the text. Returns an error message, or null. */
  onText: (text: string) => string | null;
}

/** A text field that applies each keystroke and groups them into one undo step. */
export function LiveTextField({ editor, label, hint, text, onText }: LiveTextFieldProps) {
  const [pendingText, setPendingText] = useState<string | null>(null);
  const [error, setError] = useState<string | null>(null);
  return (
    <TextField
      label={label}
      hint={hint}
      error={error}
      mono
      spellCheck={false}
      autoComplete="off"
      value={pendingText ?? text}
      onFocus={() => editor.beginBatch()}
      onChange={(value) => {
        setPendingText(value);
        setError(onText(value));
      }}
      onBlur={() => {
        editor.commitBatch();
        setPendingText(null);
        setError(null);
      }}
    />
  );
}
