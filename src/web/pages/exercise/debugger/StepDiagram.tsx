/** A space-time diagram of the steps, which scrolls to the cursor. The lists below it are its text alternative. */

import { type MouseEvent, useEffect, useMemo, useRef } from 'react';
import type { DebugTrace } from '#/course/exercises/debugger/debug-trace';
import type { Exercise } from '#/course/exercises/exercise';
import { formatTime, useElementSize } from '#/web/figure';
import { CARD_ICONS, cx } from '#/web/ui';
import { layOutDiagram, type PlacedMessage, type PlacedStep } from './diagram-layout';
import styles from './StepDiagram.module.css';

interface Props {
  trace: DebugTrace;
  /** The indexes of the steps to draw. */
  indexes: readonly number[];
  nodes: Exercise['nodes'];
  cursor: number;
  onSeek: (index: number) => void;
}

/** The rows above and below the lanes: faults on links, and times. */
const TOP = 26;
const BOTTOM = 18;
const BOX_HEIGHT = 20;
const MIN_TIME_GAP = 90;

function Arrow({
  placed,
  getY,
  isCurrent,
}: {
  placed: PlacedMessage;
  getY: (lane: number) => number;
  isCurrent: boolean;
}) {
  const { message, x, lanes } = placed;
  const [y1, y2] = [getY(lanes[0]), getY(lanes[1])];
  const isLoop = message.from === message.to;
  const angle = isLoop ? 60 : (Math.atan2(y2 - y1, x[1] - x[0]) * 180) / Math.PI;
  const isLost = message.fate === 'lost';
  return (
    <g className={cx(styles.arrow, isLost && styles.lost, isCurrent && styles.current)}>
      <path
        className={styles.shaft}
        d={`M${x[0]} ${y1}${isLoop ? `Q${(x[0] + x[1]) / 2} ${y1 - 30} ` : 'L'}${x[1]} ${y2}`}
      />
      {isLost ? (
        <path d={`M${x[1] - 4} ${y2 - 4}l8 8m0 -8l-8 8`} />
      ) : (
        <path
          className={styles.head}
          d="M-5 0l-7 -3v6z"
          transform={`translate(${x[1]} ${y2}) rotate(${angle})`}
        />
      )}
    </g>
  );
}

function Mark({ placed: { step, x, label, width }, y }: { placed: PlacedStep; y: number }) {
  if (width > 0)
    return (
      <g className={styles.box} data-type={step.type}>
        <rect x={x - width / 2} y={y - BOX_HEIGHT / 2} width={width} height={BOX_HEIGHT} rx={6} />
        <text x={x} y={y}>
          {label}
        </text>
      </g>
    );
  if (step.type === 'loss') return null;
  if (step.type === 'write')
    return <rect className={styles.write} x={x - 5} y={y - 5} width={10} height={10} rx={2} />;
  return (
    <circle
      className={styles.dot}
      data-type={step.type}
      cx={x}
      cy={y}
      r={step.type === 'timeout' ? 5 : 3.5}
    />
  );
}

export function StepDiagram({ trace, indexes, nodes, cursor, onSeek }: Props) {
  const scroller = useRef<HTMLDivElement>(null);
  const width = useElementSize(scroller, 'clientWidth') ?? 0;
  const height = useElementSize(scroller, 'clientHeight') ?? 0;
  const layout = useMemo(
    () =>
      layOutDiagram(
        trace,
        indexes,
        nodes.map(({ id }) => id),
        width,
      ),
    [trace, indexes, nodes, width],
  );
  const getY = (lane: number | null) =>
    lane === null ? TOP / 2 : TOP + ((lane + 0.5) * (height - TOP - BOTTOM)) / nodes.length;
  const current = layout.steps.find(({ index }) => index === cursor);
  const cursorX = current?.x;

  useEffect(() => {
    const element = scroller.current;
    if (!element || cursorX === undefined) return;
    const offset = cursorX - element.scrollLeft;
    if (offset < width * 0.15 || offset > width * 0.8)
      element.scrollLeft = cursorX - width * (offset < width / 2 ? 0.4 : 0.7);
  }, [cursorX, width]);

  function seekToPointer({ clientX, clientY, currentTarget }: MouseEvent): void {
    const { left, top } = currentTarget.getBoundingClientRect();
    const getDistance = ({ x, lane, width: boxWidth }: PlacedStep) =>
      Math.hypot(Math.max(0, Math.abs(clientX - left - x) - boxWidth / 2), clientY - top - getY(lane));
    const [nearest] = layout.steps.toSorted((a, b) => getDistance(a) - getDistance(b));
    if (nearest) onSeek(nearest.index);
  }

  const times: PlacedStep[] = [];
  for (const placed of layout.steps) {
    const last = times.at(-1);
    if (!last || (placed.x > last.x + MIN_TIME_GAP && placed.step.at > last.step.at)) times.push(placed);
  }
  const currentMessage = layout.messages.find(({ id }) => id === current?.step.message);
  const isCovered = ({ label }: PlacedMessage) =>
    (label.isNearBox && getY(1) - getY(0) < BOX_HEIGHT + 16) ||
    (label.lane === currentMessage?.label.lane && Math.abs(label.x - currentMessage.label.x) < 80);
  const fade = (index: number) => (index > cursor ? styles.future : undefined);

  return (
    <div className={styles.diagram} data-lanes={nodes.length} aria-hidden="true" translate="no">
      <div className={styles.names}>
        {nodes.map(({ id, label, icon }) => {
          const Icon = CARD_ICONS[icon];
          return (
            <span key={id}>
              <Icon size={16} />
              <b>{label}</b>
            </span>
          );
        })}
      </div>
      <div ref={scroller} className={styles.scroller} tabIndex={-1}>
        {/* biome-ignore lint/a11y: the slider and the lists do the same with a keyboard or a screen reader. */}
        <svg width={layout.width} height={height} onClick={seekToPointer}>
          {nodes.map(({ id }, lane) => (
            <path key={id} className={styles.lane} d={`M0 ${getY(lane)}H${layout.width}`} />
          ))}
          {layout.outages.map(({ index, lane, x }) => (
            <path key={index} className={styles.outage} d={`M${x[0]} ${getY(lane)}H${x[1]}`} />
          ))}
          {layout.folds.map(({ index, x }) => (
            <path key={index} className={styles.fold} d={`M${x} ${TOP}V${height - BOTTOM}`} />
          ))}
          {layout.handlers.map(({ index, lane, x }) => (
            <path
              key={index}
              className={cx(styles.handler, fade(index))}
              d={`M${x[0]} ${getY(lane)}H${x[1]}`}
            />
          ))}
          {layout.steps.map(
            ({ index, lane, x, step }) =>
              lane === null &&
              step.type !== 'loss' && (
                <path
                  key={index}
                  className={styles.moment}
                  data-type={step.type}
                  d={`M${x} ${TOP / 2}V${height - BOTTOM}`}
                />
              ),
          )}
          {current && <path className={styles.now} d={`M${current.x} ${TOP - 4}V${height - BOTTOM}`} />}
          {layout.messages.map((placed) => (
            <g key={placed.id} className={fade(placed.message.sentIn)}>
              <Arrow placed={placed} getY={getY} isCurrent={placed === currentMessage} />
            </g>
          ))}
          {layout.steps.map((placed) => (
            <g
              key={placed.index}
              className={placed.step.type === 'violation' ? undefined : fade(placed.index)}
            >
              <Mark placed={placed} y={getY(placed.lane)} />
            </g>
          ))}
          {layout.messages
            .filter((placed) => placed === currentMessage || (placed.label.fits && !isCovered(placed)))
            .map((placed) => (
              <text
                key={placed.id}
                className={cx(
                  styles.kind,
                  fade(placed.message.sentIn),
                  placed === currentMessage && styles.current,
                )}
                x={placed.label.x}
                y={getY(placed.label.lane)}
              >
                {placed.message.kind}
              </text>
            ))}
          {layout.notes.map(({ index, x, lane, label, step }) => (
            <text
              key={index}
              className={cx(styles.note, fade(index))}
              data-type={step.type}
              x={x}
              y={getY(lane) - 16}
            >
              {label}
            </text>
          ))}
          {current && current.step.type !== 'loss' && (
            <rect
              className={styles.ring}
              x={current.x - Math.max(current.width / 2 + 2, 9)}
              y={getY(current.lane) - (current.width > 0 ? 12 : 9)}
              width={Math.max(current.width + 4, 18)}
              height={current.width > 0 ? 24 : 18}
              rx={9}
            />
          )}
          {times.map(({ index, x, step }) => (
            <text key={index} className={styles.time} x={x} y={height - BOTTOM / 2}>
              {formatTime(Math.round(step.at / 1000) * 1000)}
            </text>
          ))}
        </svg>
      </div>
    </div>
  );
}
