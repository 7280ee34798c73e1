import { useMemo, useRef } from 'react';
import type { Play } from '#/course/puzzles/play';
import { PENDING_STEPS } from '#/course/puzzles/play-diagram';
import { type Playhead, Timeline, type TimelineProps } from '#/web/timeline/Timeline';
import type { MovePlayback } from './playback';

interface StepTimelineProps extends Omit<TimelineProps, 'axis' | 'playhead'> {
  /** The whole play, wherever `playback` stands in it. */
  play: Play;
  playback: MovePlayback;
  /** The least length of the axis, so that it stays the same while a play grows. */
  minSteps?: number;
}

/** The timeline of a Break or an attack. Moves have no durations, so its axis counts steps. */
export function StepTimeline({ play, playback, minSteps = 1, ...props }: StepTimelineProps) {
  const latest = useRef(playback);
  // Each move renders the timeline again, so there are no frames to subscribe to.
  latest.current = playback;
  const playhead = useMemo(
    (): Playhead => ({
      end: play.moves.length,
      get: () => latest.current.play.moves.length,
      subscribe: () => () => {},
      seek: (value) => latest.current.seek(Math.round(value)),
    }),
    [play],
  );
  const to = Math.max(minSteps, play.moves.length) + PENDING_STEPS;
  return <Timeline {...props} axis={{ from: 0, to, unit: 'steps' }} playhead={playhead} />;
}
