/** Draws a system. Each box says what happens if its part fails, and each arrow has its call's order and timeout. */

import { memo, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { describeLoad } from '#/course/system/describe-checks';
import { DEFAULT_SLOWDOWN } from '#/course/system/fault';
import { computeLoads, isOverloaded, type PartLoad } from '#/course/system/loads';
import { describeCall } from '#/course/system/markdown';
import {
  type Call,
  getCall,
  getPart,
  isCalled,
  listCallsFrom,
  type Part,
  type System,
  USERS,
} from '#/course/system/system';
import type { FaultRow } from '#/course/system/table';
import { formatDuration, formatNumber, formatOrdinal } from '#/engine/text';
import { ms } from '#/engine/units';
import { CutIcon, cx } from '#/web/ui';
import { useElementSize } from '#/web/ui/use-element-size';
import type { PlayedFault } from '#/web/workers/system-jobs';
import type { Selection } from '../selection';
import type { Playhead } from '../use-playhead';
import { findRow, findTableRow } from '../use-table';
import { VerdictText } from '../VerdictText';
import styles from './Diagram.module.css';
import { Dots } from './Dots';
import { type Arrow, type Box, layoutDiagram, type Point } from './layout-diagram';
import { PartMeter } from './PartMeter';

interface DiagramProps {
  system: System;
  /** Null hides the verdicts. */
  rows: readonly FaultRow[] | null;
  selection: Selection | null;
  played: PlayedFault | null;
  playhead: Playhead;
  isPrinting: boolean;
  onSelect: (selection: Selection) => void;
}

/** The room on a sheet of A4 or Letter, which can't be measured before it is printed. */
const PAPER = { width: 680, height: 800 };
/** Paper shows smaller text than a screen does, so its diagram is laid out for this width and then shrunk. */
const PAPER_LAYOUT_WIDTH = 900;

/** Returns a ref that sets styles, which the Content Security Policy forbids as an attribute. */
const setStyle = (style: Partial<CSSStyleDeclaration>) => (element: HTMLElement | null) => {
  if (element) Object.assign(element.style, style);
};
const placeAt = ({ x, y }: Point) => ({ left: `${x}px`, top: `${y}px` });
const placeBox = (box: Box) =>
  setStyle({ ...placeAt(box), width: `${box.width}px`, height: `${box.height}px` });

/** This many characters fit one line of a box. */
const LINE_LENGTH = 18;

/** Of the two ways to be down, shows the worse, and names it if the other ends differently. */
const PartVerdicts = memo(function PartVerdicts({
  system,
  part,
  rows,
}: {
  system: System;
  part: Part;
  rows: readonly FaultRow[];
}) {
  if (!isCalled(system, part.id))
    return <span className={styles.uncalled}>Not called, so it has no verdict</span>;
  const hangs = findRow(rows, { type: 'hangs', part: part.id })?.verdict;
  const refuses = findRow(rows, { type: 'refuses', part: part.id })?.verdict;
  const slow = findTableRow(rows, { type: 'slow', part: part.id, factor: DEFAULT_SLOWDOWN });
  const differ = hangs && refuses && hangs.label !== refuses.label;
  const isRefusalWorse = differ && refuses.severity > hangs.severity;
  const way = isRefusalWorse ? 'If it refuses:' : 'If it hangs:';
  const condition = differ ? way : 'If down:';
  const down = isRefusalWorse ? refuses : refuses && hangs;
  const isOneLine = `${condition} ${down?.label ?? ''}`.length <= LINE_LENGTH;
  return (
    <>
      <VerdictText className={styles.verdict} condition={condition} verdict={down} />{' '}
      <VerdictText
        className={cx(styles.verdict, isOneLine && styles.tall)}
        condition={
          slow?.fault?.type === 'slow' ? `If ${formatNumber(slow.fault.factor)}× slower:` : 'If slower:'
        }
        verdict={slow?.verdict}
      />
    </>
  );
});

/** A part's load against its capacity: with no fault, or with the one that is played. */
const LoadLine = memo(function LoadLine({ part, loads }: { part: Part; loads: readonly PartLoad[] }) {
  const load = loads.find((entry) => entry.part === part.id) as PartLoad;
  return (
    <span className={cx(styles.load, isOverloaded(load) && styles.overloaded)}>
      {!load.isDown && describeLoad(load, 'per s')}
    </span>
  );
});

const CallLabel = memo(function CallLabel({
  call,
  played,
  playhead,
}: Pick<DiagramProps, 'played' | 'playhead'> & { call: Call }) {
  const [fromS, toS] = played?.replay?.faultSpan ?? [0, 0];
  const fault = played?.row.fault;
  const isCut = useStore(
    playhead,
    ({ timeS }) => fault?.type === 'cut' && fault.call === call.id && timeS >= fromS && timeS < toS,
  );
  if (isCut) return <CutIcon size={18} />;
  return (
    <>
      {formatDuration(call.timeoutMs * ms)}
      {call.retries > 0 && <span className={styles.retries}>×{call.retries + 1}</span>}
    </>
  );
});

/** Returns a call's number, if its caller makes several in turn. */
function getOrder(system: System, call: Call): number | null {
  const siblings = listCallsFrom(system, call.from);
  return siblings.length < 2 || getPart(system, call.from).type === 'queue'
    ? null
    : siblings.indexOf(call) + 1;
}

function nameCall(system: System, call: Call): string {
  const order = getOrder(system, call);
  return describeCall(system, call) + (order === null ? '' : `, made ${formatOrdinal(order)}`);
}

interface ArrowProps {
  system: System;
  arrow: Arrow;
  isVertical: boolean;
}

function OrderBadge({ system, arrow, isVertical }: ArrowProps) {
  const { call, points } = arrow;
  const order = call && getOrder(system, call);
  if (order === null) return null;
  const { x, y } = points[0] as Point;
  return (
    <g transform={isVertical ? `translate(${x} ${y + 7})` : `translate(${x + 7} ${y})`}>
      <circle r="8" className={styles.orderDisc} />
      <text y="4" className={styles.order}>
        {order}
      </text>
    </g>
  );
}

const ArrowLine = memo(function ArrowLine(props: ArrowProps & { isSelected: boolean }) {
  const {
    arrow: { call, points },
    isVertical,
    isSelected,
  } = props;
  const { x, y } = points.at(-1) as Point;
  return (
    <g className={cx(isSelected && styles.selectedArrow)}>
      <path
        className={cx(styles.line, call?.isOptional && styles.optional)}
        d={`M${points.map((point) => `${point.x.toFixed(1)} ${point.y.toFixed(1)}`).join('L')}`}
      />
      <path className={styles.head} d={`M${x} ${y}${isVertical ? 'l-5 -8h10z' : 'l-8 -5v10z'}`} />
      <OrderBadge {...props} />
    </g>
  );
});

/** Lays a system out again only when its shape changes, because that takes longer than all the rest of an edit. */
function useLayout(system: System, availableWidth: number) {
  const shape = JSON.stringify([
    system.parts.map(({ id }) => id),
    system.calls.map(({ id, from, to, retries }) => [id, from, to, retries > 0]),
    system.kinds.map(({ entry }) => entry),
  ]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the shape stands for all that the layout reads.
  const layout = useMemo(() => layoutDiagram(system, availableWidth), [shape, availableWidth]);
  return useMemo(() => {
    const arrows = layout.arrows.map((arrow) => ({
      ...arrow,
      call: arrow.call && getCall(system, arrow.id),
    }));
    return { ...layout, arrows };
  }, [layout, system]);
}

export function Diagram({ system, rows, selection, played, playhead, isPrinting, onSelect }: DiagramProps) {
  const viewport = useRef<HTMLDivElement>(null);
  const availableWidth = useElementSize(viewport, 'clientWidth') || 960;
  const layout = useLayout(system, isPrinting ? PAPER_LAYOUT_WIDTH : availableWidth);
  const { width, height, boxes, arrows, isVertical, hasNarrowParts } = layout;
  const scale = isPrinting ? Math.min(1, PAPER.width / width, PAPER.height / height) : layout.scale;
  const healthyLoads = useMemo(() => computeLoads(system, null), [system]);
  const loads = played?.row.loads ?? healthyLoads;
  const isSelected = (type: Selection['type'], id?: string) =>
    selection?.type === type && (selection.type === 'users' || selection.id === id);
  const size = (factor: number) => ({ width: `${width * factor}px`, height: `${height * factor}px` });
  const getPosition = ({ id }: Part) => (isVertical ? boxes.get(id)?.y : boxes.get(id)?.x) ?? 0;

  return (
    <div
      ref={viewport}
      data-part="diagram"
      className={cx(styles.viewport, isVertical && styles.vertical, hasNarrowParts && styles.narrow)}
    >
      <div ref={setStyle(size(scale))} className={styles.sizer}>
        <div ref={setStyle({ ...size(1), scale: String(scale) })} className={styles.diagram}>
          <svg className={styles.arrows} aria-hidden="true">
            {arrows.map((arrow) => (
              <ArrowLine
                key={arrow.id}
                system={system}
                arrow={arrow}
                isVertical={isVertical}
                isSelected={isSelected('call', arrow.id)}
              />
            ))}
          </svg>
          {/* The wrapper stays, because a new sibling would restyle all boxes. */}
          <div>
            {played?.replay && (
              <Dots layout={layout} scale={scale} replay={played.replay} playhead={playhead} />
            )}
          </div>
          <button
            type="button"
            ref={placeBox(boxes.get(USERS) as Box)}
            className={cx(styles.box, styles.users)}
            aria-pressed={isSelected('users')}
            disabled={rows === null}
            onClick={() => onSelect({ type: 'users' })}
          >
            <b className={styles.name}>Users</b>{' '}
            {system.kinds.map(({ id, name, perSecond }) => (
              <span key={id} className={styles.kind}>
                <span>{name}</span> <span>{formatNumber(perSecond)} per s</span>{' '}
              </span>
            ))}
          </button>
          {/* Each part is followed by its calls, so that the focus takes the way of a request. */}
          {system.parts
            .toSorted((a, b) => getPosition(a) - getPosition(b))
            .flatMap((part) => [
              <button
                key={`part ${part.id}`}
                type="button"
                ref={placeBox(boxes.get(part.id) as Box)}
                className={cx(styles.box, styles[part.type])}
                aria-pressed={isSelected('part', part.id)}
                onClick={() => onSelect({ type: 'part', id: part.id })}
              >
                <b className={styles.name} translate="no">
                  {part.name}
                </b>{' '}
                <PartMeter part={part} played={played} playhead={playhead} />{' '}
                <LoadLine part={part} loads={loads} />{' '}
                {rows ? (
                  <PartVerdicts system={system} part={part} rows={rows} />
                ) : (
                  <span className={styles.unknown} aria-hidden="true">
                    ?
                  </span>
                )}
              </button>,
              ...arrows.flatMap(({ call, label }) =>
                call?.from === part.id ? (
                  <button
                    key={`call ${call.id}`}
                    type="button"
                    ref={setStyle(placeAt(label))}
                    className={styles.label}
                    aria-label={nameCall(system, call)}
                    aria-pressed={isSelected('call', call.id)}
                    disabled={rows === null}
                    onClick={() => onSelect({ type: 'call', id: call.id })}
                  >
                    <CallLabel call={call} played={played} playhead={playhead} />
                  </button>
                ) : (
                  []
                ),
              ),
            ])}
        </div>
      </div>
    </div>
  );
}
