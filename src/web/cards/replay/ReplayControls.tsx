import type { RunDescription } from '#/engine/designs/describe-run';
import {
  Button,
  ChevronLeftIcon,
  ChevronRightIcon,
  cx,
  IconButton,
  PauseIcon,
  PlayIcon,
  readAloud,
  useAnnouncement,
} from '#/web/ui';
import styles from './DesignStage.module.css';
import { KEY_STEP_LABELS } from './key-step';
import type { Replay } from './use-replay';

interface ReplayControlsProps {
  run: RunDescription;
  replay: Replay;
  /** In an attack by hand, the learner's moves drive the run. */
  hasButtons?: boolean;
}

const PLAY_LABELS = { playing: 'Pause', paused: 'Continue', ended: 'Replay' } as const;

/** Says what happens in the current event, and steps through the run. */
export function ReplayControls({ run: { events }, replay, hasButtons = true }: ReplayControlsProps) {
  const { position, leg, status, keyStep, seek, toggle } = replay;
  const event = events[position - 1];
  const isEnded = status === 'ended';
  const showsKeyStep = keyStep && (isEnded || (keyStep.index === position - 1 && !leg));
  // Playback is faster than speech, except where it holds.
  const isSilent = hasButtons && status === 'playing' && !showsKeyStep;
  const captionRef = useAnnouncement<HTMLParagraphElement>({
    read: (caption) => (isSilent ? '' : readAloud(caption)),
  });
  return (
    <div
      className={cx(styles.narration, hasButtons && !replay.isFinished && styles.sticky)}
      data-part="narration"
    >
      <p className={styles.caption} ref={captionRef} data-part="caption">
        {showsKeyStep ? (
          <span>
            <strong className={styles.keyLabel}>{KEY_STEP_LABELS[keyStep.kind]}</strong> {keyStep.text}
          </span>
        ) : (
          <span className={cx(event?.failure && styles.failure)}>{event?.text}</span>
        )}
      </p>
      {hasButtons && (
        <div className={styles.buttons}>
          <Button
            variant={status === 'paused' ? 'primary' : 'quiet'}
            data-move="play"
            icon={status === 'playing' ? <PauseIcon size={14} /> : <PlayIcon size={14} />}
            onClick={toggle}
          >
            {PLAY_LABELS[status]}
          </Button>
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
          <Button variant="quiet" unavailable={isEnded} onClick={() => seek(Infinity)}>
            Skip to end
          </Button>
        </div>
      )}
    </div>
  );
}
