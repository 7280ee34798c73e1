/** Two runs side by side, with a curtain over everything in which they differ. */

import { type LaneRun, measureLabel } from '#/course/pictures/timeline/drawing';
import type { TwoWorldsPicture } from '#/course/pictures/two-worlds';
import { getStatusTone, toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { PictureFrame } from '../PictureFrame';
import { StatusMark } from '../primitives/StatusMark';
import { describeRun } from '../timeline/Lanes';
import { interpolate, type LaneGeometry, NARROW_WIDTH } from '../timeline/lane-geometry';
import { getSmallGeometry, SmallTimeline } from '../timeline/SmallTimeline';
import { usePicture } from '../use-picture';
import styles from './TwoWorlds.module.css';

/** Distances in pixels: between two lanes, between the two lanes at the curtain, and from the upper one to it. */
const LANE_GAP = 72;
const CURTAIN_GAP = 124;
const CURTAIN_OFFSET = 56;
/** How far a message that is lost behind the curtain gets towards a visible lane. */
const HIDDEN_REACH = 0.42;

export function TwoWorlds({ picture }: { readonly picture: TwoWorldsPicture }) {
  const state = usePicture(picture);
  const { viewer } = picture.shared;
  const { lanes, visibleCount, isCovered, runs, outcomes } = state.frame.drawing;
  const isVisible = (row: number) => row < visibleCount;
  const base = getSmallGeometry(
    lanes.slice(1).map((_, i) => (i === visibleCount - 1 ? CURTAIN_GAP : LANE_GAP)),
  );
  const curtainY = base.getPoint(visibleCount - 1, 0, CURTAIN_OFFSET).y;
  const geometry: LaneGeometry = {
    ...base,
    // The label of a message that crosses the curtain stays in front of it.
    getLabelPoints({ sender, receiver, fate, text }, start, end) {
      if (isVisible(sender) === isVisible(receiver)) return null;
      if (!isVisible(sender) && fate !== 'delivered')
        return [{ x: end.x + (100 * (measureLabel(text) / 2 + 12)) / NARROW_WIDTH, y: end.y }];
      return [20, 12, 30].map((distance) =>
        interpolate(start, end, (curtainY - distance - start.y) / (end.y - start.y)),
      );
    },
  };
  const keepLossesHidden = (run: LaneRun): LaneRun => ({
    ...run,
    messages: run.messages.map((message) =>
      message.fate !== 'delivered' && !isVisible(message.sender) && isVisible(message.receiver)
        ? { ...message, reach: HIDDEN_REACH }
        : message,
    ),
  });
  /** Removes what the curtain covers, so that no label pokes out and a screen reader doesn't tell. */
  const cover = (run: LaneRun): LaneRun => ({
    ...run,
    bands: run.bands.filter(({ row }) => isVisible(row)),
    marks: run.marks.filter(({ row }) => isVisible(row)),
    messages: run.messages
      .filter(
        ({ sender, receiver, fate }) => isVisible(sender) || (isVisible(receiver) && fate === 'delivered'),
      )
      .map((message) => ({ ...message, fate: 'delivered' })),
  });
  const covered = cover(runs[0]);
  const renderRun = (run: LaneRun, i: number) => (
    <div className={styles.world} data-covered={isCovered}>
      <p className={styles.heading}>
        World {i + 1}
        <span>: {run.label}</span>
      </p>
      <div className={styles.stage}>
        <SmallTimeline
          lanes={lanes}
          run={isCovered ? covered : keepLossesHidden(run)}
          geometry={geometry}
          description={isCovered ? describeRun({ lanes }, covered, true) : undefined}
        />
        <svg className={styles.overlay} width="100%" height={base.height} aria-hidden="true">
          <line className={styles.rod} x1="0" x2="100%" y1={curtainY} y2={curtainY} />
          <foreignObject y={curtainY} width="100%" height={base.height - curtainY}>
            <p className={styles.hint}>hidden from {viewer}</p>
            <div className={styles.curtain}>?</div>
          </foreignObject>
        </svg>
      </div>
      {outcomes[i] && (
        <p className={cx(styles.outcome, toneClass(getStatusTone(run.status)))}>
          <StatusMark status={run.status} />
          {outcomes[i]}
        </p>
      )}
    </div>
  );
  return (
    <PictureFrame state={state}>
      <div className={styles.worlds}>
        {renderRun(runs[0], 0)}
        <svg className={styles.signs} width="44" height={base.height} aria-hidden="true">
          <path transform={`translate(22 ${base.getPoint(visibleCount - 1, 0).y})`} d="M-8-4h16M-8 4h16" />
          {!isCovered && (
            <path
              className={styles.differs}
              transform={`translate(22 ${base.getPoint(visibleCount, 0).y})`}
              d="M-8-4h16M-8 4h16M4-10l-8 20"
            />
          )}
        </svg>
        {renderRun(runs[1], 1)}
      </div>
    </PictureFrame>
  );
}
