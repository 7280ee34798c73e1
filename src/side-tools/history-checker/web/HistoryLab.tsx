/**
 * The history checker: an editor for histories, with each consistency model's verdict and its evidence. It opens
 * the saved draft, or an example.
 */

import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { getConditions, type ModelName } from '#/engine/checkers';
import { cx, Notice, useEntrySnapshot, useLeaveWarning } from '#/web/ui';
import { type Draft, draftToHistory, findOperation } from './editor/draft';
import { createDraftStore } from './editor/draft-store';
import { createEditorStore, useEditorState } from './editor/editor-store';
import { OperationForm } from './editor/OperationForm';
import { SavedDrafts } from './editor/SavedDrafts';
import { ExportPanel } from './files/ExportPanel';
import { type OpenHandle, OpenPanel } from './files/OpenPanel';
import { useFileDrop } from './files/use-file-drop';
import styles from './HistoryLab.module.css';
import { example, getExampleVerdicts } from './initial-history';
import { OperationTable } from './OperationTable';
import { Toolbar } from './Toolbar';
import { TimelineEditor } from './timeline/TimelineEditor';
import { getAnnotations } from './verdicts/annotations';
import { CheckStatus } from './verdicts/CheckStatus';
import { Examples } from './verdicts/Examples';
import { Lattice } from './verdicts/Lattice';
import { useDraftCheck } from './verdicts/use-draft-check';
import { VerdictDetails } from './verdicts/VerdictDetails';

const createDefaultEditor = () =>
  createEditorStore(
    example,
    createDraftStore(() => window.localStorage),
    () => confirm('Your drawing isn’t saved. Open another history anyway?'),
  );

/** True for a read/write object on which each key has a single writer. */
const hasSingleWriterPerKey = (draft: Draft): boolean =>
  (draft.object === 'register' || draft.object === 'kv') &&
  draft.operations.length > 0 &&
  getConditions(draftToHistory(draft)).includes('one-writer');

/** `hash` is the URL hash, which is empty in the first render. */
export function HistoryLab({ hash }: { hash: string }) {
  const [editor] = useState(createDefaultEditor);
  const [step, setStep] = useState(1);
  const [model, setModel] = useState<ModelName>('linearizable');
  const [process, setProcess] = useState<string | null>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  const draft = useEditorState(editor, (state) => state.draft);
  const selected = useEditorState(editor, (state) => state.selected);
  const warning = useEditorState(editor, (state) => state.warning);
  const check = useDraftCheck(editor, getExampleVerdicts());

  useEffect(() => {
    editor.restore();
    const flush = () => editor.flush();
    const handleStorage = ({ key }: StorageEvent) => editor.handleStorageEvent(key);
    addEventListener('pagehide', flush);
    addEventListener('storage', handleStorage);
    return () => {
      removeEventListener('pagehide', flush);
      removeEventListener('storage', handleStorage);
      flush();
    };
  }, [editor]);

  useLeaveWarning(() =>
    editor.hasUnsavedEdits() ? 'Your drawing isn’t saved. Leave this page anyway?' : null,
  );

  const restored = useEntrySnapshot(() => ({ model, preview: editor.preview() }));
  useEffect(() => {
    if (!restored) return;
    setModel(restored.model);
    if (restored.preview) editor.open(restored.preview, 'preview');
  }, [restored, editor]);

  const verdict = check.verdicts[model];
  const isStale = !check.currentModels.includes(model);
  const annotations = useMemo(() => getAnnotations(draft, verdict, process), [draft, verdict, process]);
  const hasOneWriter = useMemo(() => hasSingleWriterPerKey(draft), [draft]);
  const selectedOperation = findOperation(draft, selected);
  const onStep = useCallback((next: number) => setStep(next), []);
  const showModel = (next: ModelName) => {
    setModel(next);
    heading.current?.scrollIntoView({ block: 'start' });
    heading.current?.focus({ preventScroll: true });
  };
  const importPanel = useRef<OpenHandle>(null);
  const isDropping = useFileDrop((file) => importPanel.current?.openFile(file));
  return (
    <div className={styles.lab} data-dropping={isDropping || undefined}>
      {warning && (
        <Notice tone="warning" title="Your drawing" isAnnounced>
          {warning}
        </Notice>
      )}
      <div className={styles.workspace}>
        <section className={styles.editor} aria-labelledby="drawing-title">
          <h2 id="drawing-title" ref={heading} tabIndex={-1}>
            The history
          </h2>
          <Toolbar editor={editor} step={step} />
          <figure className={styles.figure} aria-label={`The history: ${draft.name}`}>
            <TimelineEditor editor={editor} annotations={annotations} isStale={isStale} onStep={onStep} />
            {selectedOperation ? (
              <OperationForm
                key={selectedOperation.id}
                editor={editor}
                draft={draft}
                op={selectedOperation}
                step={step}
              />
            ) : (
              <p className={styles.placeholder}>Choose a bar to edit what it did, when, and how it ended.</p>
            )}
          </figure>
        </section>
        <section className={styles.verdicts} aria-labelledby="verdicts-title">
          <h2 id="verdicts-title">Consistency models</h2>
          <CheckStatus check={check} operations={draft.operations.length} />
          {hasOneWriter && (
            <p className={styles.note}>
              Each key here has one writer, so the three definitions of causal consistency agree.
            </p>
          )}
          <Lattice
            verdicts={check.verdicts}
            currentModels={check.currentModels}
            selected={model}
            onSelect={setModel}
          />
          <VerdictDetails
            editor={editor}
            model={model}
            verdict={verdict}
            annotations={annotations}
            isStale={isStale}
            process={process}
            onProcess={setProcess}
          />
        </section>
        <section className={styles.files} aria-labelledby="files-title">
          <h2 id="files-title">Open and save</h2>
          <OpenPanel editor={editor} hash={hash} ref={importPanel} />
          <ExportPanel editor={editor} />
          <SavedDrafts editor={editor} />
        </section>
      </div>
      <section className={cx(styles.table, styles.screenOnly)} aria-labelledby="examples-title">
        <h2 id="examples-title">Show me a history that is …</h2>
        <Examples editor={editor} onShow={showModel} />
      </section>
      <section className={styles.table} aria-labelledby="table-title">
        <h2 id="table-title">The same as a table</h2>
        <OperationTable editor={editor} annotations={annotations} />
      </section>
    </div>
  );
}
