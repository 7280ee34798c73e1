/**
 * A focusable button over each visible bar. Positions are set by script, because the CSP forbids style
 * attributes.
 */

import { type KeyboardEvent, type PointerEvent, useLayoutEffect, useRef } from 'react';
import type { ObjectName } from '#/engine/checkers';
import { cx } from '#/web/ui';
import type { DraftOperation } from '../editor/draft';
import { describeOperation } from '../editor/format-operation';
import type { Annotations } from '../verdicts/annotations';
import styles from './TimelineEditor.module.css';
import { BAR_HEIGHT, type Bar } from './timeline-layout';

const useIsomorphicLayoutEffect: typeof useLayoutEffect =
  typeof document === 'undefined' ? () => {} : useLayoutEffect;

/** The clickable width of a pending operation. */
const PENDING_WIDTH = 64;
const HIT_PADDING = 6;

export interface OperationButtonsProps {
  bars: readonly Bar[];
  object: ObjectName;
  /** The ID of the operation that is the tab stop. */
  tabStopId: number | null;
  grabbedId: number | null;
  annotations: Annotations;
  onPointerDown(event: PointerEvent<HTMLElement>, op: DraftOperation, barY: number): void;
  onKeyDown(event: KeyboardEvent, op: DraftOperation): void;
  onFocus(id: number): void;
  onBlur(): void;
}

export function OperationButtons({
  bars,
  object,
  tabStopId,
  grabbedId,
  annotations,
  ...handlers
}: OperationButtonsProps) {
  return bars.map((bar) => (
    <OperationButton
      key={bar.op.id}
      bar={bar}
      name={getAccessibleName(bar.op, object, annotations)}
      isTabStop={bar.op.id === tabStopId}
      isGrabbed={bar.op.id === grabbedId}
      {...handlers}
    />
  ));
}

function getAccessibleName(op: DraftOperation, object: ObjectName, annotations: Annotations): string {
  const rank = annotations.ranks.get(op.id)?.rank;
  const blamedSuffix = annotations.blamed.has(op.id) ? ', blamed' : '';
  return `${describeOperation(op, object)}${blamedSuffix}${rank === undefined ? '' : `, number ${rank} in the order`}`;
}

interface OperationButtonProps
  extends Pick<OperationButtonsProps, 'onPointerDown' | 'onKeyDown' | 'onFocus' | 'onBlur'> {
  bar: Bar;
  name: string;
  isTabStop: boolean;
  isGrabbed: boolean;
}

function OperationButton({
  bar,
  name,
  isTabStop,
  isGrabbed,
  onPointerDown,
  onKeyDown,
  onFocus,
  onBlur,
}: OperationButtonProps) {
  const ref = useRef<HTMLButtonElement>(null);
  const { op, x1, x2, y, isOpen } = bar;
  const width = isOpen ? Math.min(PENDING_WIDTH, x2 - x1) : x2 - x1;
  useIsomorphicLayoutEffect(() => {
    const { style, dataset } = ref.current as HTMLButtonElement;
    style.setProperty('left', `${x1}px`);
    style.setProperty('top', `${y - HIT_PADDING}px`);
    style.setProperty('width', `${width}px`);
    style.setProperty('height', `${BAR_HEIGHT + 2 * HIT_PADDING}px`);
    dataset.placed = '';
  }, [x1, y, width]);
  return (
    <button
      ref={ref}
      type="button"
      className={styles.operationButton}
      data-operation={op.id}
      aria-label={name}
      aria-pressed={isGrabbed}
      tabIndex={isTabStop ? 0 : -1}
      onPointerDown={(event) => onPointerDown(event, op, y)}
      onKeyDown={(event) => onKeyDown(event, op)}
      onFocus={() => onFocus(op.id)}
      onBlur={onBlur}
    >
      <span className={cx(styles.grip, styles.start)} data-grip="start" />
      {!isOpen && <span className={cx(styles.grip, styles.end)} data-grip="end" />}
    </button>
  );
}
