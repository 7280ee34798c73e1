/** An interactive view of one run. */

import { type KeyboardEvent, type RefObject, useEffect, useId, useRef, useState } from 'react';
import { Button, cx, ErrorBoundary, type Failure, Notice } from '#/web/ui';
import { handleRemoteKey, handleShortcut } from './controls/shortcuts';
import styles from './Figure.module.css';
import { type FigureContentProps, type FigureProps, focusMenu } from './figure-props';
import { type Run, RunProvider, useRun, useRunState } from './run';
import { StageFigure } from './stage/StageFigure';
import { useReportVisibility } from './use-report-visibility';
import { useSavedSpeed } from './use-saved-speed';

/** Has a natural height, unless an ancestor sets `--figure-height`. The stage then adapts. */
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
        className={cx(styles.figure, isPresenting && styles.presenting, className)}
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
  const paintError = useRunState((s) => s.paintError);
  if (paintError !== null) throw paintError;
  return (
    <>
      {props.isPresenting && <PresentationHeader />}
      <StageFigure {...props} />
    </>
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
      <p>This is a fault in Faultline, not something you did. The rest of the page still works.</p>
      <details>
        <summary>Details for a bug report</summary>
        <p>The error says: {message}</p>
      </details>
    </Notice>
  );
}
