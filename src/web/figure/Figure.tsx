/** An interactive view of one run: the stage if its scenario has a scene, and otherwise cards. */

import { type KeyboardEvent, type RefObject, useEffect, useId, useMemo, useRef, useState } from 'react';
import { Button, CloseIcon, cx, ErrorBoundary, type Failure, Notice } from '#/web/ui';
import { Stage } from './cards/Stage';
import { FigureMenu } from './controls/FigureMenu';
import { PlaybackBar } from './controls/PlaybackBar';
import { PrimaryControls } from './controls/PrimaryControls';
import { layOutSettings } from './controls/settings-layout';
import { handleRemoteKey, handleShortcut } from './controls/shortcuts';
import { LazyDetails } from './details/LazyDetails';
import { useDetails } from './details/use-details';
import styles from './Figure.module.css';
import { FaultToolbar } from './faults/FaultToolbar';
import { FaultPickerProvider, useFaultPickerState } from './faults/fault-picker';
import { DETAILS_PARTS, type FigurePart } from './figure-parts';
import { type FigureContentProps, type FigureProps, focusMenu } from './figure-props';
import { Caption } from './narration/Caption';
import { hasChart } from './narration/narration-state';
import type { ConsistencyStatus } from './panels/consistency/ConsistencyPanel';
import { EventAnnouncer } from './panels/EventAnnouncer';
import { ResultLine } from './panels/ResultLine';
import { type Run, RunProvider, useRun, useRunState } from './run';
import { StageFigure } from './stage/StageFigure';
import { Timeline, type TimelineHandle } from './timeline/Timeline';
import { TimestampsProvider } from './timeline/timestamps';
import { useReportVisibility } from './use-report-visibility';
import { useSavedSpeed } from './use-saved-speed';

/** Has a natural height, unless an ancestor sets `--figure-height`. The stage and the timeline then adapt. */
export function Figure({ run, label, caption, className, ...rest }: FigureProps) {
  const figureRef = useRef<HTMLElement>(null);
  const id = useId();
  useReportVisibility(figureRef, run);
  useSavedSpeed(run);
  const isPresenting = useIsPresenting(figureRef);
  const onKeyDown = (event: KeyboardEvent) => {
    if (figureRef.current?.contains(event.target as Node)) handleShortcut(event, run);
  };
  return (
    <RunProvider value={run}>
      <figure
        ref={figureRef}
        // In full screen, the figure itself takes focus to receive a presentation remote's keys.
        tabIndex={isPresenting ? -1 : undefined}
        className={cx(
          styles.figure,
          rest.size === 'small' && styles.small,
          isPresenting && styles.presenting,
          className,
        )}
        aria-label={label ?? run.scenario.title}
        aria-describedby={`${id}about`}
        data-part="figure"
        onKeyDownCapture={isPresenting ? (event) => handleRemoteKey(event, run) : undefined}
        onKeyDown={onKeyDown}
      >
        <p id={`${id}about`} className="visually-hidden">
          {run.scenario.summary}
        </p>
        <ErrorBoundary fallback={(failure) => <FigureError run={run} {...failure} />}>
          <FigureContent {...rest} figureRef={figureRef} isPresenting={isPresenting} />
        </ErrorBoundary>
        {caption && <figcaption className={styles.caption}>{caption}</figcaption>}
      </figure>
    </RunProvider>
  );
}

function FigureContent(props: FigureContentProps) {
  const { scene } = useRun();
  const paintError = useRunState((s) => s.paintError);
  if (paintError !== null) throw paintError;
  return (
    <>
      {props.isPresenting && <PresentationHeader />}
      {scene ? <StageFigure {...props} /> : <CardFigure {...props} />}
    </>
  );
}

/**
 * From top to bottom: the fault toolbar, the cards, the result, the timeline, the play row and the settings. The
 * Details drawer opens over the timeline's lanes.
 */
function CardFigure({
  figureRef,
  isPresenting,
  size = 'lesson',
  primaryKnobs,
  hint,
  tools,
  controls,
  hide = [],
  locked = false,
  prediction,
  violationAt,
  markerTimes,
  share,
  savedRuns,
}: FigureContentProps) {
  const run = useRun();
  const details = useDetails(run);
  const [consistency, setConsistency] = useState<ConsistencyStatus>();
  // The annotations outlive the drawer that chose them, but belong to one branch.
  const branchKey = useRunState((s) => `${s.recordingId} ${s.branch}`);
  const picker = useFaultPickerState(run, figureRef);
  const isPartVisible = (part: FigurePart) => !hide.includes(part);
  const isLab = size === 'lab';
  const hasDetails = size !== 'small' && !isPresenting && DETAILS_PARTS.some(isPartVisible);
  const showsDetails = hasDetails && details.isOpen;
  // A picked tool needs its targets on the stage.
  const isStageCovered = showsDetails && details.isExpanded && picker.tool === null;
  const isNarrated = useRunState((s) => s.narration !== 'off');
  const hasCaption = useRunState((s) => s.narrationStop >= 0);
  // The drawer takes the place of the captions.
  useEffect(() => {
    if (showsDetails) run.endNarration();
  }, [run, showsDetails]);
  const hasToolbar = isPartVisible('network') && !locked && isPartVisible('faults');
  const zoomRef = useRef<TimelineHandle>(null);

  const closeDetails = () => {
    details.close();
    focusMenu(figureRef);
  };
  const closeDetailsOnEscape = (event: KeyboardEvent) => {
    if (event.key === 'Escape' && !(event.target as Element).closest('[popover]')) closeDetails();
  };
  const zoomIn = () => {
    run.endNarration();
    zoomRef.current?.zoomIn();
  };
  // The browser may refuse, for example in an iframe.
  const enterFullScreen = () => void figureRef.current?.requestFullscreen?.().catch(() => {});
  const { overflow } = useMemo(
    () => layOutSettings(run.scenario, primaryKnobs, isLab),
    [run, primaryKnobs, isLab],
  );
  const hasSettings = hasDetails && !locked && isPartVisible('knobs') && overflow.length > 0;
  const menu = (
    <FigureMenu
      picker={hasToolbar && !tools ? picker : undefined}
      share={size === 'small' || isPresenting ? undefined : share}
      hasUndo={!locked}
      onDetails={hasDetails ? () => details.update({ isOpen: true }) : undefined}
      onSettings={hasSettings ? () => details.update({ isOpen: true, section: 'settings' }) : undefined}
      onZoom={isPartVisible('timeline') ? zoomIn : undefined}
      onFullScreen={size === 'small' || isPresenting ? undefined : enterFullScreen}
    />
  );
  const viewButtons = (showsDetails || !hasToolbar) && (
    <>
      {showsDetails && (
        <Button
          variant="quiet"
          icon={<CloseIcon size={16} />}
          aria-label="Close details"
          onClick={closeDetails}
        >
          Details
        </Button>
      )}
      {!hasToolbar && menu}
    </>
  );

  return (
    <TimestampsProvider>
      {isPartVisible('network') && (
        <FaultPickerProvider value={picker}>
          {hasToolbar && <FaultToolbar {...{ picker, hint, tools, menu }} />}
          <div className={cx(styles.stage, isStageCovered && styles.covered)} data-part="stage-row">
            <Stage readOnly={locked} onInspect={hasDetails ? details.inspect : undefined} />
          </div>
        </FaultPickerProvider>
      )}
      <div
        className={cx(
          styles.outcome,
          (showsDetails || isPartVisible('timeline')) && styles.withTimeline,
          isNarrated && !hasChart(run) && styles.withoutLanes,
          hasCaption && styles.withCaption,
        )}
        data-has-details={hasDetails || undefined}
        data-part="outcome"
      >
        <ResultLine showsReason offersRepair={!locked && isPartVisible('faults')} />
        {isNarrated && <Caption {...{ prediction, isPresenting }} />}
        {showsDetails && (
          // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape for the controls inside.
          <div className={styles.drawer} data-part="drawer" onKeyDown={closeDetailsOnEscape}>
            <LazyDetails
              {...{ details, isPartVisible, locked, isLab, primaryKnobs, savedRuns }}
              onConsistencyChange={setConsistency}
            />
          </div>
        )}
        {isPartVisible('timeline') && (
          <div className={styles.timeline} data-part="time-diagram">
            <Timeline
              ref={zoomRef}
              {...{ violationAt, markerTimes }}
              hidesFuture={isNarrated}
              isScrubberOnly={showsDetails || (isNarrated && !hasChart(run))}
              overlay={consistency?.branchKey === branchKey ? consistency.overlay : undefined}
            />
          </div>
        )}
      </div>
      {isPartVisible('playback') ? (
        <PlaybackBar isLab={isLab}>{viewButtons}</PlaybackBar>
      ) : (
        viewButtons && <div className={styles.viewButtons}>{viewButtons}</div>
      )}
      {controls ??
        (!locked && isPartVisible('controls') && <PrimaryControls knobs={primaryKnobs} isLab={isLab} />)}
      <EventAnnouncer verdicts={consistency?.verdictLabels} />
    </TimestampsProvider>
  );
}

/** Returns true while the figure is in full-screen presentation mode. */
function useIsPresenting(figureRef: RefObject<HTMLElement | null>): boolean {
  const [isPresenting, setIsPresenting] = useState(false);
  const wasPresenting = useRef(false);
  useEffect(() => {
    const onChange = () =>
      setIsPresenting(figureRef.current !== null && document.fullscreenElement === figureRef.current);
    document.addEventListener('fullscreenchange', onChange);
    return () => document.removeEventListener('fullscreenchange', onChange);
  }, [figureRef]);
  useEffect(() => {
    if (isPresenting) figureRef.current?.focus({ preventScroll: true });
    else if (wasPresenting.current) focusMenu(figureRef);
    wasPresenting.current = isPresenting;
  }, [isPresenting, figureRef]);
  return isPresenting;
}

function PresentationHeader() {
  const { scenario } = useRun();
  return (
    <div className={styles.presentationHeader}>
      <b>{scenario.title}</b>
      <span>Space: play</span>
      <span>Page Down, Page Up: next, back</span>
      <Button variant="quiet" onClick={() => void document.exitFullscreen()}>
        Leave full screen
      </Button>
    </div>
  );
}

/** The error boundary's fallback, with a button that resets the run. */
function FigureError({ run, message, retry }: Failure & { run: Run }) {
  const reload = () => {
    run.reset();
    retry();
  };
  return (
    <Notice
      tone="error"
      live="assertive"
      title="This figure stopped working"
      actions={<Button onClick={reload}>Reload the figure</Button>}
    >
      <p>This is a fault in the lab, not something you did. The rest of the page still works.</p>
      <p>The error says: {message}</p>
    </Notice>
  );
}
