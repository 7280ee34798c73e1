/** Asks one case of a skill, for a quiz or a drill. Give each case a React key of its own. */

import { type ReactElement, type ReactNode, useMemo, useState } from 'react';
import { formatConcurrentResponse } from '#/course/grading/concurrent-events';
import { NO_ORDER } from '#/course/grading/linearization-points';
import {
  getKey,
  getSkillState,
  getSolution,
  type SkillCase,
  type SkillState,
} from '#/course/grading/skill-grader';
import type { SkillStep } from '#/course/grading/skill-step';
import { formatList } from '#/engine/text';
import { Button } from '#/web/ui';
import { OptionButtons } from '../OptionButtons';
import { AnswerVerdict, FeedbackLine, QuestionFrame } from '../QuestionFrame';
import type { QuestionPanelProps } from '../question-panel-props';
import styles from './Skill.module.css';
import { SkillPicture } from './SkillPicture';
import { StampKeypad } from './StampKeypad';
import { useProof } from './use-proof';

const MISSES_BEFORE_SHOW_ME = 2;

interface ControlsProps {
  skillCase: SkillCase;
  state: SkillState;
  step: SkillStep;
  selected: readonly string[];
  onRespond: (response: string) => void;
}

/** The controls that aren't in the picture. */
function Controls({ skillCase, state, step, selected, onRespond }: ControlsProps): ReactElement | null {
  const options = step.options.map(({ id, text }) => ({ id, text, isStruck: state.struck.includes(id) }));
  switch (skillCase.kind) {
    case 'fill-clocks':
      return <StampKeypad stampCase={skillCase} state={state} onRespond={onRespond} />;
    case 'concurrent-events': {
      const ids = skillCase.events.map(({ id }) => id).filter((id) => selected.includes(id));
      const response = formatConcurrentResponse(ids);
      return (
        <Button
          className={styles.answer}
          unavailable={state.struck.includes(response)}
          onClick={() => onRespond(response)}
        >
          {ids.length > 0 ? `Check ${formatList(ids)}` : 'No event is concurrent'}
        </Button>
      );
    }
    case 'linearization-points':
      if (state.accepted.includes(NO_ORDER.id)) return null;
      return (
        <Button
          className={styles.answer}
          data-option={NO_ORDER.id}
          unavailable={state.struck.includes(NO_ORDER.id)}
          onClick={() => onRespond(NO_ORDER.id)}
        >
          {NO_ORDER.text}
        </Button>
      );
    case 'strongest-model':
      return (
        <div className={styles.models}>
          <OptionButtons
            prompt={{ id: 'model', text: step.text, options, isScale: true }}
            shuffleScope=""
            onChoose={onRespond}
          />
        </div>
      );
  }
}

interface SkillPanelProps
  extends Pick<
    QuestionPanelProps,
    'saved' | 'onChange' | 'renderNext' | 'renderTitle' | 'sectionUrl' | 'isExam'
  > {
  skillCase: SkillCase;
  title: string;
  situation: string;
  hints: readonly string[];
  /** What to remember, once the case is solved. */
  reason?: string;
  /** If true, the way on is offered before any answer. */
  canSkip?: boolean;
}

export function SkillPanel(props: SkillPanelProps) {
  const { skillCase, hints, reason, saved, onChange, sectionUrl } = props;
  const state = useMemo(() => getSkillState(skillCase, saved.responses), [skillCase, saved.responses]);
  const { step, answers, accepted, struck } = state;
  const last = answers.at(-1);
  const hasMissed = answers.length > accepted.length;
  const solution = step ? null : getSolution(skillCase);
  const { proof, picker } = useProof(solution?.proofs ?? []);
  const [selected, setSelected] = useState<readonly string[]>(last?.id.split(',') ?? []);
  const [hintIndex, setHintIndex] = useState(
    saved.hints > 0 && !last ? Math.min(saved.hints, hints.length) - 1 : null,
  );
  const [wasShown, setWasShown] = useState(false);

  function respond(response: string, isShown = false): void {
    onChange({ hints: saved.hints, responses: [...answers.map(({ id }) => id), response] });
    setHintIndex(null);
    setWasShown(isShown);
  }

  const toggle = (id: string) =>
    setSelected(selected.includes(id) ? selected.filter((other) => other !== id) : [...selected, id]);

  function showHint(): void {
    const index = (hintIndex === null ? saved.hints : hintIndex + 1) % hints.length;
    setHintIndex(index);
    if (index >= saved.hints) onChange({ responses: saved.responses, hints: index + 1 });
  }

  function renderFeedback(): ReactNode {
    if (step && hintIndex !== null) return <FeedbackLine label="Hint:" text={hints[hintIndex] as string} />;
    if (!last) return null;
    // "Right" after a bar would suggest that the order can be completed.
    const isTry =
      step && last.isCorrect && skillCase.kind === 'linearization-points' && last.id !== NO_ORDER.id;
    const label = (
      <>
        {!isTry && !wasShown && <AnswerVerdict isCorrect={last.isCorrect} />}{' '}
        {solution ? `${solution.headline}.` : last.mistake}
      </>
    );
    return (
      <>
        <FeedbackLine label={label} text={proof?.text ?? last.because} />
        {solution && reason && (
          <FeedbackLine label="Remember:" text={reason}>
            {sectionUrl && hasMissed && <a href={sectionUrl}>Reread the section</a>}
          </FeedbackLine>
        )}
      </>
    );
  }

  // Other pictures can be explored, so a learner may take a tap for free.
  const warning =
    skillCase.kind === 'linearization-points' && !last ? ' Each choice counts as an answer.' : '';
  const stepTone = struck.length > 0 ? 'failure' : undefined;
  return (
    <QuestionFrame
      title={props.title}
      renderTitle={props.renderTitle}
      picture={
        <SkillPicture
          skillCase={skillCase}
          state={state}
          evidence={proof ?? (hintIndex === null ? last : undefined)}
          selected={selected}
          onTap={skillCase.kind === 'concurrent-events' ? toggle : respond}
        />
      }
      situation={props.situation}
      question={
        step && (
          <span className={skillCase.kind === 'fill-clocks' ? styles.step : undefined}>
            {step.text + warning}
          </span>
        )
      }
      answers={
        step ? (
          <Controls skillCase={skillCase} state={state} step={step} selected={selected} onRespond={respond} />
        ) : (
          picker
        )
      }
      tone={step ? stepTone : 'success'}
      feedback={renderFeedback()}
      tools={
        step && (
          <>
            {!props.isExam && (
              <Button
                variant="quiet"
                unavailable={hintIndex !== null && hints.length === 1}
                onClick={showHint}
              >
                Hint
              </Button>
            )}
            {struck.length >= MISSES_BEFORE_SHOW_ME && (
              <Button variant="quiet" onClick={() => respond(getKey(step), true)}>
                Show me
              </Button>
            )}
          </>
        )
      }
      next={(!step || hasMissed || props.canSkip) && props.renderNext(step ? 'plain' : 'primary')}
    />
  );
}
