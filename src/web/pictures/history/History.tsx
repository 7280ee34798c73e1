/** A history whose points can be dragged. Each placement is replayed on one copy, which is drawn under the lanes. */

import { type PointerEvent, useRef, useState } from 'react';
import type { PictureVerdict } from '#/course/pictures/computed-picture';
import type { HistoryPicture } from '#/course/pictures/history/history';
import {
  type CopyHistory,
  describeReplay,
  listStops,
  NEVER,
  type Placement,
  replay,
} from '#/course/pictures/history/placement';
import { PictureFrame } from '../PictureFrame';
import { Handle } from '../primitives/Handle';
import { StatusMark } from '../primitives/StatusMark';
import { findNearest, useHandleProps } from '../primitives/use-handle-props';
import { type ControlState, usePicture } from '../use-picture';
import styles from './History.module.css';
import { BAR_HEIGHT, type Bar, getBarCenter, HistoryBars, LABEL_HEIGHT, LANE_HEIGHT } from './HistoryBars';
import { DropLine, getCopyTop, SingleCopy } from './SingleCopy';

/** The room that the hint beside the first point needs in its bar, in percent of a wide axis. */
const HINT_WIDTH = 25;

export function History({ picture }: { readonly picture: HistoryPicture }) {
  const state = usePicture(picture);
  const { frame } = state;
  const { clients, drag } = picture.shared;
  const { operations, initial, mayLeaveBars, blamed } = frame.drawing;
  // Another frame has other bars, so it starts from its own points.
  const [moved, setMoved] = useState<{ frame: typeof frame; points: Placement } | null>(null);
  const isMoved = moved?.frame === frame;
  const points = isMoved ? moved.points : frame.drawing.points;
  const result = points && replay(operations, initial, points);
  const wrong = result ? result.steps.filter(({ isWrong }) => isWrong).map(({ index }) => index) : blamed;

  function getLiveVerdict(live: CopyHistory): PictureVerdict {
    const reason = describeReplay(operations, live);
    return frame.verdict.status === 'ok' && wrong.length > 0
      ? { status: 'degraded', headline: 'Try other points.', reason }
      : { ...frame.verdict, reason };
  }

  const findDragged = ({ drawing }: typeof frame) =>
    drawing.operations.findLast(({ client }) => client === drag?.client);
  const bars = operations.map((operation, i): Bar => {
    const { client, from, to, label, isWrite, isOpen } = operation;
    const lane = clients.indexOf(client);
    const control = drag && operation === findDragged(frame) ? state.getControl(drag.control) : null;
    const answeredLabel = control ? `←\u00a0${label}\u00a0→` : label;
    const usualTone = isWrite ? 'stored' : 'ok';
    return {
      lane,
      from,
      to,
      label: isOpen ? `${label}, no answer` : answeredLabel,
      tone: wrong.includes(i) ? 'harm' : usualTone,
      look: isOpen ? 'open' : undefined,
      isSelected: control !== null,
      overlay: control && (
        <BarHandle
          control={control}
          lane={lane}
          spans={control.options.map((_, k) => findDragged(state.peek({ [control.name]: k })) ?? operation)}
        />
      ),
    };
  });
  const copyTop = getCopyTop(clients.length);
  const getY = (index: number) => getBarCenter(bars[index]?.lane ?? 0);
  const [firstPoint = -1] = points ?? [];
  const hasHint = bars[0] && firstPoint > bars[0].from && firstPoint + HINT_WIDTH < bars[0].to;
  const hasCopy = picture.frames.some(({ drawing }) => drawing.points);

  return (
    <PictureFrame state={state} verdict={isMoved && result ? getLiveVerdict(result) : undefined}>
      <p className="visually-hidden">
        {operations
          .flatMap(({ client, label, from, to, isOpen }) => [
            { at: from, text: `${client} starts, and ${label}.` },
            { at: to, text: `${client} gets ${isOpen ? 'no' : 'the'} answer.` },
          ])
          .sort((a, b) => a.at - b.at)
          .map(({ text }) => text)
          .join(' ')}
      </p>
      <HistoryBars
        lanes={clients}
        bars={bars}
        footer={hasCopy ? 'One copy' : undefined}
        underlay={result?.steps.map(({ index }) => (
          <DropLine
            key={index}
            bar={bars[index] as Bar}
            at={points?.[index] ?? 0}
            isRead={!operations[index]?.isWrite}
            copyTop={copyTop}
          />
        ))}
      >
        {result && <SingleCopy periods={result.periods} top={copyTop} />}
        {result?.steps.map(
          ({ index, isWrong }) =>
            !operations[index]?.isWrite && (
              <g key={index} transform="translate(-11 -15)">
                <StatusMark
                  status={isWrong ? 'violated' : 'ok'}
                  isSolid
                  x={`${points?.[index]}%`}
                  y={copyTop}
                />
              </g>
            ),
        )}
        {hasHint && (
          <foreignObject
            x={`${firstPoint}%`}
            y={getY(0) - BAR_HEIGHT / 2}
            width="150"
            height={BAR_HEIGHT}
            className={styles.hint}
          >
            <p aria-hidden="true">takes effect here</p>
          </foreignObject>
        )}
        {points &&
          operations.map(({ client, label }, i) => {
            const stops = listStops(operations, points, i, mayLeaveBars);
            const control = {
              label: `The moment when ${client} ${label}`,
              options: stops.map((at) =>
                at === NEVER
                  ? 'never'
                  : `${1 + points.filter((other, k) => k !== i && other < at).length} of ${points.length}`,
              ),
              index: findNearest(stops, points[i] ?? 0),
              select: (stop: number) => setMoved({ frame, points: points.with(i, stops[stop] ?? 0) }),
            };
            // biome-ignore lint/suspicious/noArrayIndexKey: a point keeps its index while it moves.
            return <Handle key={i} control={control} stops={stops} across={getY(i)} />;
          })}
      </HistoryBars>
      <p className={styles.time} aria-hidden="true">
        time →
      </p>
    </PictureFrame>
  );
}

interface BarHandleProps {
  readonly control: ControlState;
  readonly lane: number;
  /** Where the bar is at each option. */
  readonly spans: readonly { readonly from: number; readonly to: number }[];
}

/** Makes a bar and its label draggable. */
function BarHandle({ control, lane, spans }: BarHandleProps) {
  const middles = spans.map(({ from, to }) => (from + to) / 2);
  const { from = 0, to = 0 } = spans[control.index] ?? {};
  /** From the bar's middle to where it was grabbed, so that it doesn't jump. */
  const offset = useRef(0);
  function toPercent({ currentTarget, clientX }: Pick<PointerEvent, 'currentTarget' | 'clientX'>): number {
    const box = currentTarget.closest('svg')?.getBoundingClientRect();
    return box ? (100 * (clientX - box.left)) / box.width : 0;
  }
  const handleProps = useHandleProps(control, (pointer) =>
    findNearest(middles, toPercent(pointer) - offset.current),
  );
  return (
    <foreignObject
      x={`${from}%`}
      y={lane * LANE_HEIGHT}
      width={`${to - from}%`}
      height={LABEL_HEIGHT + BAR_HEIGHT}
    >
      <div
        {...handleProps}
        className={styles.barHandle}
        onPointerDownCapture={(event) => {
          offset.current = toPercent(event) - (from + to) / 2;
        }}
      />
    </foreignObject>
  );
}
