/** A design's parts, and the replay of one of its runs. */

import { useLayoutEffect, useMemo, useRef } from 'react';
import type { RunDescription, RunEvent } from '#/engine/designs/describe-run';
import { formatList } from '#/engine/text';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { Button, ChevronLeftIcon, ChevronRightIcon, cx, IconButton, PauseIcon, PlayIcon } from '#/web/ui';
import styles from './DesignStage.module.css';
import {
  countFramesPerLayout,
  createStage,
  drawDesign,
  type Flight,
  getFlight,
  type StageSource,
} from './draw-design';
import { TEXT_SIZE } from './stage-text';
import { FLIGHT_MS, type Replay } from './use-replay';

const MIN_TEXT_PX = 13;

interface DesignStageProps extends StageSource {
  replay: Replay;
}

function FlyingMessage({ flight }: { flight: Flight }) {
  const ref = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    const keyframes = flight.route.map(([x, y]) => ({ transform: `translate(${x}px, ${y}px)` }));
    const animation = ref.current?.animate(keyframes, {
      duration: FLIGHT_MS,
      easing: 'ease-in-out',
      fill: 'forwards',
    });
    return () => animation?.cancel();
  }, [flight]);
  return (
    <g ref={ref}>
      <SvgShapes shapes={flight.shapes} />
    </g>
  );
}

export function DesignStage({ program, looks, broken, run, replay }: DesignStageProps) {
  const { position, isInFlight } = replay;
  const event = run?.events[position - 1];
  const previous = Math.max(0, position - 1);
  const firstFrame = previous - (previous % countFramesPerLayout(program));
  const stage = useMemo(
    () => createStage({ program, looks, run, broken }, firstFrame),
    [program, looks, run, broken, firstFrame],
  );
  const flight = useMemo(() => (event ? getFlight(stage, event) : null), [stage, event]);
  const eventCount = isInFlight && flight ? position - 1 : position;
  const isAtEnd = eventCount === run?.events.length;
  const names = [...program.users.map(({ name }) => name), ...stage.parts.keys()];
  return (
    <div className={styles.stage}>
      {/* A strut, which keeps the text legible on a low screen without an inline style. */}
      <svg width={0} height={Math.ceil((stage.size[1] * MIN_TEXT_PX) / TEXT_SIZE)} aria-hidden="true" />
      <svg
        className={styles.drawing}
        viewBox={`0 0 ${stage.size.join(' ')}`}
        role="img"
        aria-label={isAtEnd ? `After the last event: ${run.finalState.join('; ')}.` : formatList(names)}
        data-part="design-stage"
      >
        <SvgShapes shapes={drawDesign(stage, eventCount)} />
        {isInFlight && flight && <FlyingMessage flight={flight} />}
      </svg>
    </div>
  );
}

export function EventCaption({ event, isLive }: { event: RunEvent | undefined; isLive: boolean }) {
  return (
    <p className={styles.caption} aria-live={isLive ? 'polite' : 'off'} data-part="caption">
      <span className={cx(event?.failure && styles.failure)}>{event?.text}</span>
    </p>
  );
}

export function ReplayControls({ run: { events }, replay }: { run: RunDescription; replay: Replay }) {
  const { position, isPlaying, seek, toggle } = replay;
  const event = events[position - 1];
  const isLast = position === events.length;
  return (
    <div>
      <EventCaption event={event} isLive={!isPlaying} />
      <div className={styles.buttons}>
        <IconButton
          label={isPlaying ? 'Pause' : 'Play'}
          data-move="play"
          icon={isPlaying ? <PauseIcon size={16} /> : <PlayIcon size={16} />}
          onClick={toggle}
        />
        <IconButton
          label="Previous event"
          icon={<ChevronLeftIcon />}
          unavailable={position <= 1}
          onClick={() => seek(position - 1)}
        />
        <span>{`${position} of ${events.length}`}</span>
        <IconButton
          label="Next event"
          icon={<ChevronRightIcon />}
          unavailable={isLast}
          onClick={() => seek(position + 1)}
        />
        <Button variant="quiet" unavailable={isLast} onClick={() => seek(events.length)}>
          Skip
        </Button>
      </div>
    </div>
  );
}
