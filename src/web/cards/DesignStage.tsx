/** A design's parts, and the replay of one of its runs. */

import { type ReactNode, useLayoutEffect, useMemo, useRef } from 'react';
import type { RunDescription, RunEvent } from '#/engine/designs/describe-run';
import { formatList } from '#/engine/text';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { Button, ChevronLeftIcon, ChevronRightIcon, cx, IconButton, PauseIcon, PlayIcon } from '#/web/ui';
import { countFramesPerLayout, createStage, type Stage, type StageSource } from './create-stage';
import styles from './DesignStage.module.css';
import { drawDesign } from './draw-design';
import { getFlightMs } from './replay-pace';
import { type Flight, getFlight } from './stage-flights';
import { TEXT_SIZE } from './stage-text';
import type { Replay } from './use-replay';

const MIN_TEXT_PX = 13;

interface DesignStageProps extends StageSource {
  replay: Replay;
  /** Draws on top of the last frame, in the stage's units. */
  renderOverlay?: ((stage: Stage) => ReactNode) | undefined;
}

function FlyingMessage({ flight, durationMs }: { flight: Flight; durationMs: number }) {
  const ref = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    const keyframes = flight.route.map(([x, y]) => ({ transform: `translate(${x}px, ${y}px)` }));
    const animation = ref.current?.animate(keyframes, {
      duration: durationMs,
      easing: 'ease-in-out',
      fill: 'forwards',
    });
    return () => animation?.cancel();
  }, [flight, durationMs]);
  return (
    <g ref={ref}>
      <SvgShapes shapes={flight.shapes} />
    </g>
  );
}

export function DesignStage({ program, looks, broken, run, replay, renderOverlay }: DesignStageProps) {
  const { position, leg } = replay;
  const event = run?.events[position - 1];
  const previous = Math.max(0, position - 1);
  const firstFrame = previous - (previous % countFramesPerLayout(program));
  const stage = useMemo(
    () => createStage({ program, looks, run, broken }, firstFrame),
    [program, looks, run, broken, firstFrame],
  );
  const flight = useMemo(() => event && leg && getFlight(stage, event, leg), [stage, event, leg]);
  const isAtEnd = !leg && position === run?.events.length;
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
        <SvgShapes shapes={drawDesign(stage, position, leg)} />
        {event && flight && <FlyingMessage flight={flight} durationMs={getFlightMs(event)} />}
        {isAtEnd && renderOverlay?.(stage)}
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

interface ReplayControlsProps {
  run: RunDescription;
  replay: Replay;
  /** The text of the running card, for a board that is too narrow to show its cards beside the stage. */
  card?: string | undefined;
}

export function ReplayControls({ run: { events }, replay, card }: ReplayControlsProps) {
  const { position, isPlaying, seek, toggle } = replay;
  const event = events[position - 1];
  const isLast = position === events.length;
  return (
    <div className={styles.controls}>
      <div className={styles.narration}>
        {card && !(isLast && !isPlaying) && (
          <p className={styles.card} data-part="running-card">
            {`Card: ${card}`}
          </p>
        )}
        <EventCaption event={event} isLive={!isPlaying} />
      </div>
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
        <Button variant="quiet" unavailable={isLast && !isPlaying} onClick={() => seek(events.length)}>
          Skip to end
        </Button>
      </div>
    </div>
  );
}
