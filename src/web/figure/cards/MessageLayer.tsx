/** Draws the messages. During playback, React draws their shapes, and a painter moves them on every frame. */

import { memo, type Ref, useRef, useState, useSyncExternalStore } from 'react';
import { createStore } from 'zustand/vanilla';
import { CARD_ICONS, cx } from '#/web/ui';
import { useDisplayCursor, usePainter } from '../cursor-hooks';
import { useRun } from '../run';
import { roundBox } from './CardDrawing';
import styles from './Drawing.module.css';
import { clipSegment, formatPoint, getCenter, inflate, type Point } from './geometry';
import type { PlacedMessage } from './message-layout';
import type { Scene } from './StageDrawing';

const toTranslation = (point: Point): string => `translate(${formatPoint(point)})`;

/**
 * Returns the position of a message's mark on its link, and the line from there to its label. Under its label, a
 * mark is hidden instead of removed, because that changes too often to render each time.
 */
function placeMark({ point, label }: PlacedMessage): { transform: string; leaderLine: string } {
  if (!label) return { transform: toTranslation(point), leaderLine: '' };
  if (clipSegment(point, point, inflate(label, 3))) return { transform: 'scale(0)', leaderLine: '' };
  const { x, y } = getCenter(label);
  return {
    transform: toTranslation(point),
    leaderLine: `M0 0L${formatPoint({ x: x - point.x, y: y - point.y })}`,
  };
}

interface MessageLayerProps {
  messages: readonly PlacedMessage[];
  ref?: Ref<SVGGElement>;
}

export function MessageLayer({ messages, ref }: MessageLayerProps) {
  return (
    <g ref={ref} className={styles.layer}>
      {messages.map((placed) => {
        const { message, label } = placed;
        const { transform, leaderLine } = placeMark(placed);
        return (
          <g key={message.key} className={styles[message.style]} transform={transform}>
            {label && <path className={styles.leaderLine} d={leaderLine} />}
            {message.style === 'lost' ? (
              <path className={styles.lostMark} d="M-4-4l8 8m0-8l-8 8" />
            ) : (
              <circle className={styles.dot} r={message.isRoutine ? 3 : 5} />
            )}
          </g>
        );
      })}
      {messages.map(
        (placed) =>
          placed.label && <MessageLabel key={placed.message.key} {...placed} label={placed.label} />,
      )}
    </g>
  );
}

function MessageLabel({
  message,
  direction,
  label,
}: PlacedMessage & { label: NonNullable<PlacedMessage['label']> }) {
  const { width, height } = roundBox(label);
  const { style } = message;
  const StateIcon = style === 'lost' ? CARD_ICONS.lost : style === 'held' ? CARD_ICONS.paused : null;
  const isIconFirst = StateIcon !== null || direction.x < -0.1;
  const iconX = isIconFirst ? 12 : width - 12;
  const angle = Math.round((Math.atan2(direction.y, direction.x) * 180) / Math.PI);
  return (
    <g
      className={cx(styles.message, styles[style], message.isRate && styles.rate)}
      transform={toTranslation(label)}
      data-part="message"
    >
      <rect {...{ width, height }} rx={style === 'reply' || style === 'refusal' ? height / 2 : 4} />
      {StateIcon ? (
        <StateIcon x={iconX - 6} y={height / 2 - 6.5} size={13} />
      ) : (
        <path
          className={styles.arrow}
          d="M-4 0h8m-3.5-3.5L4 0 .5 3.5"
          transform={`translate(${iconX} 11) rotate(${angle})`}
        />
      )}
      <text x={width / 2 + (isIconFirst ? 7 : -7)} y={height / 2} dy="0.34em">
        {label.text}
      </text>
    </g>
  );
}

/** True if `moveMessages` can turn the drawing of one list into that of the other. */
const haveSameShapes = (before: readonly PlacedMessage[], after: readonly PlacedMessage[]): boolean =>
  before.length === after.length &&
  before.every((a, i) => {
    const b = after[i] as PlacedMessage;
    if (a.message !== b.message || a.label?.text !== b.label?.text) return false;
    return !a.label || (a.direction.x === b.direction.x && a.direction.y === b.direction.y);
  });

function updateAttribute(element: Element | null | undefined, name: string, value: string): void {
  if (element?.getAttribute(name) !== value) element?.setAttribute(name, value);
}

/** Updates the positions in a `MessageLayer`, whose children are the marks and then the labels. */
function moveMessages({ children }: Element, messages: readonly PlacedMessage[]): void {
  let labelIndex = messages.length;
  messages.forEach((placed, i) => {
    const { transform, leaderLine } = placeMark(placed);
    updateAttribute(children[i], 'transform', transform);
    if (!placed.label) return;
    updateAttribute(children[i]?.firstElementChild, 'd', leaderLine);
    updateAttribute(children[labelIndex++], 'transform', toTranslation(placed.label));
  });
}

/** Follows the cursor. Renders only when messages merge, turn a corner, or gain or lose a label. */
export const MovingMessages = memo(function MovingMessages({ scene: { placeMessages } }: { scene: Scene }) {
  const { store } = useRun();
  const ref = useRef<SVGGElement>(null);
  // Unlike a state, an external store renders before the browser paints the frame.
  const [redraws] = useState(() => createStore(() => 0));
  useSyncExternalStore(redraws.subscribe, redraws.getState);
  const { index } = store.getState();
  const now = useDisplayCursor()();
  const messages = placeMessages(now);
  usePainter((at) => {
    // After an event, the stage is about to render a new scene.
    if (!ref.current || store.getState().index !== index) return;
    const moved = at === now ? messages : placeMessages(at);
    if (haveSameShapes(messages, moved)) moveMessages(ref.current, moved);
    else redraws.setState((count) => count + 1);
  });
  return <MessageLayer ref={ref} messages={messages} />;
});
