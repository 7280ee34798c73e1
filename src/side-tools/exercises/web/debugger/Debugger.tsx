/** Steps through a run, forwards and back, one effect at a time. */

import { type CSSProperties, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { InlineCode } from '#/web/question/InlineCode';
import {
  BackIcon,
  Button,
  CollapseIcon,
  cx,
  ExpandIcon,
  IconButton,
  PauseIcon,
  PlayIcon,
  Range,
  StepIcon,
  Switch,
} from '#/web/ui';
import type { DebugStep, DebugTrace } from '../../model/debugger/debug-trace';
import { formatStepTime } from '../../model/debugger/format-step-time';
import type { Exercise } from '../../model/exercise';
import styles from './Debugger.module.css';
import { StepDiagram } from './StepDiagram';
import { StepPanels } from './StepPanels';
import { getWindow, isFault, listStops } from './trace-queries';

interface Props {
  trace: DebugTrace;
  nodes: Exercise['nodes'];
  /** The code that the run is of. Its current line is quoted, unless the editor shows it. */
  source: string;
  isSourceInView: boolean;
  /** The index of the step that has just happened. */
  cursor: number;
  onSeek: (index: number) => void;
  /** Scrolls the editor to one of the step's lines. */
  onShowFrame: (frame: number) => void;
  getName: (node: string) => string;
}

const MAX_FRAMES = 3;

/** Playback rests on what matters to the user or to a property, and hurries over the rest. */
function getDurationMs(step: DebugStep): number {
  if (isFault(step) || step.type === 'violation') return 1_600;
  return ['call', 'answer', 'output', 'loss', 'repair'].includes(step.type) ? 900 : 400;
}

export function Debugger({
  trace,
  nodes,
  source,
  isSourceInView,
  cursor,
  onSeek,
  onShowFrame,
  getName,
}: Props) {
  const [showsRoutine, setShowsRoutine] = useState(false);
  const [hasDiagram, setHasDiagram] = useState(true);
  const [isPlaying, setIsPlaying] = useState(false);
  const step = trace.steps[cursor];
  const routineCursor = step?.isRoutine ? cursor : -1;
  const stops = useMemo(
    () => listStops(trace, showsRoutine, routineCursor),
    [trace, showsRoutine, routineCursor],
  );
  const position = stops.indexOf(cursor);
  const [previous, next] = [stops[position - 1], stops[position + 1]];
  const drawn = useMemo(() => getWindow(stops, position), [stops, position]);
  // All times get the room of the longest, so that the slider keeps its size while it is dragged.
  const timeLength = useMemo(
    () => trace.steps.reduce((longest, { at }) => Math.max(longest, formatStepTime(at).length), 0),
    [trace],
  );
  const hasRoutine = trace.steps.some(({ isRoutine }) => isRoutine);

  const advance = useEffectEvent(() => (next === undefined ? setIsPlaying(false) : onSeek(next)));
  useEffect(() => {
    if (!isPlaying || !step) return;
    const timer = setTimeout(advance, getDurationMs(step));
    return () => clearTimeout(timer);
  }, [isPlaying, step]);

  function seek(index: number | undefined): void {
    setIsPlaying(false);
    if (index !== undefined) onSeek(index);
  }

  function togglePlayback(): void {
    if (!isPlaying && next === undefined) onSeek(stops[0] ?? 0);
    setIsPlaying(!isPlaying);
  }

  const lines = step?.type === 'crash' ? [] : (step?.lines ?? []);
  const [line] = lines;
  const time = formatStepTime(step?.at ?? 0);
  const message = trace.messages[step?.message ?? -1];
  const otherEnd = (step?.type === 'send' ? message?.endedIn : message?.sentIn) ?? null;
  const endLabel = message?.fate === 'lost' ? 'Go to its loss' : 'Go to its arrival';

  return (
    <div
      className={styles.debugger}
      data-part="debugger"
      // biome-ignore lint/nursery/noInlineStyles: the debugger is never prerendered.
      style={{ '--time-width': `${0.85 * timeLength}ch` } as CSSProperties}
    >
      <div className={cx(styles.well, hasDiagram && styles.withDiagram)}>
        {hasDiagram && (
          <StepDiagram trace={trace} indexes={drawn} nodes={nodes} cursor={cursor} onSeek={seek} />
        )}
        <div className={styles.captionRow}>
          <p
            className={styles.caption}
            data-part="step"
            data-type={step?.type}
            aria-live={isPlaying ? 'off' : 'polite'}
            aria-atomic="true"
          >
            <b>
              <InlineCode text={step?.text ?? 'Nothing happens in this run'} />
            </b>{' '}
            {isSourceInView &&
              lines.slice(0, MAX_FRAMES).map((number, frame) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: a frame is its position.
                <span key={frame} className={styles.aside}>
                  {frame > 0 && 'from '}
                  <button type="button" className={styles.frame} onClick={() => onShowFrame(frame)}>
                    line {number}
                  </button>{' '}
                </span>
              ))}
            {message?.body && <code translate="no">{message.body}</code>}
          </p>
          {otherEnd !== null && (
            <Button variant="quiet" onClick={() => seek(otherEnd)}>
              {step?.type === 'send' ? endLabel : 'Go to the send'}
            </Button>
          )}
        </div>
        {!isSourceInView && (
          <p className={styles.quote} data-part="step-line" translate="no">
            {line && (
              <>
                <span className={styles.aside}>Line {lines.slice(0, MAX_FRAMES).join(' ← ')}</span>{' '}
                <code>{source.split('\n')[line - 1]?.trim()}</code>
              </>
            )}
          </p>
        )}
        <div className={styles.transport}>
          <Button
            variant="primary"
            className={styles.play}
            icon={isPlaying ? <PauseIcon size={16} /> : <PlayIcon size={16} />}
            onClick={togglePlayback}
          >
            {isPlaying ? 'Pause' : 'Play'}
          </Button>
          <Button
            variant="quiet"
            icon={<BackIcon size={16} />}
            unavailable={previous === undefined}
            onClick={() => seek(previous)}
          >
            Back
          </Button>
          <Button
            variant="quiet"
            icon={<StepIcon size={16} />}
            unavailable={next === undefined}
            onClick={() => seek(next)}
          >
            Step
          </Button>
          <span className={styles.slider}>
            <svg aria-hidden="true">
              <line x2="100%" y1="50%" y2="50%" />
              {stops.map((index, i) => {
                const marked = trace.steps[index] as DebugStep;
                return (
                  (isFault(marked) || marked.type === 'violation') && (
                    <circle
                      key={index}
                      data-type={marked.type}
                      cx={`${(100 * i) / Math.max(1, stops.length - 1)}%`}
                      cy="50%"
                      r={4}
                    />
                  )
                );
              })}
            </svg>
            <Range
              aria-label="Step of the run"
              aria-valuetext={`${position + 1} of ${stops.length}, at ${time}`}
              max={stops.length - 1}
              value={position}
              onChange={(event) => seek(stops[event.currentTarget.valueAsNumber])}
            />
          </span>
          <span className={cx(styles.time, styles.readout)}>{time}</span>
        </div>
      </div>
      <StepPanels trace={trace} stops={stops} nodes={nodes} cursor={cursor} getName={getName} onSeek={seek}>
        {hasRoutine && (
          <Switch
            label={
              <>
                Heartbeats<span className="visually-hidden"> and other repeats</span>
              </>
            }
            className={styles.routine}
            checked={showsRoutine}
            onChange={setShowsRoutine}
          />
        )}
        <IconButton
          label={hasDiagram ? 'Hide the diagram' : 'Show the diagram'}
          title={hasDiagram ? 'Hide the diagram' : 'Show the diagram'}
          className={styles.expand}
          icon={hasDiagram ? <ExpandIcon size={16} /> : <CollapseIcon size={16} />}
          onClick={() => setHasDiagram(!hasDiagram)}
        />
      </StepPanels>
      {trace.isTruncated && <p className={styles.hint}>The run is long, so some steps are left out.</p>}
    </div>
  );
}
