/** The panel of “Find the breaking point”: a slider to commit to, and then the runs on both sides of the true point. */

import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import {
  type BreakingPoint,
  getSides,
  getSliderRange,
  parseResponse,
  toResponse,
} from '#/course/grading/breaking-point';
import { getQuestionState } from '#/course/grading/question-state';
import { getQuestionEnding } from '#/course/puzzles/timed-ending';
import { formatWithUnit } from '#/engine/scenario/knobs';
import { animationTicker } from '#/web/player';
import { CompactSlider } from '#/web/puzzle/controls/CompactSlider';
import { PlayButton, useTimedPlayback } from '#/web/puzzle/playback/playback';
import { Button } from '#/web/ui';
import { InlineCode } from '#/web/ui/InlineCode';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';
import { AnswerMark } from './AnswerMark';
import { AnswerTimeline } from './AnswerTimeline';
import styles from './BreakingPointPanel.module.css';
import { createQuestionPlayer } from './create-question-player';
import { AnswerVerdict, FeedbackLine, QuestionFrame } from './QuestionFrame';
import { QuestionRun } from './QuestionRun';
import type { QuestionPanelProps } from './question-panel-props';

type Props = QuestionPanelProps<BreakingPoint>;

/** How long the safe side's last frame stays, before the broken side plays. */
const BETWEEN_SIDES_MS = 1500;

/**
 * Which run the stage shows. `comparing` plays the safe side, and goes on to the broken one. `restored` is a saved
 * answer, and stands at the end of the broken side.
 */
type Phase = 'restored' | 'comparing' | 'safe' | 'broken';

/** Returns the player of a stop. Before the answer it stands at its start, and shows the setting without the outcome. */
function useStopRun(
  { question, lesson: { scenario: lessonScenario, module } }: Props,
  value: number,
  phase: Phase | null,
) {
  const isAnswered = phase !== null;
  const isAtEnd = phase === 'restored';
  const { player, stopUs } = useMemo(() => {
    const scenario = question.scene ? { ...lessonScenario, scene: question.scene } : lessonScenario;
    const variant = question.stops.find((stop) => stop.value === value)?.variant ?? {};
    const created = createQuestionPlayer({ scenario, module, ticker: animationTicker }, variant, undefined);
    const checks = [...question.safe.checks, ...question.broken.checks];
    const ending = isAnswered ? getQuestionEnding({ scenario, module, variant }, checks) : null;
    if (isAtEnd) created.seek(ending?.stopUs ?? created.endUs);
    return { player: created, stopUs: ending?.stopUs ?? null };
  }, [question, lessonScenario, module, value, isAnswered, isAtEnd]);
  return { player, stopUs, playback: useTimedPlayback(isAnswered ? player : null, stopUs, isAtEnd) };
}

interface ScaleProps {
  question: BreakingPoint;
  answer: number;
  /** Undefined for an answer that gets no verdict. */
  isCorrect: boolean | undefined;
}

/** The slider's range, divided at the breaking point, with the learner's answer on it. */
function Scale({ question, answer, isCorrect }: ScaleProps) {
  const { min, max } = getSliderRange(question);
  const sides = getSides(question).sort((a, b) => a.value - b.value);
  const toPercent = (value: number) => `${(100 * (value - min)) / (max - min)}%`;
  const split = toPercent(sides.reduce((sum, { value }) => sum + value / 2, 0));
  return (
    <div className={styles.scale}>
      <p>
        Your answer {isCorrect !== undefined && <AnswerMark isCorrect={isCorrect} />}{' '}
        <b>{formatWithUnit(answer, question.unit)}</b>
      </p>
      <svg aria-hidden="true">
        {sides.map(({ value, isBroken }, i) => (
          <line key={value} data-broken={isBroken} x1={split} x2={`${100 * i}%`} y1="16" y2="16" />
        ))}
        <circle cx={toPercent(answer)} cy="16" r="8" />
      </svg>
    </div>
  );
}

export function BreakingPointPanel(props: Props) {
  const { question, saved, onChange } = props;
  const [attempt] = getQuestionState(question, saved.responses).attempts;
  const answer = attempt && parseResponse(question, attempt.response);
  // An answer that was formerly right keeps its point, but “Right” would contradict the runs beside it.
  const isCorrect = attempt?.isCorrect && answer !== question.key ? undefined : attempt?.isCorrect;
  const tone = isCorrect ? 'success' : 'failure';
  const sides = getSides(question);
  const start = question.stops[0]?.value ?? 0;
  const [guess, setGuess] = useState(start);
  const [phase, setPhase] = useState<Phase>('restored');
  const [hintIndex, setHintIndex] = useState(saved.hints - 1);
  const prefersReducedMotion = useReducedMotion();
  const shownGuess = useDeferredValue(guess);
  const side = attempt && sides[phase === 'comparing' || phase === 'safe' ? 0 : 1];
  const { player, playback, stopUs } = useStopRun(props, side?.value ?? shownGuess, attempt ? phase : null);
  const hasEnded = playback?.state === 'ended';
  useEffect(() => {
    if (phase !== 'comparing' || !hasEnded) return;
    const timer = setTimeout(() => setPhase('broken'), BETWEEN_SIDES_MS);
    return () => clearTimeout(timer);
  }, [phase, hasEnded]);
  const format = (value: number) => formatWithUnit(value, question.unit);
  const hint = question.hints[hintIndex];

  function commit(): void {
    onChange({ hints: saved.hints, responses: [toResponse(question, guess)] });
    setPhase(prefersReducedMotion ? 'broken' : 'comparing');
  }

  function showHint(): void {
    const index = (hintIndex + 1) % question.hints.length;
    setHintIndex(index);
    if (index >= saved.hints) onChange({ responses: saved.responses, hints: index + 1 });
  }

  function renderFeedback() {
    if (!attempt) return hint && <FeedbackLine label="Hint:" text={hint} />;
    return (
      <>
        <FeedbackLine
          label={isCorrect === undefined ? 'You keep your point.' : <AnswerVerdict isCorrect={isCorrect} />}
          text={attempt.feedback}
        />
        <FeedbackLine label="Why:" text={question.reason}>
          {props.sectionUrl && !attempt.isCorrect && <a href={props.sectionUrl}>Reread the section</a>}
        </FeedbackLine>
      </>
    );
  }

  function renderWayOn() {
    return attempt ? (
      props.renderNext('primary')
    ) : (
      <Button variant="primary" data-part="commit" unavailable={guess === start} onClick={commit}>
        {guess === start ? 'Drag to where it first breaks' : `It breaks at ${format(guess)}`}
      </Button>
    );
  }

  return (
    <QuestionFrame
      title={`Find the breaking point: ${question.name}`}
      renderTitle={props.renderTitle}
      situation={question.situation && <InlineCode text={question.situation} />}
      question={<InlineCode text={question.question} />}
      stage={<QuestionRun player={player} playback={playback} />}
      timeline={
        attempt && (
          <AnswerTimeline player={player} chart={question.chart} stopUs={stopUs} isResultPending={false} />
        )
      }
      answers={
        answer !== undefined ? (
          <>
            <Scale question={question} answer={answer} isCorrect={isCorrect} />
            <fieldset className={styles.sides} aria-label="Which run the stage shows">
              {sides.map((each) => (
                <button
                  key={each.value}
                  type="button"
                  data-broken={each.isBroken}
                  aria-pressed={each === side}
                  onClick={() => setPhase(each.isBroken ? 'broken' : 'safe')}
                >
                  <b>{`${each.isBroken ? 'Breaks' : 'Holds'} at ${format(each.value)}`}</b> {each.text}
                </button>
              ))}
            </fieldset>
          </>
        ) : (
          <CompactSlider
            {...getSliderRange(question)}
            label={question.label}
            value={guess}
            format={format}
            onDrag={setGuess}
            onRelease={setGuess}
            onCancel={() => setGuess(start)}
          />
        )
      }
      tone={isCorrect === undefined ? undefined : tone}
      feedback={renderFeedback()}
      tools={
        playback ? (
          <PlayButton playback={playback} />
        ) : (
          !props.isExam && (
            <Button
              variant="quiet"
              unavailable={hint !== undefined && question.hints.length === 1}
              onClick={showHint}
            >
              Hint
            </Button>
          )
        )
      }
      next={renderWayOn()}
    />
  );
}
