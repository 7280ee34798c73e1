/**
 * Opens pasted, selected or dropped files. A parse error is shown with its position and leaves the draft
 * unchanged. If a file has several histories, the user chooses one.
 */

import { type ChangeEvent, type Ref, useEffect, useImperativeHandle, useRef, useState } from 'react';
import { formatCount } from '#/engine/text';
import { decodeText } from '#/engine/text-input/decode-text';
import { Button, ButtonRow, Notice, Select, Status, TextField, UploadIcon } from '#/web/ui';
import { getWarnings, type ParseOptions, type ParseRemark } from '../../model/parse-options';
import type { ParsedHistory } from '../../model/validate-history';
import { createDraft } from '../editor/draft';
import type { EditorStore } from '../editor/editor-store';
import { decodeDraftLink, isDraftLink } from './draft-link';
import styles from './OpenPanel.module.css';
import type { FailureWithExcerpt, ParseTextResult } from './parse-text';

/** Lists the parser's assumptions, each with a button to parse the file the other way. */
function ParseRemarks({
  remarks,
  onChoose,
}: {
  remarks: readonly ParseRemark[];
  onChoose: (parseOptions: ParseOptions) => void;
}) {
  if (remarks.length === 0) return null;
  return (
    <Notice tone="info" title="How this file was read" isAnnounced>
      {remarks.map(({ text, choice }) => (
        <div key={text}>
          <p>{text}</p>
          {choice && <Button onClick={() => onChoose(choice.options)}>{choice.label}</Button>}
        </div>
      ))}
    </Notice>
  );
}

interface ParseErrorNoticeProps {
  error: FailureWithExcerpt | string;
  /** The source's name, such as a file name. */
  sourceLabel: string;
  onChoose: (parseOptions: ParseOptions) => void;
}

/** Shows why a file could not be opened, with its position and any alternative ways to parse it. */
function ParseErrorNotice({ error, sourceLabel, onChoose }: ParseErrorNoticeProps) {
  if (typeof error === 'string') {
    return (
      <Notice tone="error" title="The checker cannot read this" isAnnounced>
        <p>{error}</p>
      </Notice>
    );
  }
  const { line, column, reason, isUnsupported, choices = [], excerpt, example } = error;
  return (
    <Notice
      tone={isUnsupported ? 'warning' : 'error'}
      title={isUnsupported ? 'The checker cannot check this' : 'The checker cannot read this'}
      isAnnounced
      actions={choices.map(({ label, options }) => (
        <Button key={label} onClick={() => onChoose(options)}>
          {label}
        </Button>
      ))}
    >
      <p>
        {isUnsupported ? '' : `${sourceLabel}, line ${line}, column ${column}: `}
        {reason} Your drawing has not changed, and the verdicts are still about it.
      </p>
      {!isUnsupported && excerpt.text.trim() !== '' && (
        <pre translate="no" className={styles.excerpt} aria-hidden="true">
          {`${excerpt.text}\n${' '.repeat(excerpt.at)}^`}
        </pre>
      )}
      {example && (
        <>
          <p>A history that the checker can read:</p>
          <pre translate="no" className={styles.example}>
            {example}
          </pre>
        </>
      )}
    </Notice>
  );
}

const MAX_FILE_BYTES = 40_000_000;

const importParser = () => import('./parse-text');
const PARSER_LOAD_ERROR =
  'The parser could not be loaded: you may be offline, or Faultline may have been updated. Nothing was changed. Copy what you pasted, reload the page, and open it again.';

/** An opened text and its parse options. */
interface Source {
  readonly text: string;
  readonly label: string;
  readonly name: string;
  readonly parseOptions: ParseOptions;
}

export interface OpenHandle {
  /** Opens a file that was dropped on the page. */
  openFile(file: File): void;
}

export interface OpenPanelProps {
  editor: EditorStore;
  /** The URL hash, which is empty in the first render. */
  hash: string;
  ref: Ref<OpenHandle>;
  /** Loads the parser. Tests replace it. */
  loadParser?: () => Promise<Pick<typeof import('./parse-text'), 'parseText'>>;
}

export function OpenPanel({ editor, hash, ref, loadParser = importParser }: OpenPanelProps) {
  const [pastedText, setPastedText] = useState('');
  const [error, setError] = useState<FailureWithExcerpt | string | null>(null);
  /** Kept so that it can be parsed again with other options. */
  const [source, setSource] = useState<Source>({ text: '', label: '', name: '', parseOptions: {} });
  const [openedHistory, setOpenedHistory] = useState<ParsedHistory | null>(null);
  const [status, setStatus] = useState('');
  const [histories, setHistories] = useState<{
    sourceLabel: string;
    items: readonly ParsedHistory[];
    selectedIndex: number;
  } | null>(null);
  const fileInput = useRef<HTMLInputElement>(null);

  function openHistory(opened: ParsedHistory | undefined, historyCount: number): void {
    if (!opened) return;
    setOpenedHistory(opened);
    const others =
      historyCount > 1
        ? [`It holds ${historyCount} histories. This verdict is only about “${opened.history.name}”.`]
        : [];
    editor.open(createDraft(opened.history, opened.object, [...others, ...getWarnings(opened.remarks)]));
    const { length } = opened.history.operations;
    setStatus(
      `${opened.history.name}: ${formatCount(length, 'operation')} on the timeline. Undo brings back what was there.`,
    );
  }

  async function open(
    text: string,
    sourceLabel: string,
    name: string,
    parseOptions: ParseOptions = {},
  ): Promise<void> {
    setStatus('Reading…');
    let parsed: ParseTextResult;
    try {
      const { parseText } = await loadParser();
      parsed = await parseText(text, name, parseOptions);
    } catch {
      setStatus('');
      return setError(PARSER_LOAD_ERROR);
    }
    setStatus('');
    setHistories(null);
    setOpenedHistory(null);
    setSource({ text, label: sourceLabel, name, parseOptions });
    if (!parsed.ok) return setError(parsed);
    setError(null);
    setHistories(
      parsed.histories.length > 1 ? { sourceLabel, items: parsed.histories, selectedIndex: 0 } : null,
    );
    openHistory(parsed.histories[0], parsed.histories.length);
  }

  async function openFile(file: File): Promise<void> {
    try {
      if (file.size > MAX_FILE_BYTES) throw new Error('it is larger than any history this page could show');
      const decoded = decodeText(new Uint8Array(await file.arrayBuffer()));
      if (typeof decoded !== 'string') {
        setHistories(null);
        return setError(`${file.name}, line ${decoded.line}, column ${decoded.column}: ${decoded.reason}`);
      }
      await open(decoded, file.name, file.name.replace(/\.[^.]*$/, '') || 'history');
    } catch (error) {
      setHistories(null);
      setError(`${file.name} could not be read: ${error instanceof Error ? error.message : String(error)}.`);
    }
  }
  // Preload the parser, because an update in another tab may remove its chunk.
  useEffect(() => void loadParser().catch(() => {}), [loadParser]);
  useEffect(() => {
    if (!isDraftLink(hash)) return;
    const parsed = decodeDraftLink(hash);
    if ('error' in parsed) return setError(parsed.error);
    editor.open(parsed.draft, 'preview');
    // Remove the link from the URL, so that a reload doesn't replace the user's edits.
    window.history.replaceState(window.history.state, '', window.location.pathname + window.location.search);
    setError(null);
    setStatus(`${parsed.draft.name}, from a link. Undo brings back what was there.`);
  }, [hash, editor]);

  useImperativeHandle(ref, () => ({ openFile: (file) => void openFile(file) }));

  const reparse = (parseOptions: ParseOptions) =>
    void open(source.text, source.label, source.name, { ...source.parseOptions, ...parseOptions });

  function handleFileChange(event: ChangeEvent<HTMLInputElement>): void {
    const file = event.target.files?.[0];
    event.target.value = '';
    if (file) void openFile(file);
  }

  return (
    <div className={styles.panel} data-part="open-panel">
      <form
        className={styles.paste}
        onSubmit={(event) => {
          event.preventDefault();
          void open(pastedText, 'What was pasted', 'pasted history');
        }}
      >
        <TextField
          label="Paste a history"
          hint="Lines such as “P1: W(x)1 R(y)0” or “A: q.enq(1) q.deq(1)”, a Jepsen history or log, or a JSON list of operations, each with its process, type, value, start and end. A file can also be dropped anywhere on this page."
          rows={4}
          mono
          spellCheck={false}
          value={pastedText}
          onChange={setPastedText}
        />
        <ButtonRow label="Open">
          <Button type="submit" unavailable={pastedText.trim() === ''}>
            Open what is pasted
          </Button>
          <Button icon={<UploadIcon size={18} />} onClick={() => fileInput.current?.click()}>
            Open a file
          </Button>
          <input
            ref={fileInput}
            type="file"
            hidden
            data-part="file-input"
            accept=".json,.jsonl,.ndjson,.edn,.log,.txt,application/json,text/plain"
            onChange={handleFileChange}
          />
        </ButtonRow>
      </form>
      {error && <ParseErrorNotice error={error} sourceLabel={source.label} onChoose={reparse} />}
      {histories && (
        <Select
          label={`Histories in ${histories.sourceLabel}`}
          value={String(histories.selectedIndex)}
          options={histories.items.map(({ history }, index) => ({
            value: String(index),
            label: `${history.name} (${history.operations.length})`,
          }))}
          onChange={(value) => {
            const index = Number(value);
            setHistories({ ...histories, selectedIndex: index });
            openHistory(histories.items[index], histories.items.length);
          }}
        />
      )}
      <Status className={styles.status}>{status}</Status>
      {openedHistory && <ParseRemarks remarks={openedHistory.remarks} onChoose={reparse} />}
    </div>
  );
}
