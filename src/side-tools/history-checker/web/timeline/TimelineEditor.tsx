/**
 * The editable timeline: one lane per process and one bar per operation. Only visible bars are rendered, with
 * a roving tab stop.
 */

import { useEffect, useMemo, useRef } from 'react';
import { IconButton, MinusIcon, PlusIcon, Status } from '#/web/ui';
import { findOperation } from '../editor/draft';
import type { EditorStore } from '../editor/editor-store';
import { useEditorState } from '../editor/editor-store';
import { describeOperation } from '../editor/format-operation';
import { useViewport } from '../use-viewport';
import type { Annotations } from '../verdicts/annotations';
import { OperationBars } from './OperationBars';
import { OperationButtons } from './OperationButtons';
import styles from './TimelineEditor.module.css';
import { getKeyboardStep, isVisible, layoutTimeline, MAX_NAME_LENGTH } from './timeline-layout';
import { useBarDrag } from './use-bar-drag';
import { useBarKeys } from './use-bar-keys';
import { useZoom } from './use-zoom';

export interface TimelineEditorProps {
  editor: EditorStore;
  annotations: Annotations;
  isStale: boolean;
  /** Reports the keyboard step size, so that the form's fields use the same one. */
  onStep: (step: number) => void;
}

export function TimelineEditor({ editor, annotations, isStale, onStep }: TimelineEditorProps) {
  const scroller = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLDivElement>(null);
  const draft = useEditorState(editor, (state) => state.draft);
  const selected = useEditorState(editor, (state) => state.selected);
  const openCount = useEditorState(editor, (state) => state.openCount);
  const isBatching = useEditorState(editor, (state) => state.isBatching);
  const { view, zoomIn, zoomOut, fit } = useZoom(editor, openCount, scroller);
  const layout = useMemo(() => layoutTimeline(draft, view), [draft, view]);
  const step = useMemo(() => getKeyboardStep(draft, view), [draft, view]);
  const viewport = useViewport(scroller);
  const pendingFocusId = useRef<number | null>(null);

  const bars = layout.bars.filter((bar) => isVisible(bar, viewport) || bar.op.id === selected);
  const tabStopId = bars.some((bar) => bar.op.id === selected) ? selected : (bars[0]?.op.id ?? null);
  const dragHandlers = useBarDrag(editor, layout, view, step, canvas);
  const keyHandlers = useBarKeys(editor, layout, step, (id) => {
    pendingFocusId.current = id;
  });

  useEffect(() => onStep(step), [step, onStep]);

  // Focus after rendering, because the next bar's button may not exist until it is selected.
  useEffect(() => {
    if (pendingFocusId.current === null) return;
    const button = canvas.current?.querySelector<HTMLElement>(`[data-operation="${pendingFocusId.current}"]`);
    pendingFocusId.current = null;
    button?.focus();
  });

  // Scroll the selected bar into view, unless it is being dragged.
  useEffect(() => {
    const element = scroller.current;
    const bar = layout.bars.find(({ op }) => op.id === selected);
    if (!element || !bar || isBatching) return;
    const { scrollLeft, clientWidth, scrollTop, clientHeight } = element;
    if (bar.x1 - view.labelWidth - 8 < scrollLeft || bar.x1 > scrollLeft + clientWidth - 40)
      element.scrollLeft = bar.x1 - view.labelWidth - 40;
    if (bar.y < scrollTop || bar.y > scrollTop + clientHeight - 60) element.scrollTop = bar.y - 80;
  }, [selected, isBatching, layout, view]);

  const selectedOperation = findOperation(draft, selected);
  return (
    <div>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset would show its label as a legend. */}
      <div ref={scroller} className={styles.scroller} role="group" aria-label="Operations on the timeline">
        {/* Every pointer action here also has a keyboard or form equivalent. */}
        <div
          ref={canvas}
          className={styles.canvas}
          onPointerDown={(event) => {
            if (!(event.target as Element).closest('button')) dragHandlers.onCanvasPointerDown(event);
          }}
        >
          <OperationBars
            layout={layout}
            view={view}
            viewport={viewport}
            selected={selected}
            annotations={annotations}
            isStale={isStale}
          />
          <div className={styles.buttons}>
            <OperationButtons
              bars={bars}
              object={draft.object}
              tabStopId={tabStopId}
              grabbedId={keyHandlers.grabbedId}
              annotations={annotations}
              onPointerDown={dragHandlers.onBarPointerDown}
              onKeyDown={keyHandlers.onKeyDown}
              onFocus={(id) => editor.select(id)}
              onBlur={keyHandlers.onBlur}
            />
          </div>
          <svg
            className={styles.laneLabels}
            width={view.labelWidth}
            height={layout.height}
            aria-hidden="true"
            focusable="false"
          >
            <rect width={view.labelWidth} height={layout.height} />
            <path d={`M${view.labelWidth - 0.5} 0V${layout.height}`} />
            {layout.lanes.map(({ process, y }) => (
              <text key={process} x={12} y={y + 5} translate="no">
                {process.length > MAX_NAME_LENGTH ? `${process.slice(0, MAX_NAME_LENGTH - 1)}…` : process}
              </text>
            ))}
          </svg>
        </div>
      </div>
      <Status className="visually-hidden">
        {selectedOperation && (keyHandlers.grabbedId !== null || isBatching)
          ? describeOperation(selectedOperation, draft.object)
          : ''}
      </Status>
      <div className={styles.footer}>
        <p className={styles.help}>
          Drag a bar, or one of its ends; draw a new one in a gap. By keyboard: arrows go from bar to bar,
          Enter picks one and arrows move it, Shift with an arrow moves its end, Delete removes it.
        </p>
        <div className={styles.zoomControls}>
          <IconButton label="Zoom out" icon={<MinusIcon size={18} />} onClick={zoomOut} />
          <IconButton label="Zoom in" icon={<PlusIcon size={18} />} onClick={zoomIn} />
          <button type="button" className={styles.fitButton} onClick={fit}>
            Fit
          </button>
        </div>
      </div>
    </div>
  );
}
