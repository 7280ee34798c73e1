/** The rows of a figure: tools, stage, one sentence, the outcomes, the play row and the settings. */

import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import {
  BackIcon,
  Button,
  CloseIcon,
  cx,
  IconButton,
  PauseIcon,
  PlayIcon,
  ResetIcon,
  RestartIcon,
  StepIcon,
  UndoIcon,
} from '#/web/ui';
import { FigureMenu } from '../controls/FigureMenu';
import { PrimaryControls } from '../controls/PrimaryControls';
import { layOutSettings } from '../controls/settings-layout';
import { LazyDetails } from '../details/LazyDetails';
import { type SectionId, useDetails } from '../details/use-details';
import { useDrawerPlacement } from '../details/use-drawer-placement';
import { DETAILS_PARTS, type FigurePart } from '../figure-parts';
import { type FigureContentProps, focusMenu, focusPlay } from '../figure-props';
import { useRun, useRunState } from '../run';
import { TimestampsProvider } from '../timeline/timestamps';
import { useIsPhone } from '../use-is-phone';
import { useReducedMotion } from '../use-reduced-motion';
import { FaultStage } from './FaultStage';
import type { StageTool } from './gestures';
import { Scrubber } from './Scrubber';
import styles from './StageFigure.module.css';
import { Story } from './Story';
import { getToolHint, MAIN_TOOLS, TOOL_ICONS, TOOL_LABELS } from './stage-tools';

const GESTURE_HINT = 'Click a node to crash it. Draw a line to cut. Drag a link to delay.';

function HistoryButtons({ onReset }: { onReset: () => void }) {
  const run = useRun();
  const canUndo = useRunState(run.canUndo);
  const className = cx(styles.tool, styles.quietTool);
  return (
    <>
      <button
        type="button"
        className={className}
        data-control="Undo"
        aria-disabled={!canUndo}
        onClick={run.undo}
      >
        <UndoIcon size={18} />
        Undo
      </button>
      <button type="button" className={className} data-control="Reset" onClick={onReset}>
        <ResetIcon size={18} />
        Reset
      </button>
    </>
  );
}

function PlayControls({ isHidden, children }: { isHidden: boolean; children: ReactNode }) {
  const run = useRun();
  const isPlaying = useRunState((s) => s.mode === 'playing');
  const hasEnded = useRunState((s) => s.hasEnded && s.narration === 'off');
  const paused = hasEnded ? { Icon: RestartIcon, label: 'Play again' } : { Icon: PlayIcon, label: 'Play' };
  const { Icon, label } = isPlaying ? { Icon: PauseIcon, label: 'Pause' } : paused;
  return (
    <div className={cx(styles.play, isHidden && styles.deferred)} data-part="play">
      <IconButton
        variant="primary"
        className={styles.playButton}
        label={label}
        data-control="Play"
        icon={<Icon size={18} />}
        onClick={() => (isPlaying ? run.toggle() : run.play())}
      />
      <IconButton
        label="Back"
        data-control="Back"
        icon={<BackIcon size={18} />}
        onClick={() => run.stepBack()}
      />
      <IconButton
        label="Step"
        data-control="Step"
        icon={<StepIcon size={18} />}
        unavailable={hasEnded}
        onClick={() => run.step()}
      />
      {children}
    </div>
  );
}

export function StageFigure({
  figureRef,
  isPresenting,
  size = 'lesson',
  hide = [],
  locked = false,
  opensTimeline = false,
  prediction,
  violationAt,
  share,
  savedRuns,
  task,
}: FigureContentProps) {
  const run = useRun();
  const details = useDetails(run, opensTimeline && (run.isMetered || !run.scene.sampleEvery));
  const rowsRef = useRef<HTMLDivElement>(null);
  const stageRef = useRef<HTMLDivElement>(null);
  const drawerRef = useRef<HTMLDivElement>(null);
  const drawerPlacement = useDrawerPlacement(rowsRef);
  const [tool, setTool] = useState<StageTool | null>(null);
  const [pickedAtRevision, setPickedAtRevision] = useState<number | null>(null);
  // A tool's hint covers the result on a phone, so it gives way to the first change.
  const isToolNew = useRunState((s) => s.revision === pickedAtRevision);
  const wasPlaying = useRef(false);
  const hasActed = useRef(false);
  const isReady = useRunState((s) => s.narration === 'ready');
  const isNarrating = useRunState((s) => s.narration !== 'off');
  const [isFirstStory, setIsFirstStory] = useState(isReady);
  if (isFirstStory && !isNarrating) setIsFirstStory(false);
  // An opening starts with few controls. The others keep their places, so that nothing moves when they appear.
  const [isCalm, setIsCalm] = useState(isReady);
  if (isCalm && !isReady) setIsCalm(false);
  // A phone has a task's controls above all that comes and goes, so that they stay under the finger.
  const pinned = useIsPhone() && !isPresenting ? task?.controls : null;
  const needed = task && !task.isAnswered && !isPresenting ? task.controls : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each start of a task picks its tool.
  useEffect(() => {
    // Without its tool, a line that starts on a link would pull that link.
    const needsTool = needed?.tool === 'partition' || matchMedia('(pointer: coarse)').matches;
    setTool(needsTool && needed?.isDrag ? needed.tool : null);
  }, [task?.key]);
  // With a tool picked, a swipe over the stage wouldn't scroll on to the article.
  useEffect(() => {
    if (task?.isAnswered && matchMedia('(pointer: coarse)').matches) setTool(null);
  }, [task?.isAnswered]);
  const prefersReducedMotion = useReducedMotion();
  useEffect(() => run.setPrefersStills(prefersReducedMotion), [run, prefersReducedMotion]);

  const isPartVisible = (part: FigurePart) => !hide.includes(part);
  const isLab = size === 'lab';
  const canBreak = !locked && isPartVisible('faults');
  const hasDetails = size !== 'small' && !isPresenting && DETAILS_PARTS.some(isPartVisible);
  const showsDetails = hasDetails && details.isOpen;
  const hasSettings =
    !locked && isPartVisible('knobs') && layOutSettings(run.scenario, isLab).overflow.length > 0;
  const mainTools = canBreak ? MAIN_TOOLS : [];

  /** Messages stand still while the first one is being picked. */
  function pick(next: StageTool | null): void {
    const stopsTime = (candidate: StageTool | null) => candidate === 'drop' || candidate === 'menu';
    const isStopped = isToolNew && stopsTime(tool);
    if (stopsTime(next) && !isStopped) {
      wasPlaying.current = run.store.getState().mode === 'playing';
      run.pause();
    } else if (!stopsTime(next) && isStopped && wasPlaying.current) run.play();
    setTool(next);
    setPickedAtRevision(run.store.getState().revision);
  }
  function reset(): void {
    setTool(null);
    // A presenter has no task buttons, and tells the story to each new audience.
    if (isPresenting && run.narrationStops.length > 0) run.resetNarration();
    else (task?.reset ?? run.restoreDefaults)();
  }
  function start(): void {
    // The play row must be visible before it can take the focus.
    flushSync(run.play);
    focusPlay(figureRef.current);
  }
  function openDetails(section: SectionId): void {
    flushSync(() => details.update({ isOpen: true, section }));
    drawerRef.current?.scrollIntoView({ block: 'nearest' });
    drawerRef.current?.querySelector<HTMLElement>('[role=tab][aria-selected=true]')?.focus();
  }
  function closeDetails(): void {
    details.close();
    focusMenu(figureRef);
  }
  /** Moves the keyboard's focus to Play if the focused button is about to disappear. */
  function keepFocus(): void {
    const focused = document.activeElement;
    if (!focused?.matches(':focus-visible')) return;
    requestAnimationFrame(() => {
      if (!focused.isConnected && document.activeElement === document.body) focusPlay(figureRef.current);
    });
  }
  function onKeyDown(event: KeyboardEvent): void {
    // A shortcut that moves the run removes the first screen's Play.
    if (isCalm) keepFocus();
    if (event.key !== 'Escape' || (event.target as Element).closest('[popover]')) return;
    // Where the timeline is part of the page, one Escape too many shouldn't remove it.
    const canClose = !opensTimeline || drawerRef.current?.contains(event.target as Node);
    if (tool) pick(null);
    else if (showsDetails && canClose) closeDetails();
  }
  /** A tool stays picked until it is pressed again. Only the list of other faults closes by itself. */
  function onAct(): void {
    if (tool === 'menu') setTool(null);
    // A phone's first screen ends above the result.
    if (!hasActed.current && !pinned && matchMedia('(pointer: coarse)').matches)
      figureRef.current?.scrollIntoView({ block: 'nearest' });
    hasActed.current = true;
    // The button of a repaired crack, or of a target without a tool, disappears with the focus.
    keepFocus();
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape for the controls inside.
    <div
      ref={rowsRef}
      className={cx(
        styles.rows,
        isPresenting && styles.presenting,
        isLab && styles.lab,
        pinned && styles.inTask,
        !isNarrating && styles.showsResult,
        task && !task.controls && !isNarrating && styles.freePlay,
        isCalm && styles.calm,
      )}
      onKeyDown={onKeyDown}
      data-details={showsDetails ? drawerPlacement : undefined}
      data-mode={run.tries ? 'tries' : 'steady'}
    >
      <div className={styles.tools} data-part="tools">
        {mainTools.map((name) => (
          <button
            key={name}
            type="button"
            className={cx(styles.tool, needed && needed.tool !== name && styles.unneeded)}
            aria-pressed={tool === name}
            data-control={TOOL_LABELS[name]}
            onClick={() => pick(tool === name ? null : name)}
          >
            {TOOL_ICONS[name]}
            {TOOL_LABELS[name]}
          </button>
        ))}
        <p className={cx(styles.hint, tool && isToolNew && styles.activeHint)} aria-live="polite">
          {tool ? getToolHint(tool, run.scene) : canBreak && GESTURE_HINT}
        </p>
        <div className={cx(styles.runControls, isCalm && styles.deferred)}>
          {!locked && <HistoryButtons onReset={reset} />}
          <FigureMenu
            share={size === 'small' || isPresenting ? undefined : share}
            onOtherFaults={canBreak ? () => pick('menu') : undefined}
            onDetails={hasDetails ? () => openDetails(details.section) : undefined}
            onSettings={hasDetails && hasSettings ? () => openDetails('settings') : undefined}
            onFullScreen={
              size === 'small' || isPresenting
                ? undefined
                : () => void figureRef.current?.requestFullscreen?.().catch(() => {})
            }
          />
        </div>
      </div>
      {isCalm && (
        <Button
          variant="primary"
          isLarge
          className={styles.start}
          data-part="start"
          icon={<PlayIcon size={18} />}
          onClick={start}
        >
          Play
        </Button>
      )}
      <div ref={stageRef} className={styles.stage} data-part="stage-row">
        <FaultStage tool={tool} isToolNew={isToolNew} isReadOnly={!canBreak} onAct={onAct} />
      </div>
      <Story prediction={prediction} isPresenting={isPresenting} task={task} isLocked={locked}>
        {task && pinned && (
          <div className={styles.pinned}>
            <div className={styles.task}>{task.text}</div>
            <PrimaryControls only={pinned} />
          </div>
        )}
      </Story>
      {isPartVisible('playback') && (
        <PlayControls isHidden={isCalm}>
          <Scrubber hasMarkers={!locked} violationAt={violationAt} />
        </PlayControls>
      )}
      {showsDetails && (
        <div ref={drawerRef} className={styles.drawer} data-part="drawer">
          <IconButton
            className={styles.close}
            label="Close details"
            icon={<CloseIcon size={16} />}
            onClick={closeDetails}
          />
          <TimestampsProvider>
            <LazyDetails
              details={details}
              isPartVisible={isPartVisible}
              locked={locked}
              isLab={isLab}
              savedRuns={savedRuns}
              revealStage={() => stageRef.current?.scrollIntoView({ block: 'nearest' })}
            />
          </TimestampsProvider>
        </div>
      )}
      <div className={styles.settings}>
        {!locked && isPartVisible('controls') && !(pinned && needed) && (
          <PrimaryControls except={pinned} isLab={isLab} isCalm={isFirstStory} />
        )}
      </div>
      {task && !pinned && <div className={cx(styles.task, isCalm && styles.deferred)}>{task.text}</div>}
    </div>
  );
}
