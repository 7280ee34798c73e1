/** A space-time diagram of the steps, which scrolls to the cursor. The lists below it are its text alternative. */

import { type MouseEvent, useEffect, useMemo, useRef } from 'react';
import type { Point, Tone } from '#/engine/contracts';
import { XTicks } from '#/web/drawing/charts';
import { Arrow, HaloText, Lane } from '#/web/drawing/lanes';
import { type Box, placeLabels } from '#/web/drawing/place-labels';
import { textWidth } from '#/web/drawing/text-metrics';
import { toneClass } from '#/web/drawing/tones';
import { useElementSize } from '#/web/figure';
import { CARD_ICONS, cx } from '#/web/ui';
import type { DebugTrace } from '../../model/debugger/debug-trace';
import { formatStepTime } from '../../model/debugger/format-step-time';
import type { Exercise } from '../../model/exercise';
import { type DiagramLayout, layOutDiagram, type PlacedStep } from './diagram-layout';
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
const FONT_SIZE = 13;
const MIN_TIME_GAP = 32;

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

/** Returns the names of the messages, writes and timeouts that fit. That of the current message always shows. */
function placeTexts(
  { steps, messages }: DiagramLayout,
  getY: (lane: number | null) => number,
  currentKey: string,
) {
  const toPlace = (key: string, index: number, text: string, tone: Tone, at: Point) => ({
    key,
    index,
    text,
    tone,
    at,
    size: [textWidth(text, FONT_SIZE, true) + 4, FONT_SIZE] as Point,
  });
  const places = [
    ...messages.map(({ id, message, label }) =>
      toPlace(`message ${id}`, message.sentIn, message.kind, 'ok', [label.x, getY(label.lane)]),
    ),
    ...steps.flatMap(({ index, step: { type }, x, lane, label }) =>
      lane !== null && (type === 'write' || type === 'timeout')
        ? toPlace(`step ${index}`, index, label, type === 'write' ? 'stored' : 'waiting', [
            x,
            getY(lane) - 16,
          ])
        : [],
    ),
  ].sort((a, b) => Number(b.key === currentKey) - Number(a.key === currentKey));
  const labels = places.map((place) => ({
    places: [place],
    omitOn: place.key === currentKey ? undefined : ('box' as const),
  }));
  const boxes = steps.map(({ x, lane, width }): Box => ({ at: [x, getY(lane)], size: [width, BOX_HEIGHT] }));
  return placeLabels(labels, { boxes }).filter((place) => place !== null);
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

  const times: { x: number; label: string; right: number }[] = [];
  for (const { x, step } of layout.steps) {
    const label = formatStepTime(step.at);
    const halfWidth = textWidth(label, FONT_SIZE) / 2;
    const last = times.at(-1);
    const fits = x - halfWidth >= (last ? last.right + MIN_TIME_GAP : 0) && x + halfWidth <= layout.width;
    if (fits && label !== last?.label) times.push({ x, label, right: x + halfWidth });
  }
  const currentKey = `message ${current?.step.message}`;
  const labels = placeTexts(layout, getY, currentKey);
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
            <Lane
              key={id}
              segment={[
                [0, getY(lane)],
                [layout.width, getY(lane)],
              ]}
            />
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
          {layout.messages.map(({ id, message, x, lanes }) => (
            <g
              key={id}
              className={cx(
                fade(message.sentIn),
                id === current?.step.message
                  ? styles.current
                  : toneClass(message.fate === 'lost' ? 'plain' : 'ok'),
              )}
            >
              <Arrow
                // A message to its own sender runs just above the lane.
                segment={[
                  [x[0], getY(lanes[0]) - (message.from === message.to ? 12 : 0)],
                  [x[1], getY(lanes[1])],
                ]}
                fate={message.fate === 'lost' ? 'lost' : 'delivered'}
                inset={5}
                isSmall
              />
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
          {labels.map(({ key, at, text, tone, index }) => (
            <HaloText
              key={key}
              at={at}
              tone={key === currentKey ? undefined : tone}
              className={cx(fade(index), key === currentKey && styles.current)}
            >
              {text}
            </HaloText>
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
          <XTicks ticks={times} y={height - BOTTOM / 2} />
        </svg>
      </div>
    </div>
  );
}
