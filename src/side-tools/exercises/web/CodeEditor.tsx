/** A CodeMirror editor. It is mounted in a shadow root, where the content security policy allows its styles. */

import {
  acceptCompletion,
  autocompletion,
  type CompletionSource,
  closeBrackets,
  closeBracketsKeymap,
  insertBracket,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from '@codemirror/commands';
import { localCompletionSource, typescriptLanguage } from '@codemirror/lang-javascript';
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  syntaxHighlighting,
  syntaxTree,
} from '@codemirror/language';
import { linter } from '@codemirror/lint';
import { Annotation, EditorState } from '@codemirror/state';
import { Decoration, EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { useEffect, useEffectEvent, useRef } from 'react';
import { MAX_SOURCE_LENGTH } from '#/course/max-source-length';
import { useToast } from '#/web/ui';
import type { ApiMember } from '../model/node-api';
import { markLines, marksField, markTheme } from './code-marks';
import type { CodeMarks } from './debugger/trace-queries';
import { lintCode } from './exercise-client';

export interface CodeEditorProps {
  /** A change that the user didn't type can be undone. */
  value: string;
  /** The accessible name. Like `api`, it is read once. */
  label: string;
  /** Without it, the code is read-only. */
  onChange?: (value: string) => void;
  /** Called on Ctrl+Enter or Cmd+Enter. */
  onSubmit?: () => void;
  /** Called on a click on a line's number, and on Alt+Enter. Lines start at 1. */
  onSelectLine?: (line: number) => void;
  /** Offered as completions. Other names are underlined. */
  api?: readonly ApiMember[];
  /** Starts at 1. */
  errorLine?: number | null;
  /** The debugger's position. The editor scrolls to it. */
  marks?: CodeMarks | null;
  className?: string | undefined;
}

const highlightStyle = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--plum-text)' },
  { tag: [tags.string, tags.regexp], color: 'var(--teal-text)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--amber-text)' },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName)], color: 'var(--blue-text)' },
  { tag: tags.comment, color: 'var(--ink-2)' },
]);

const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': {
    flexGrow: '1',
    overflow: 'auto',
    fontFamily: 'var(--font-mono)',
    fontVariantLigatures: 'none',
    lineHeight: '1.6',
  },
  '.cm-content': { padding: '12px 0', caretColor: 'var(--ink)' },
  '.cm-gutters': { border: 'none', background: 'transparent', color: 'var(--ink-3)', paddingLeft: '6px' },
  '.cm-lintRange.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--vermilion)',
    textDecorationSkipInk: 'none',
  },
  '.cm-tooltip-lint': { maxWidth: '18rem', fontFamily: 'var(--font-ui)' },
  '.cm-tooltip': { border: '1px solid var(--edge)', background: 'var(--surface)', color: 'var(--ink)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--font-mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    background: 'var(--blue)',
    color: 'var(--on-blue)',
  },
  '.cm-tooltip.cm-completionInfo': { width: '18rem', fontFamily: 'var(--font-ui)' },
});

/** When typing replaces a selection, Chromium tries to keep its colour with an inline style, which the CSP forbids. */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    const { state } = view;
    if (inputType !== 'insertText' || !data || state.readOnly || state.selection.main.empty) return false;
    const typing = { userEvent: 'input.type', scrollIntoView: true };
    view.dispatch(insertBracket(state, data) ?? state.update(state.replaceSelection(data), typing));
    return true;
  },
});

const MAX_HANGING_COLUMNS = 10;

const isExternal = Annotation.define<boolean>();

/** Indents the rest of a wrapped line further than its start, so that nesting stays visible on a phone. */
const hangingIndent = EditorView.decorations.compute(['doc'], ({ doc }) =>
  Decoration.set(
    Array.from({ length: doc.lines }, (_, i) => {
      const { from, text } = doc.line(i + 1);
      const columns = Math.min(text.length - text.trimStart().length, MAX_HANGING_COLUMNS) + 2;
      const style = `text-indent: -${columns}ch; padding-left: calc(${columns}ch + 6px)`;
      return Decoration.line({ attributes: { style } }).range(from);
    }),
  ),
);

const underlineProblems = (api: readonly ApiMember[]) =>
  linter(async ({ state: { doc } }) => {
    const problems = await lintCode(
      doc.toString(),
      api.map(({ path }) => path),
    );
    return problems.map(({ line, name, message }) => {
      const { from, to, text } = doc.line(Math.min(line, doc.lines));
      // Stripping the types keeps lines, but not columns.
      const word = [...text.matchAll(/[\p{ID_Continue}$]+/gu)].find(([word]) => word === name);
      const range = word
        ? { from: from + word.index, to: from + word.index + word[0].length }
        : { from: to - text.trimStart().length, to };
      return { ...range, severity: 'error', message: message.replaceAll('`', '') };
    });
  });

/** Completes one segment of a path at a time: `node`, then `disk`, then `get`. */
const completeApi =
  (api: readonly ApiMember[]): CompletionSource =>
  (context) => {
    if (/String|Comment/.test(syntaxTree(context.state).resolveInner(context.pos, -1).name)) return null;
    const typed = context.matchBefore(/[\w.]+/)?.text ?? '';
    if (typed === '' && !context.explicit) return null;
    const prefix = typed.slice(0, typed.lastIndexOf('.') + 1);
    const options = api
      .filter(({ path }) => path.startsWith(prefix))
      .map(({ path, usage, description }) => {
        const [label = '', ...rest] = path.slice(prefix.length).split('.');
        return rest.length > 0 ? { label } : { label, info: `${usage}\n${description.replaceAll('`', '')}` };
      });
    return { from: context.pos - typed.length + prefix.length, options, validFor: /^\w*$/ };
  };

export function CodeEditor({
  value,
  label,
  onChange,
  onSubmit,
  onSelectLine,
  api = [],
  errorLine = null,
  marks = null,
  className,
}: CodeEditorProps) {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const toast = useToast();
  const handleChange = useEffectEvent((text: string) => onChange?.(text));
  const handleSubmit = useEffectEvent(() => {
    onSubmit?.();
    return true;
  });
  const handleSelectLine = useEffectEvent(({ state }: EditorView, position: number) => {
    onSelectLine?.(state.doc.lineAt(position).number);
    return onSelectLine !== undefined;
  });
  const createState = useEffectEvent(() =>
    EditorState.create({
      doc: value,
      extensions: [
        [typescriptLanguage, syntaxHighlighting(highlightStyle), theme, EditorView.lineWrapping],
        lineNumbers({ domEventHandlers: { click: (editor, { from }) => handleSelectLine(editor, from) } }),
        [highlightSpecialChars(), bracketMatching(), marksField, markTheme, hangingIndent],
        [history(), indentOnInput(), closeBrackets(), typeOverSelection],
        onChange ? underlineProblems(api) : [],
        autocompletion({ override: [completeApi(api), localCompletionSource], icons: false }),
        keymap.of([
          ...['Mod-Enter', 'Ctrl-Enter'].map((key) => ({ key, run: () => handleSubmit() })),
          { key: 'Alt-Enter', run: (editor) => handleSelectLine(editor, editor.state.selection.main.head) },
          ...closeBracketsKeymap,
          ...defaultKeymap,
          ...historyKeymap,
          ...(onChange ? [{ key: 'Tab', run: acceptCompletion }, indentWithTab] : []),
        ]),
        EditorState.readOnly.of(!onChange),
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        EditorState.transactionFilter.of((transaction) => {
          if (transaction.newDoc.length <= MAX_SOURCE_LENGTH) return transaction;
          toast({ text: `That wasn’t inserted. The code can have at most ${MAX_SOURCE_LENGTH} characters.` });
          return [];
        }),
        EditorView.updateListener.of(({ docChanged, state, transactions }) => {
          if (docChanged && !transactions.some((t) => t.annotation(isExternal)))
            handleChange(state.doc.toString());
        }),
      ],
    }),
  );

  useEffect(() => {
    const element = host.current as HTMLDivElement;
    const editor = new EditorView({
      state: createState(),
      parent: element.shadowRoot ?? element.attachShadow({ mode: 'open' }),
    });
    view.current = editor;
    return () => editor.destroy();
  }, []);

  useEffect(() => {
    const editor = view.current;
    if (!editor || editor.state.doc.toString() === value) return;
    editor.dispatch({
      changes: { from: 0, to: editor.state.doc.length, insert: value },
      annotations: [isExternal.of(true), isolateHistory.of('full')],
    });
  }, [value]);

  useEffect(() => {
    if (view.current) markLines(view.current, errorLine, marks);
  }, [errorLine, marks]);

  return <div ref={host} className={className} data-selects-lines={onSelectLine && true} translate="no" />;
}
