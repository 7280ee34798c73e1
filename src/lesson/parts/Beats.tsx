/**
 * The story of a run in steps: Next plays on to the next moment that matters and says what has happened there. Text and run
 * move together; moving the head of the run, or pressing a step, opens that step.
 */

import { useEffect, useMemo } from 'react';
import type { QuestionOf } from '#/course/verify/answer-key';
import { stillSize, timeText } from '#/figure';
import { Button, cx, StepIcon } from '#/ui';
import { useLesson } from '../page/LessonContext';
import { useStanding } from '../page/use-flow';
import { useTurn } from '../page/use-turn';
import { usePlayerState } from '../players/use-player';
import { useLessonProgress } from '../progress/use-progress';
import { Feedback } from '../questions/Feedback';
import styles from './Beats.module.css';
import { STORY_ID } from './story-id';
import { stillPreferred } from './telling';
import { storyAnswers } from './use-predicted-run';

export function Beats() {
  const { story, data, did, base, slug } = useLesson();
  const { beats } = data.story;
  const size = stillSize(data.scenario);
  const turn = useMemo(
    () => ({
      player: story,
      label: 'The run, step by step',
      told: true,
      hint: 'Set by the story. Move one to try your own run.',
    }),
    [story],
  );
  const { ref, show } = useTurn(turn);
  const beat = usePlayerState(story, (state) => state.beat ?? -1);
  const playing = usePlayerState(story, (state) => state.mode === 'playing');
  const run = usePlayerState(story, (state) => `${state.run} ${state.branch}`);
  const times = useMemo(() => (run === '' ? [] : story.beatTimes()), [story, run]);
  const own = times.some((at) => at === null) || story.isChanged();
  // The steps tell the story's run. Of a run with other settings they may be false.
  const step = own ? -1 : beat;
  const last = beats.length - 1;

  useEffect(() => {
    if (beat < 0) return;
    const told = beat === last;
    did({ type: told ? 'LAST_BEAT' : 'BEAT' }, (kept) => {
      const reached = Math.max(kept.beats, beat + 1);
      if (reached === kept.beats && (kept.told || !told)) return kept;
      return { ...kept, beats: reached, told: kept.told || told };
    });
  }, [beat, last, did]);

  function go(to: number, at: 'once' | 'in time'): void {
    show();
    if (own) story.restore();
    if (at === 'once') story.toBeat(to);
    // Pressed again while it plays, or with motion turned off, it is there at once.
    else story.nextBeat(playing || stillPreferred());
  }

  return (
    <div ref={ref} data-part="beats">
      <Predicted />
      <section id={STORY_ID} tabIndex={-1} className={styles.story} aria-label="The run, step by step">
        <ol className={styles.steps}>
          {beats.map(({ title, caption }, i) => (
            <li key={caption} className={cx(i < step && styles.was, i === step && styles.now)}>
              <button
                type="button"
                className={styles.step}
                aria-current={i === step ? 'step' : undefined}
                onClick={() => go(i, 'once')}
              >
                <span className={styles.title}>{title ?? caption}</span>
                <span className={styles.time}>{own || times[i] == null ? '' : timeText(times[i] ?? 0)}</span>
              </button>
              <p className={styles.caption}>{caption}</p>
              {/* Fetched only where it is seen: on paper, and without scripts. */}
              <img
                className={styles.still}
                src={`${base}learn/${slug}/step-${i + 1}.svg`}
                alt={`The figure at step ${i + 1}: ${title ?? caption}`}
                loading="lazy"
                {...size}
              />
            </li>
          ))}
        </ol>
        <p className="visually-hidden" aria-live="polite">
          {beats[step]?.caption}
        </p>
        <div className={styles.acts}>
          <Button
            variant="primary"
            className={styles.next}
            data-next=""
            onClick={() => go(beat >= last ? -1 : beat, beat >= last ? 'once' : 'in time')}
          >
            {own ? 'Back to the story' : beat >= last ? 'From the start' : 'Next'}
            {!own && beat < last && <StepIcon size={18} />}
          </Button>
          <Button unavailable={beat < 0} onClick={() => go(beat - 1, 'once')}>
            Back
          </Button>
          <span className={styles.place}>
            {own
              ? 'Your own run'
              : beat < 0
                ? `${beats.length} steps`
                : `Step ${beat + 1} of ${beats.length}`}
          </span>
        </div>
      </section>
      <Reconciled />
    </div>
  );
}

/** What was predicted, before the run has answered. */
function Predicted() {
  const { data, slug } = useLesson();
  const kept = useLessonProgress(slug).bet;
  const bet = data.bet as QuestionOf<'predict'>;
  const chosen = bet.options.find(({ id }) => id === kept?.option);
  const told = useStanding('story') === 'told';
  if (!chosen || told || !storyAnswers(data)) return null;
  return (
    <p className={styles.predicted}>
      You predicted: <b>{chosen.text.replace(/\.$/, '')}</b>. Press <b>Next</b> until the last step to see if
      you were right.
    </p>
  );
}

/** Prediction against run, once the story has been told. */
function Reconciled() {
  const { data, slug, did } = useLesson();
  const kept = useLessonProgress(slug).bet;
  const bet = useStanding('bet');
  const told = useStanding('story') === 'told';
  const open = kept !== null && bet !== 'open' && told;
  useEffect(() => {
    if (!open || bet === 'reconciled') return;
    did({ type: 'RECONCILE' }, (lesson) => ({ ...lesson, reconciled: true }));
  }, [open, bet, did]);
  return (
    <div aria-live="polite" className={styles.verdict} data-part="reconcile">
      {open && kept && storyAnswers(data) && (
        <Feedback question={data.bet as QuestionOf<'predict'>} chosen={kept.option} />
      )}
    </div>
  );
}
