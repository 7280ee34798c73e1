// biome-ignore-all lint/nursery/noInlineStyles: the targets are rendered only once the timeline is measured.
/** Lies over the lanes, and takes the presses that edit: a drag of an arrow's head, and a tap with a tool. */

import { least, range } from 'd3-array';
import { type KeyboardEvent, type PointerEvent, useEffect, useEffectEvent, useRef, useState } from 'react';
import type { Point } from '#/engine/contracts';
import { formatDuration } from '#/engine/text';
import { clamp, getDistance, type Segment } from '#/web/drawing/geometry';
import { polylinePath } from '#/web/drawing/shapes';
import {
  attachUnits,
  cx,
  type DragPointer,
  isSideways,
  Menu,
  type MenuAction,
  type MenuHandle,
  useDrag,
  useRangeDrag,
} from '#/web/ui';
import {
  type ArrowTarget,
  findArrows,
  findHead,
  getHeadLimitUs,
  listArrowTargets,
  listDelayStops,
  snapDelay,
} from './arrow-targets';
import type { DelayEditor } from './DelaySlider';
import { formatArrow } from './describe-lanes';
import { getX } from './draw-lanes';
import styles from './LaneTargets.module.css';
import type { DrawnLanes } from './Timeline';
import timelineStyles from './Timeline.module.css';
import { formatValue, getGridStep, type TimelineRange } from './timeline-range';

/** In CSS pixels. Without the Delay tool, a mouse must rest within `resting` of a head to take it. */
const REACH = { resting: 8, mouse: 12, finger: 22 };
export const REST_MS = 200;
const DRAG_THRESHOLD = 4;
/** The Lab may draw hundreds of arrows. Only those around the current one get an element. */
const MAX_HEADS = 60;

export interface LaneEditor {
  /** True if the heads have rings, and need no resting mouse. */
  readonly showsHeads: boolean;
  /** True if a goal has chosen the few heads that can be dragged. */
  readonly hasFixedHeads: boolean;
  /** Undefined if the message can't be made late. */
  editDelay(target: ArrowTarget): DelayEditor | undefined;
  /** Returns what the picked tool does to a message, if anything. */
  getArrowAction(target: ArrowTarget): MenuAction | undefined;
  /** Lists what the picked tool can do to the nodes of a lane, at a time. */
  listLaneActions(lane: number, atUs: number): readonly MenuAction[];
}

interface LaneTargetsProps extends DrawnLanes {
  editor: LaneEditor;
}

/** What a tap would do, and the lines that it would act on. */
interface Tap {
  readonly actions: readonly MenuAction[];
  readonly lines: readonly Segment[];
}

function findTap(props: LaneTargetsProps, targets: readonly ArrowTarget[], point: Point, reach: number): Tap {
  const { editor, diagram, layout, plot } = props;
  const { axis, left, right } = plot;
  const arrows = findArrows(targets.filter(editor.getArrowAction), point, reach);
  const getGap = (lane: number) => Math.abs(layout.getY(lane) - point[1]);
  const lane = least(range(diagram.lanes.length), getGap) as number;
  if (arrows.length > 0 || getGap(lane) > reach) {
    const actions = arrows.flatMap((target) => editor.getArrowAction(target) ?? []);
    return { actions, lines: arrows.map(({ segment }) => segment) };
  }
  const step = getGridStep(axis);
  const steps = (clamp((point[0] - left) / (right - left)) * (axis.to - axis.from)) / step;
  const atUs = axis.from + step * Math.round(steps);
  const actions = editor
    .listLaneActions(lane, atUs)
    .map((action) => ({ ...action, label: `${action.label} at ${formatValue(axis, atUs)}` }));
  const y = layout.getY(lane);
  const line: Segment = [
    [getX(plot, atUs), y],
    [right, y],
  ];
  return { actions, lines: actions.length > 0 ? [line] : [] };
}

/** Returns `id` once it has stayed the same for a while, at a moment when `isAllowed` says so. */
function useRested(id: string | undefined, isAllowed: () => boolean): string | undefined {
  const [restedId, setRestedId] = useState<string>();
  if (restedId !== undefined && restedId !== id) setRestedId(undefined);
  const check = useEffectEvent(() => isAllowed() && setRestedId(id));
  useEffect(() => {
    if (id === undefined || id === restedId) return;
    const timer = setInterval(check, REST_MS);
    return () => clearInterval(timer);
  }, [id, restedId]);
  return restedId;
}

const formatLateness = (delayUs: number) => (delayUs === 0 ? 'on time' : `${formatDuration(delayUs)} late`);

interface HeadInputProps {
  target: ArrowTarget;
  delay: DelayEditor;
  axis: TimelineRange;
  lanes: readonly string[];
  isCurrent: boolean;
  onFocus(): void;
}

/** The keyboard's and the screen reader's way to move a head. */
function HeadInput({ target: { arrow }, delay, axis, lanes, isCurrent, onFocus }: HeadInputProps) {
  const stops = listDelayStops(axis, arrow, delay);
  const { inputProps } = useRangeDrag({
    toValue: (index) => stops[index] as number,
    onMove: delay.preview,
    onRelease: delay.change,
    onCancel: () => delay.preview(null),
  });
  return (
    <input
      {...inputProps}
      type="range"
      className={timelineStyles.input}
      tabIndex={isCurrent ? 0 : -1}
      aria-label={`Arrival of ${formatArrow(arrow, lanes)}, sent at ${formatValue(axis, arrow.from)}`}
      aria-valuetext={`${formatValue(axis, arrow.to)}, ${formatLateness(delay.delayUs)}`}
      max={stops.length - 1}
      value={stops.indexOf(delay.delayUs)}
      onFocus={onFocus}
    />
  );
}

function moveFocus(event: KeyboardEvent): void {
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
  event.preventDefault();
  const inputs = [...event.currentTarget.querySelectorAll('input')];
  inputs[inputs.indexOf(event.target as HTMLInputElement) + (event.key === 'ArrowUp' ? -1 : 1)]?.focus();
}

interface Press {
  /** Undefined if a drag moves the playhead. */
  readonly head:
    | { readonly target: ArrowTarget; readonly delayUs: number; readonly limitUs: number }
    | undefined;
  readonly playheadAt: number;
  /** Empty once the press has become a drag. */
  actions: readonly MenuAction[];
}

export function LaneTargets(props: LaneTargetsProps) {
  const { editor, diagram, layout, plot, scale, playhead, drawnUntil, scrub } = props;
  const { axis, left, right } = plot;
  const ref = useRef<HTMLDivElement>(null);
  const anchorRef = useRef<HTMLSpanElement>(null);
  const menuRef = useRef<MenuHandle>(null);
  const press = useRef<Press | null>(null);
  const [menuItems, setMenuItems] = useState<readonly MenuAction[]>([]);
  const [hoverPoint, setHoverPoint] = useState<Point | null>(null);
  const [currentId, setCurrentId] = useState<string>();
  const [isHeld, setIsHeld] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the menu's actions belong to the run for which it was opened.
  useEffect(() => menuRef.current?.close(), [playhead]);

  const targets = listArrowTargets(diagram, layout, plot);
  const heads = targets.filter(
    (target) => target.arrow.weight !== 'repeat' && target.arrow.to <= axis.to && editor.editDelay(target),
  );
  const isDrawn = ({ arrow }: ArrowTarget) => arrow.to <= (drawnUntil?.current ?? Infinity);
  const findDrawnHead = (point: Point, reachPx: number) =>
    findHead(heads.filter(isDrawn), point, reachPx / scale);
  const findDrawnTap = (point: Point, reachPx: number) =>
    findTap(props, targets.filter(isDrawn), point, reachPx / scale);
  const toPixels = ([x, y]: Point) => ({ left: x * scale, top: y * scale });
  function toPoint({ clientX, clientY }: Pick<DragPointer, 'clientX' | 'clientY'>): Point {
    const box = (ref.current as Element).getBoundingClientRect();
    return [(clientX - box.left) / scale, (clientY - box.top) / scale];
  }

  const near = hoverPoint && findDrawnHead(hoverPoint, editor.showsHeads ? REACH.mouse : REACH.resting);
  const restedId = useRested(near?.id, () => {
    if (!near || !hoverPoint) return false;
    const playheadGap = Math.abs(getX(plot, playhead.get()) - hoverPoint[0]);
    return playheadGap > getDistance(hoverPoint, near.segment[1]) + 1;
  });
  const hovered = near && (editor.showsHeads || near.id === restedId) ? near : undefined;

  function moveHead({ dx }: DragPointer, head: NonNullable<Press['head']>, isDragging: boolean): void {
    const delay = editor.editDelay(head.target);
    if (!delay) return;
    const wantedUs = head.delayUs + (dx / scale / (right - left)) * (axis.to - axis.from);
    const delayUs = snapDelay(axis, wantedUs, delay.minUs, head.limitUs);
    setIsHeld(isDragging);
    if (!isDragging) {
      delay.change(delayUs);
      // After a page's first touch, the browser would take this for keyboard focus, which keeps the lanes open.
      ref.current
        ?.querySelector<HTMLElement>('[tabindex="0"]')
        ?.focus({ preventScroll: true, focusVisible: false });
    } else if (!isHeld || delayUs !== delay.delayUs) delay.preview(delayUs);
  }

  const startDrag = useDrag<Press>({
    isDrag: (pointer) => (pointer.isMouse ? Math.abs(pointer.dx) >= DRAG_THRESHOLD : isSideways(pointer)),
    onMove(pointer, current) {
      current.actions = [];
      setHoverPoint(null);
      if (current.head) moveHead(pointer, current.head, true);
      else scrub(pointer, true);
    },
    onRelease: (pointer, { head }) => (head ? moveHead(pointer, head, false) : scrub(pointer, false)),
    onTap: (pointer, { actions }) => actions.length === 0 && scrub(pointer, false),
    onCancel({ head, playheadAt }) {
      setIsHeld(false);
      if (head) editor.editDelay(head.target)?.preview(null);
      else playhead.seek(playheadAt, false);
    },
  });

  function handlePointerDown(event: PointerEvent): void {
    press.current = null;
    const isMouse = event.pointerType === 'mouse';
    const [point, reachPx] = [toPoint(event), isMouse ? REACH.mouse : REACH.finger];
    const rested = isMouse ? hovered : undefined;
    const target = editor.showsHeads ? findDrawnHead(point, reachPx) : rested;
    const delay = target && editor.editDelay(target);
    const { actions } = findDrawnTap(point, reachPx);
    if (!delay && actions.length === 0) return;
    event.stopPropagation();
    const head = delay && {
      target,
      delayUs: delay.delayUs,
      limitUs: getHeadLimitUs(axis, target.arrow, delay),
    };
    if (target) setCurrentId(target.id);
    press.current = { head, actions, playheadAt: playhead.get() };
    startDrag(event, press.current);
  }

  /** Acts on the click, which could otherwise hit what the tap has just put under the finger. */
  function handleClick(event: Pick<DragPointer, 'clientX' | 'clientY'>): void {
    const { actions = [] } = press.current ?? {};
    const anchor = anchorRef.current as HTMLElement;
    press.current = null;
    setHoverPoint(null);
    if (actions.length <= 1) return actions[0]?.onSelect();
    const at = toPixels(toPoint(event));
    anchor.style.translate = `${at.left}px ${at.top}px`;
    setMenuItems(actions.map((action) => ({ ...action, label: attachUnits(action.label) })));
    menuRef.current?.open(anchor);
  }

  const index = Math.max(
    0,
    heads.findIndex(({ id }) => id === currentId),
  );
  const current = heads[index];
  const firstIndex = clamp(index - MAX_HEADS / 2, 0, Math.max(0, heads.length - MAX_HEADS));
  const active = isHeld ? current : hovered;
  const tap = hoverPoint && !active ? findDrawnTap(hoverPoint, REACH.mouse) : undefined;
  const tipPoint = active?.segment[1] ?? hoverPoint;
  function getTip(): string | undefined {
    if (!active) return tap?.actions[1] ? 'Choose from a list' : tap?.actions[0]?.label;
    const { delayUs = 0 } = editor.editDelay(active) ?? {};
    return isHeld || delayUs > 0 ? formatLateness(delayUs) : 'Drag to make it late';
  }
  const tip = getTip();

  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: it isn't a form's group. */}
      <div
        ref={ref}
        role="group"
        className={cx(styles.targets, tip && styles.pointing, active && styles.grabbing)}
        style={{ height: plot.height * scale }}
        aria-label="Messages: Up and Down pick one, Left and Right delay it"
        data-part="lane-targets"
        onPointerDown={handlePointerDown}
        onPointerMove={(event) =>
          setHoverPoint(event.pointerType === 'mouse' && event.buttons === 0 ? toPoint(event) : null)
        }
        onPointerLeave={() => setHoverPoint(null)}
        onClick={handleClick}
        onKeyDown={moveFocus}
      >
        <svg className={styles.glow} aria-hidden="true">
          <path
            transform={`scale(${scale})`}
            d={(active ? [active.segment] : tap?.lines)?.map(polylinePath).join('')}
          />
        </svg>
        {heads.slice(firstIndex, firstIndex + MAX_HEADS).map((target) => (
          <span
            key={target.id}
            className={cx(
              styles.head,
              (target === active || (editor.showsHeads && !drawnUntil)) && styles.ring,
              editor.hasFixedHeads && styles.handle,
            )}
            style={toPixels(target.segment[1])}
            data-head={target.id}
          >
            <HeadInput
              target={target}
              delay={editor.editDelay(target) as DelayEditor}
              axis={axis}
              lanes={diagram.lanes}
              isCurrent={target === current}
              onFocus={() => setCurrentId(target.id)}
            />
          </span>
        ))}
        <span ref={anchorRef} className={styles.anchor} />
        {tip && tipPoint && (
          <span
            className={styles.tip}
            style={{ ...toPixels(tipPoint), translate: `${(-100 * tipPoint[0]) / right}% -100%` }}
            aria-hidden="true"
            data-part="lane-hint"
          >
            {attachUnits(tip)}
          </span>
        )}
      </div>
      <Menu ref={menuRef} label="Faults here" items={menuItems} renderTrigger={() => null} />
    </>
  );
}
