/** The history of the two skills on consistency, with an order of its operations or those that forbid one. */

import { NO_ORDER, type OrderCase, placePoints, toOrder } from '#/course/grading/linearization-points';
import {
  formatOrder,
  getValue,
  labelOperation,
  nameOperation,
  type Operation,
} from '#/course/grading/operation-order';
import type { ModelCase } from '#/course/grading/strongest-model';
import { NEVER, replay } from '#/course/pictures/history/placement';
import { formatValue } from '#/engine/text';
import { toneClass } from '#/web/drawing/tones';
import { type Bar, getBarCenter, HistoryBars, LANE_HEIGHT } from '#/web/pictures/history/HistoryBars';
import { DropLine, getCopyTop, SingleCopy } from '#/web/pictures/history/SingleCopy';
import { cx } from '#/web/ui';
import styles from './Skill.module.css';
import type { SkillPictureProps } from './skill-picture-props';

/** A bare number on a bar would look like its value. */
const ORDINALS = ['1st', '2nd', '3rd', '4th', '5th', '6th'];

const describeBar = (op: Operation) => `${nameOperation(op)}, from time ${op.start} to ${op.end}`;

export function OperationsPicture({
  skillCase,
  state,
  evidence,
  onTap,
}: SkillPictureProps<OrderCase | ModelCase>) {
  const { subject } = skillCase;
  const { operations } = subject;
  const isOrdering = skillCase.kind === 'linearization-points' && state !== undefined;
  // A sequential order has no place on the time axis, so its bars get ranks instead.
  const hasPoints = isOrdering && skillCase.model !== 'sequential';
  const accepted = isOrdering ? state.accepted : [];
  const hasCopy = isOrdering && !accepted.includes(NO_ORDER.id);
  const order = evidence?.order?.map((i) => operations[i] as Operation) ?? toOrder(subject, accepted);

  const lanes = [...new Set(operations.map(({ process }) => process))];
  const first = Math.min(...operations.map(({ start }) => start));
  const last = Math.max(...operations.map(({ end }) => end));
  const toPercent = (time: number) => 2 + (96 * (time - first)) / (last - first);
  const points = placePoints(subject, hasPoints ? accepted : []).map((time) =>
    time === null ? NEVER : toPercent(time),
  );

  function getLook(op: Operation, index: number): Pick<Bar, 'tone' | 'look'> {
    const isRelevant = (evidence?.blamed ?? evidence?.order)?.includes(index) ?? true;
    if (!isRelevant) return { tone: 'plain', look: 'absent' };
    if (evidence?.blamed) return { tone: 'harm' };
    if (state?.struck.includes(String(index))) return { tone: 'waiting', look: 'absent' };
    return { tone: op.type === 'write' ? 'stored' : 'ok' };
  }

  const bars = operations.map((op, i): Bar => {
    const id = String(i);
    const lane = lanes.indexOf(op.process);
    const from = toPercent(op.start);
    const to = toPercent(op.end);
    const { tone, look } = getLook(op, i);
    const rank = ORDINALS[order.indexOf(op)];
    const isStruck = state?.struck.includes(id);
    const isOffered = !isStruck && state?.step?.options.some((option) => option.id === id);
    const note = isStruck ? 'wrong' : rank;
    const overlay = (
      <>
        {rank && hasPoints && (
          <circle
            className={cx(styles.point, toneClass(tone))}
            cx={`${points[i]}%`}
            cy={getBarCenter(lane)}
            r="8"
          />
        )}
        {rank && !hasPoints && (
          // biome-ignore lint/a11y/noAriaHiddenOnFocusable: SVG text can't take the focus.
          <text
            className={styles.rank}
            x={`${(from + to) / 2}%`}
            y={getBarCenter(lane) + 5}
            aria-hidden="true"
          >
            {rank}
          </text>
        )}
        {/* A used bar stays a button, so that it keeps the focus. */}
        {isOrdering && onTap && (
          <foreignObject
            x={`${from}%`}
            y={lane * LANE_HEIGHT}
            width={`${to - from}%`}
            height={LANE_HEIGHT - 4}
          >
            <button
              type="button"
              className={styles.barButton}
              data-option={id}
              aria-label={describeBar(op) + (note ? ` (${note})` : '')}
              aria-disabled={!isOffered}
              tabIndex={isOffered ? 0 : -1}
              onClick={isOffered ? () => onTap(id) : undefined}
            />
          </foreignObject>
        )}
      </>
    );
    return { lane, from, to, label: labelOperation(op), tone, look, isSelected: isOffered, overlay };
  });

  const placed = operations.map(({ process, type, value }, i) => ({
    ...(bars[i] as Bar),
    client: process,
    isWrite: type === 'write',
    value: formatValue(value),
    isOpen: false,
  }));
  const { periods, steps } = replay(placed, formatValue(subject.initial), points);
  const copyTop = getCopyTop(lanes.length);
  return (
    <>
      <p className="visually-hidden">
        {`The history: ${operations.map(describeBar).join('; ')}. `}
        {hasCopy && order.length > 0 && `The order: ${formatOrder(order)}.`}
      </p>
      <HistoryBars
        lanes={lanes}
        bars={bars}
        footer={hasPoints ? 'One copy' : undefined}
        underlay={steps.map(({ index }) => (
          <DropLine
            key={index}
            bar={bars[index] as Bar}
            at={points[index] as number}
            isRead={!placed[index]?.isWrite}
            copyTop={copyTop}
          />
        ))}
      >
        {hasPoints && (
          <SingleCopy
            periods={hasCopy ? periods : [{ value: 'no order fits', from: 0, to: 100 }]}
            top={copyTop}
          />
        )}
      </HistoryBars>
      <p className={styles.footer}>
        {hasCopy && (
          <strong
            className={cx(hasPoints && 'visually-hidden')}
          >{`One copy now holds ${formatValue(getValue(subject, order))}`}</strong>
        )}
        <span aria-hidden="true">time →</span>
      </p>
    </>
  );
}
