import { useCallback, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { Command } from '#/engine/sim';
import type { Selection } from '#/web/player';
import { cx } from '#/web/ui';
import { RejectionNotice } from '../controls/RejectionNotice';
import { useDisplayCursor } from '../cursor-hooks';
import { useFaultPicker } from '../faults/fault-picker';
import { formatNode } from '../format/names';
import { useSubject } from '../narration/narration-state';
import { Spotlight } from '../narration/Spotlight';
import { type Run, useRun, useRunState } from '../run';
import { useElementSize } from '../use-element-size';
import { getSizeKey } from './card-layout';
import { describeViews } from './describe-card';
import type { Size } from './geometry';
import { previewCommands } from './link-states';
import { MessageLayer, MovingMessages } from './MessageLayer';
import styles from './Stage.module.css';
import { CardLayer, type CardLayerProps, createScene } from './StageDrawing';
import { StaticStage } from './StaticStage';
import { layOutStage, STAGE_SIZES } from './stage-layout';
import { Targets } from './Targets';
import { useChangedKeys } from './use-changed-keys';

export interface StageProps {
  /** Draws the run, but offers no faults and no selection. */
  readOnly?: boolean | undefined;
  /** The stage's height on a phone in CSS pixels, if it isn't a lesson's. Sizes the prerendered drawing. */
  phoneHeight?: number;
  /** Called when a card, link or message is clicked while no fault tool is picked. It has been selected already. */
  onInspect?: ((selection: NonNullable<Selection>) => void) | undefined;
}

/** Draws nodes, links and messages. Fills its parent, which must have a definite height. */
export function Stage(props: StageProps) {
  const ref = useRef<HTMLDivElement>(null);
  const width = useElementSize(ref, 'clientWidth');
  const height = useElementSize(ref, 'clientHeight');
  const { desktop } = STAGE_SIZES;
  return (
    <div ref={ref} className={styles.stage} data-part="stage">
      {width === null || height === null ? (
        // The server doesn't know the window, so it draws each size, and CSS shows the one that fits.
        Object.entries(STAGE_SIZES).map(([name, size]) => (
          <StaticStage
            key={name}
            {...size}
            {...(name === 'phone' && props.phoneHeight && { height: props.phoneHeight })}
            hasChips={!props.readOnly}
            includeMetrics={false}
            className={cx(styles.layer, styles[name])}
          />
        ))
      ) : (
        <LiveStage {...props} width={width || desktop.width} height={height || desktop.height} />
      )}
    </div>
  );
}

/**
 * During playback, cards are redrawn at each event, and also at this interval if they show the time. Under load,
 * only at the interval.
 */
const CARD_INTERVAL_MS = { normal: 70, underLoad: 140 };

const SEEK_REDRAWS = 10;

/** Re-renders whenever the cards may have changed. */
function useCardUpdates(run: Run, dependsOnTime: boolean): void {
  const subscribe = useCallback(
    (listener: () => void) => {
      const unsubscribers = [run.onPaint(listener), run.store.subscribe(listener)];
      return () => {
        for (const unsubscribe of unsubscribers) unsubscribe();
      };
    },
    [run],
  );
  const getKey = () => {
    const { recordingId, branch, index, hasEnded, hasMetrics, seekTarget, explanation, mode } =
      run.store.getState();
    const key = [recordingId, branch, hasEnded, hasMetrics, explanation?.runKey].join();
    // Redrawing at every step of a long seek would slow the seek down.
    if (seekTarget !== null) return `${key} ${Math.floor((SEEK_REDRAWS * run.now()) / run.timeScale().end)}`;
    if (mode !== 'playing') return `${key} ${index} ${run.now()}`;
    const elapsedMs = run.playedMs();
    if (run.isMetered) return `${key} ${Math.floor(elapsedMs / CARD_INTERVAL_MS.underLoad)}`;
    return `${key} ${index} ${dependsOnTime && Math.floor(elapsedMs / CARD_INTERVAL_MS.normal)}`;
  };
  useSyncExternalStore(subscribe, getKey, getKey);
}

function LiveStage({ readOnly = false, onInspect, width, height }: StageProps & Size) {
  const run = useRun();
  const { scenario } = run;
  const isPlaying = useRunState((s) => s.mode === 'playing');
  const selection = useRunState((s) => s.selection);
  const isPicking = Boolean(useFaultPicker()?.tool);
  const subject = useSubject();
  const getCursorTime = useDisplayCursor();
  const [preview, setPreview] = useState<readonly Command[] | null>(null);

  const now = isPlaying ? getCursorTime() : run.now();
  const cards = run.cards(now);
  useCardUpdates(run, cards.dependsOnTime);
  const sizeKey = [...cards.nodes, ...(cards.groundTruth ? [cards.groundTruth] : [])].map(getSizeKey).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the layout depends only on the sizes of the cards.
  const layout = useMemo(
    () => layOutStage(scenario, cards, { width, height }, !readOnly),
    [scenario, sizeKey, width, height, readOnly],
  );
  const view = previewCommands(run.view(), preview ?? []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: under load, the rates also depend on the time.
  const scene = useMemo(
    () => createScene(run, layout, view, isPlaying),
    [run, layout, view, isPlaying, run.isMetered && now],
  );
  const isMoving = isPlaying && !run.isMetered;
  const messages = isMoving ? [] : scene.placeMessages(now);
  const ends = selection?.on === 'link' ? [selection.link.from, selection.link.to] : [];
  const selectedLink = layout.links.find(({ a, b }) => ends.includes(a) && ends.includes(b))?.key;
  const viewBox = `0 0 ${layout.width} ${layout.height}`;

  return (
    <>
      <svg className={styles.layer} viewBox={viewBox} aria-hidden="true">
        <LiveCardLayer {...{ scene, cards, selectedLink }} showsAllLinks={isPicking} />
      </svg>
      <svg
        className={cx(styles.layer, styles.messages)}
        viewBox={viewBox}
        aria-hidden="true"
        data-messages=""
      >
        {isMoving ? <MovingMessages scene={scene} /> : <MessageLayer messages={messages} />}
      </svg>
      {subject && <Spotlight {...{ subject, layout, cards, messages }} />}
      {readOnly ? (
        <ul className="visually-hidden">
          {cards.nodes.map(({ id, views }) => (
            <li key={id}>{`${formatNode(scenario, id)}: ${describeViews(views)}`}</li>
          ))}
        </ul>
      ) : (
        <>
          <Targets {...{ scene, cards, messages, isMoving, onInspect }} onPreview={setPreview} />
          <div className={styles.notice}>
            <RejectionNotice />
          </div>
        </>
      )}
      {cards.groundTruth && (
        <p className="visually-hidden">{`Only you see this: ${describeViews(cards.groundTruth.views)}`}</p>
      )}
    </>
  );
}

/** A component of its own, because `useChangedKeys` renders its caller twice at each event. */
function LiveCardLayer(props: Omit<CardLayerProps, 'changedKeys'>) {
  return <CardLayer {...props} changedKeys={useChangedKeys(props.cards)} />;
}
