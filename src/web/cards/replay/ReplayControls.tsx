/** The parts of a frame that tell and control a design's run. */

import type { ReactNode } from 'react';
import type { RunDescription } from '#/engine/cards/describe-run';
import { PlayButton, SkipButton } from '#/web/puzzle/playback/playback';
import { ChevronLeftIcon, ChevronRightIcon, cx, IconButton, useAnnouncement } from '#/web/ui';
import styles from './DesignStage.module.css';
import { KEY_STEP_LABELS, type KeyStep } from './key-step';
import type { AttackReplay } from './use-replay';

interface ReplayProps {
  run: RunDescription;
  replay: AttackReplay;
}

const renderKeyStep = ({ kind, text }: KeyStep) => (
  <span data-part="caption" data-key-kind={kind}>
    <strong className={styles.keyLabel}>{KEY_STEP_LABELS[kind]}</strong> {text}
  </span>
);

/**
 * Says what happens in the current event, for the frame's sentence.
 * @param isByHand The learner's moves drive the run, so each event is announced.
 */
export function narrate({ events }: RunDescription, replay: AttackReplay, isByHand = false): ReactNode {
  const { position, leg, status, keyStep } = replay;
  if (keyStep?.index === position - 1 && !leg) return renderKeyStep(keyStep);
  const event = events[position - 1];
  return (
    // Playback is faster than speech, except where it holds.
    <span
      className={cx(event?.failure && styles.failure)}
      aria-hidden={status === 'playing' && !isByHand}
      data-part="caption"
    >
      {event?.text}
    </span>
  );
}

/** Stands below the stage at the end of a run, and names the step that the stage marks. */
export function KeyStepCaption({ replay: { status, keyStep } }: Pick<ReplayProps, 'replay'>) {
  const ref = useAnnouncement<HTMLParagraphElement>();
  return (
    <p ref={ref} className={styles.caption}>
      {status === 'ended' && keyStep && renderKeyStep(keyStep)}
    </p>
  );
}

/** Steps through the run, among the rail's controls. */
export function ReplayStepper({ run: { events }, replay: { position, status, seek } }: ReplayProps) {
  const isEnded = status === 'ended';
  return (
    <div className={styles.stepper}>
      <IconButton
        label="Previous event"
        icon={<ChevronLeftIcon />}
        unavailable={position <= 1}
        onClick={() => seek(isEnded ? position : position - 1)}
      />
      <span>{isEnded ? 'End' : `${position} of ${events.length}`}</span>
      <IconButton
        label="Next event"
        icon={<ChevronRightIcon />}
        unavailable={isEnded}
        onClick={() => seek(position + 1)}
      />
    </div>
  );
}

/** Begins the toolbar, as in every puzzle. Unavailable without a replay. */
export const ReplayButtons = ({ replay }: { replay: AttackReplay | null }) => (
  <>
    <PlayButton playback={replay && { state: replay.status, toggle: replay.toggle }} />
    <SkipButton playback={{ state: replay?.status ?? 'ended', skip: () => replay?.seek(Infinity) }} />
  </>
);
