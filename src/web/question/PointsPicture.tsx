/** A question's history, with the points placed so far. Each bar that is on offer is a button. */

import { nameOperation, placePoints } from '#/course/grading/linearization-points';
import type { Prompt } from '#/course/grading/question-grader';
import { NEVER, replay } from '#/course/pictures/history/placement';
import type { QuestionOf } from '#/course/schema/quiz';
import { formatValue } from '#/engine/text';
import { toneClass } from '#/web/drawing/tones';
import { type Bar, getBarCenter, HistoryBars, LANE_HEIGHT } from '#/web/pictures/history/HistoryBars';
import { DropLine, getCopyTop, SingleCopy } from '#/web/pictures/history/SingleCopy';
import { cx } from '#/web/ui';
import styles from './Skill.module.css';

interface PointsPictureProps {
  question: QuestionOf<'linearization-points'>;
  /** The responses that placed a point. Leave out these three props for print. */
  accepted?: readonly string[];
  options?: Prompt['options'];
  onChoose?: (id: string) => void;
}

export function PointsPicture({
  question: { subject },
  accepted = [],
  options = [],
  onChoose,
}: PointsPictureProps) {
  const lanes = [...new Set(subject.operations.map(({ process }) => process))];
  const first = Math.min(...subject.operations.map(({ start }) => start));
  const last = Math.max(...subject.operations.map(({ end }) => end));
  const toPercent = (time: number) => 2 + (96 * (time - first)) / (last - first);
  const operations = subject.operations.map(({ process, type, value, start, end }) => ({
    client: process,
    isWrite: type === 'write',
    value: formatValue(value),
    label: `${type}s ${formatValue(value)}`,
    from: toPercent(start),
    to: toPercent(end),
    isOpen: false,
  }));
  const descriptions = subject.operations.map(
    (op) => `${nameOperation(op)}, from time ${op.start} to ${op.end}`,
  );
  const points = placePoints(subject, accepted).map((time) => (time === null ? NEVER : toPercent(time)));
  const { periods, steps } = replay(operations, formatValue(subject.initial), points);
  const copyTop = getCopyTop(lanes.length);

  const bars = operations.map(({ client, isWrite, label, from, to }, i): Bar => {
    const lane = lanes.indexOf(client);
    const tone = isWrite ? 'stored' : 'ok';
    const option = options.find(({ id }) => id === String(i));
    return {
      lane,
      from,
      to,
      label,
      tone: option?.isStruck ? 'waiting' : tone,
      look: option?.isStruck ? 'absent' : undefined,
      isSelected: option && !option.isStruck,
      overlay: option ? (
        <foreignObject x={`${from}%`} y={lane * LANE_HEIGHT} width={`${to - from}%`} height={LANE_HEIGHT - 4}>
          <button
            type="button"
            className={styles.barButton}
            data-option={option.id}
            aria-label={`${descriptions[i]}${option.isStruck ? ' (not next)' : ''}`}
            aria-disabled={option.isStruck}
            onClick={option.isStruck ? undefined : () => onChoose?.(option.id)}
          />
        </foreignObject>
      ) : (
        points[i] !== NEVER && (
          <circle
            className={cx(styles.point, toneClass(tone))}
            cx={`${points[i]}%`}
            cy={getBarCenter(lane)}
            r="8"
          />
        )
      ),
    };
  });

  return (
    <div className={styles.picture}>
      <p className="visually-hidden">
        {`The history: ${descriptions.join('; ')}. `}
        {steps.length > 0 &&
          `Your order: ${steps.map(({ index }) => `${operations[index]?.client} ${operations[index]?.label}`).join(', ')}. `}
        {`The copy holds ${periods.at(-1)?.value}.`}
      </p>
      <HistoryBars
        lanes={lanes}
        bars={bars}
        footer="One copy"
        underlay={steps.map(({ index }) => (
          <DropLine
            key={index}
            bar={bars[index] as Bar}
            at={points[index] as number}
            isRead={!operations[index]?.isWrite}
            copyTop={copyTop}
          />
        ))}
      >
        <SingleCopy periods={periods} top={copyTop} />
      </HistoryBars>
      <p className={styles.time} aria-hidden="true">
        time →
      </p>
    </div>
  );
}
