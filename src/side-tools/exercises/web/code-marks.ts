/** Marks lines in the editor: an error, and the debugger's position. */

import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import type { CodeMarks } from './debugger/trace-queries';

const tint = (colour: string, percent: number) =>
  `color-mix(in srgb, var(--${colour}) ${percent}%, transparent)`;
const LABEL_FONT = '650 0.8125rem / 1.6 var(--font-ui)';

export const markTheme = EditorView.theme({
  '.cm-error-line': { background: tint('vermilion', 12), boxShadow: 'inset 3px 0 var(--vermilion)' },
  '.cm-caller-line': { background: tint('plum', 6) },
  '.cm-current-line': { background: tint('plum', 14), boxShadow: 'inset 3px 0 var(--plum)' },
  '.cm-line[data-label]': { display: 'flow-root' },
  '.cm-line[data-label]::after': {
    content: 'attr(data-label)',
    float: 'right',
    padding: '0 8px',
    color: 'var(--plum-text)',
    font: LABEL_FONT,
    textIndent: '0',
  },
  '.cm-crash': { display: 'flex', alignItems: 'center', padding: '2px 8px 2px 6px' },
  '.cm-crash::before': { content: '""', flex: '1', borderTop: '1.5px dashed var(--vermilion)' },
  '.cm-crash span': {
    padding: '0 10px',
    borderRadius: '11px',
    background: 'var(--vermilion)',
    color: 'var(--on-vermilion)',
    font: LABEL_FONT,
  },
});

class CrashWidget extends WidgetType {
  constructor(private readonly label: string) {
    super();
  }

  override eq({ label }: CrashWidget): boolean {
    return label === this.label;
  }

  toDOM(): HTMLElement {
    const row = document.createElement('div');
    row.className = 'cm-crash';
    row.appendChild(document.createElement('span')).textContent = this.label;
    return row;
  }
}

const setDecorations = StateEffect.define<DecorationSet>();

export const marksField = StateField.define({
  create: () => Decoration.none,
  update: (decorations, { effects, changes }) =>
    effects.find((effect) => effect.is(setDecorations))?.value ?? decorations.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

/** Replaces the marks, and scrolls to the most important one. Lines start at 1. */
export function markLines(editor: EditorView, errorLine: number | null, marks: CodeMarks | null): void {
  const { doc } = editor.state;
  const getLine = (line: number) => doc.line(Math.min(Math.max(1, line), doc.lines));
  const mark = (line: number, name: string, label?: string) =>
    Decoration.line({
      class: `cm-${name}-line`,
      ...(label && { attributes: { 'data-label': label } }),
    }).range(getLine(line).from);
  const { current, callers = [], crash } = marks ?? {};
  const decorations = [...new Set(callers)]
    .filter((line) => line !== current?.line)
    .map((line) => mark(line, 'caller', 'called from here'));
  if (errorLine) decorations.push(mark(errorLine, 'error'));
  if (current) decorations.push(mark(current.line, 'current', current.label));
  if (crash) {
    const isAfter = crash.side === 'after';
    const widget = Decoration.widget({
      widget: new CrashWidget(crash.label),
      block: true,
      side: isAfter ? 1 : -1,
    });
    decorations.push(widget.range(getLine(crash.line)[isAfter ? 'to' : 'from']));
  }
  editor.dispatch({ effects: setDecorations.of(Decoration.set(decorations, true)) });

  // `EditorView.scrollIntoView` would also scroll the page.
  const target = marks?.inView ?? errorLine;
  if (!target) return;
  const { top, bottom } = editor.lineBlockAt(getLine(target).from);
  const { scrollDOM } = editor;
  if (top < scrollDOM.scrollTop || bottom + 60 > scrollDOM.scrollTop + scrollDOM.clientHeight)
    scrollDOM.scrollTop = top - scrollDOM.clientHeight / 2;
}
