/** The rows of a figure: tools, stage, one sentence, the outcomes, the play row and the settings. */

import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import {
  BackIcon,
  Button,
  CloseIcon,
  CrashIcon,
  cx,
  DelayIcon,
  DropIcon,
  HealIcon,
  IconButton,
  PartitionIcon,
  PauseIcon,
  PlayIcon,
  RestartIcon,
  StepIcon,
} from '#/web/ui';
import { FigureMenu } from '../controls/FigureMenu';
import { PrimaryControls } from '../controls/PrimaryControls';
import { layOutSettings } from '../controls/settings-layout';
import { LazyDetails } from '../details/LazyDetails';
import { useDetails } from '../details/use-details';
import { DETAILS_PARTS, type FigurePart } from '../figure-parts';
import { type FigureContentProps, focusMenu } from '../figure-props';
import { useRun, useRunState } from '../run';
import { TimestampsProvider } from '../timeline/timestamps';
import { useReducedMotion } from '../use-reduced-motion';
import { findFailingKnobs, isResting, repair } from './edit-faults';
import { FaultStage } from './FaultStage';
import type { StageTool } from './gestures';
import { OutcomeStrip, Tiles } from './Outcomes';
import { Scrubber } from './Scrubber';
import styles from './StageFigure.module.css';
import { Story } from './Story';
import { listRepairs } from './stage-actions';
import { createStageModel } from './stage-model';

const TOOL_LABELS = { crash: 'Crash', partition: 'Partition', delay: 'Delay', drop: 'Drop' } as const;

const TOOL_ICONS = {
  crash: <CrashIcon size={18} />,
  partition: <PartitionIcon size={18} />,
  delay: <DelayIcon size={18} />,
  drop: <DropIcon size={18} />,
};

const TOOL_HINTS: Readonly<Record<StageTool, string>> = {
  crash: 'Pick a node to crash or restart.',
  partition: 'Draw a line across links, or pick a node to cut off.',
  delay: 'Drag a link to the side to delay it. Further is slower.',
  drop: 'Pick a message, or a link to choose from its messages.',
  menu: 'Pick a node, link or message to see all its faults.',
};

const GESTURE_HINTS = {
  crash: 'Click a node to crash it.',
  partition: 'Draw a line to cut.',
  delay: 'Pull a link to delay.',
  drop: 'Click a message to drop it.',
};

function RepairButton({ onRepair }: { onRepair: () => void }) {
  const run = useRun();
  // Faults change only with pinned entries, so this is cheap between them.
  const key = useRunState(
    (s) => `${s.revision} ${run.pinnedEntries().at(-1)?.id} ${s.hasEnded} ${s.narration === 'off'}`,
  );
  const cache = useRef({ key: '', hasFaults: false });
  const getRepairs = () => listRepairs(createStageModel(run, 'wide'));
  const hasFaults = () =>
    getRepairs().length > 0 ||
    findFailingKnobs(run).length > 0 ||
    (isResting(run) && run.userCommands().some(({ command }) => 'message' in command));
  if (cache.current.key !== key)
    cache.current = { key, hasFaults: run.store.getState().narration === 'off' && hasFaults() };
  if (!cache.current.hasFaults) return null;
  const repairAll = () => {
    onRepair();
    repair(run, getRepairs(), true);
  };
  return (
    <button
      type="button"
      className={cx(styles.tool, styles.repair)}
      data-control="Repair all"
      onClick={repairAll}
    >
      <HealIcon size={18} />
      Repair all
    </button>
  );
}

function PlayControls({ children }: { children: ReactNode }) {
  const run = useRun();
  const isPlaying = useRunState((s) => s.mode === 'playing' || s.narration === 'holding');
  const hasEnded = useRunState((s) => s.hasEnded && s.narration === 'off');
  const Icon = isPlaying ? PauseIcon : hasEnded ? RestartIcon : PlayIcon;
  return (
    <div className={styles.play} data-part="play">
      <IconButton
        variant="primary"
        className={styles.playButton}
        label={isPlaying ? 'Pause' : hasEnded ? 'Play again' : 'Play'}
        data-control="Play"
        icon={<Icon size={18} />}
        onClick={() => (isPlaying ? run.pause() : run.play())}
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
  prediction,
  violationAt,
  share,
  savedRuns,
  task,
}: FigureContentProps) {
  const run = useRun();
  const details = useDetails(run);
  const [tool, setTool] = useState<StageTool | null>(null);
  const wasPlaying = useRef(false);
  const prefersReducedMotion = useReducedMotion();
  useEffect(() => run.setPrefersStills(prefersReducedMotion), [run, prefersReducedMotion]);

  const isPartVisible = (part: FigurePart) => !hide.includes(part);
  const isLab = size === 'lab';
  const canBreak = !locked && isPartVisible('faults');
  const hasDetails = size !== 'small' && !isPresenting && DETAILS_PARTS.some(isPartVisible);
  const hasSettings =
    !locked && isPartVisible('knobs') && layOutSettings(run.scenario, isLab).overflow.length > 0;
  const mainTools = canBreak ? (Object.keys(TOOL_LABELS) as (keyof typeof TOOL_LABELS)[]) : [];

  /** Messages stand still while one is being picked. */
  function pick(next: StageTool | null): void {
    const stopsTime = (candidate: StageTool | null) => candidate === 'drop' || candidate === 'menu';
    if (stopsTime(next) && !stopsTime(tool)) {
      wasPlaying.current = run.store.getState().mode === 'playing';
      run.pause();
    } else if (!stopsTime(next) && stopsTime(tool) && wasPlaying.current) run.play();
    setTool(next);
  }
  function closeDetails(): void {
    details.close();
    focusMenu(figureRef);
  }
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || (event.target as Element).closest('[popover]')) return;
    if (tool) pick(null);
    else if (details.isOpen) closeDetails();
  }
  /** A target's button may disappear with its tool, so the tool takes the focus back. */
  function onAct(): void {
    const figure = figureRef.current;
    if (tool && document.activeElement?.matches(':focus-visible'))
      figure?.querySelector<HTMLElement>(tool === 'menu' ? '[data-menu]' : '[aria-pressed=true]')?.focus();
    setTool(null);
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape for the controls inside.
    <div
      className={cx(styles.rows, isPresenting && styles.presenting)}
      onKeyDown={onKeyDown}
      data-mode={run.tries ? 'tries' : 'steady'}
    >
      <div className={styles.tools} data-part="tools">
        {mainTools.map((name) => (
          <button
            key={name}
            type="button"
            className={styles.tool}
            aria-pressed={tool === name}
            data-control={TOOL_LABELS[name]}
            onClick={() => pick(tool === name ? null : name)}
          >
            {TOOL_ICONS[name]}
            {TOOL_LABELS[name]}
          </button>
        ))}
        <p className={cx(styles.hint, tool !== null && styles.activeHint)} aria-live="polite">
          {tool
            ? TOOL_HINTS[tool]
            : mainTools
                .slice(0, 3)
                .map((name) => GESTURE_HINTS[name])
                .join(' ')}
        </p>
        {canBreak && <RepairButton onRepair={() => focusMenu(figureRef)} />}
        <FigureMenu
          share={size === 'small' || isPresenting ? undefined : share}
          onOtherFaults={canBreak ? () => pick('menu') : undefined}
          onStartOver={run.narrationStops.length > 0 ? run.replayNarration : () => run.restoreDefaults()}
          onDetails={hasDetails ? () => details.update({ isOpen: true }) : undefined}
          onSettings={
            hasDetails && hasSettings
              ? () => details.update({ isOpen: true, section: 'settings' })
              : undefined
          }
          onFullScreen={
            size === 'small' || isPresenting
              ? undefined
              : () => void figureRef.current?.requestFullscreen?.().catch(() => {})
          }
        />
      </div>
      <div className={styles.stage} data-part="stage-row" inert={details.isOpen && details.isExpanded}>
        <FaultStage tool={tool} isReadOnly={!canBreak} onAct={onAct} />
      </div>
      <Story {...{ prediction, isPresenting }}>{run.tries ? !locked && <Tiles /> : <OutcomeStrip />}</Story>
      {hasDetails && details.isOpen && (
        <div className={cx(styles.drawer, details.isExpanded && styles.expanded)} data-part="drawer">
          <Button
            variant="quiet"
            className={styles.close}
            icon={<CloseIcon size={16} />}
            aria-label="Close details"
            onClick={closeDetails}
          >
            Details
          </Button>
          <TimestampsProvider>
            <LazyDetails {...{ details, isPartVisible, locked, isLab, savedRuns }} />
          </TimestampsProvider>
        </div>
      )}
      {isPartVisible('playback') && (
        <PlayControls>
          <Scrubber hasMarkers={!locked} violationAt={violationAt} />
        </PlayControls>
      )}
      <div className={styles.settings}>
        {!locked && isPartVisible('controls') && <PrimaryControls isLab={isLab} />}
      </div>
      {task && <div className={styles.task}>{task}</div>}
    </div>
  );
}
