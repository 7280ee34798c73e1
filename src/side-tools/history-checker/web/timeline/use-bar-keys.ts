/**
 * Keyboard control of the focused bar. Arrows move focus. Enter grabs or releases the bar, and arrows move a
 * grabbed bar. Shift with an arrow resizes it.
 */

import { type KeyboardEvent, useState } from 'react';
import { getShortcutKey } from '#/web/ui';
import type { DraftOperation } from '../editor/draft';
import type { EditorStore } from '../editor/editor-store';
import { moveOperation, removeOperation, resizeOperation } from '../editor/edits';
import type { Bar, TimelineLayout } from './timeline-layout';

export interface BarKeyHandlers {
  /** The ID of the grabbed operation. */
  readonly grabbedId: number | null;
  onKeyDown(event: KeyboardEvent, op: DraftOperation): void;
  /** Releases a grabbed operation where it is. */
  onBlur(): void;
}

const HORIZONTAL_KEYS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };
const VERTICAL_KEYS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 };

/** Returns the bar that a navigation key leads to. */
function findNeighbour(layout: TimelineLayout, op: DraftOperation, key: string): Bar | undefined {
  const index = layout.bars.findIndex((bar) => bar.op.id === op.id);
  if (key === 'Home') return layout.bars[0];
  if (key === 'End') return layout.bars.at(-1);
  const dx = HORIZONTAL_KEYS[key];
  if (dx) {
    const laneBars = layout.bars.filter((bar) => bar.op.process === op.process);
    const laneIndex = laneBars.findIndex((bar) => bar.op.id === op.id);
    return laneBars[laneIndex + dx];
  }
  const dy = VERTICAL_KEYS[key];
  const currentBar = layout.bars[index];
  if (!dy || !currentBar) return undefined;
  const lanes = layout.lanes.map((lane) => lane.process);
  for (let lane = lanes.indexOf(op.process) + dy; lane >= 0 && lane < lanes.length; lane += dy) {
    const candidates = layout.bars.filter((bar) => bar.op.process === lanes[lane]);
    const distance = (bar: Bar) => Math.abs(bar.x1 - currentBar.x1);
    const [first, ...rest] = candidates;
    if (first) return rest.reduce((best, bar) => (distance(bar) < distance(best) ? bar : best), first);
  }
  return undefined;
}

export function useBarKeys(
  editor: EditorStore,
  layout: TimelineLayout,
  step: number,
  focus: (id: number) => void,
): BarKeyHandlers {
  const [grabbedId, setGrabbedId] = useState<number | null>(null);

  function release(shouldCommit: boolean): void {
    if (grabbedId === null) return;
    setGrabbedId(null);
    if (shouldCommit) editor.commitBatch();
    else editor.cancelBatch();
  }

  function moveGrabbed(op: DraftOperation, key: string): void {
    const lanes = layout.lanes.map((lane) => lane.process);
    const targetProcess = lanes[lanes.indexOf(op.process) + (VERTICAL_KEYS[key] ?? 0)] ?? op.process;
    editor.edit((draft) =>
      moveOperation(
        draft,
        op.id,
        op.start + (HORIZONTAL_KEYS[key] ?? 0) * step,
        targetProcess,
        step,
        Math.min(0, op.start),
      ),
    );
  }

  function handleKey(event: KeyboardEvent, op: DraftOperation): boolean {
    const { key, shiftKey } = event;
    if (event.ctrlKey || event.metaKey) {
      if (grabbedId !== null) return false;
      const letter = getShortcutKey(event);
      if (letter === 'z') shiftKey ? editor.redo() : editor.undo();
      else if (letter === 'y') editor.redo();
      return letter === 'z' || letter === 'y';
    }
    if (event.altKey) return false;
    if (key === 'Escape') {
      const wasGrabbed = grabbedId !== null;
      release(false);
      return wasGrabbed;
    }
    if (key === 'Enter' || key === ' ') {
      if (grabbedId !== null) release(true);
      else {
        editor.select(op.id);
        editor.beginBatch();
        setGrabbedId(op.id);
      }
      return true;
    }
    if (key === 'Delete' || key === 'Backspace') {
      const next = findNeighbour(layout, op, 'ArrowLeft') ?? findNeighbour(layout, op, 'ArrowRight');
      release(true);
      editor.edit((draft) => removeOperation(draft, op.id), next?.op.id ?? null);
      if (next) focus(next.op.id);
      return true;
    }
    const dx = HORIZONTAL_KEYS[key];
    if (shiftKey && dx) {
      editor.select(op.id);
      editor.edit((draft) => resizeOperation(draft, op.id, 'end', (op.end ?? op.start) + dx * step, step));
      return true;
    }
    if (grabbedId !== null && (dx || VERTICAL_KEYS[key])) {
      moveGrabbed(op, key);
      return true;
    }
    const next = findNeighbour(layout, op, key);
    if (next) {
      editor.select(next.op.id);
      focus(next.op.id);
    }
    return next !== undefined || key in HORIZONTAL_KEYS || key in VERTICAL_KEYS;
  }

  return {
    grabbedId,
    onKeyDown(event, op) {
      if (!handleKey(event, op)) return;
      event.preventDefault();
      event.stopPropagation();
    },
    onBlur: () => release(true),
  };
}
