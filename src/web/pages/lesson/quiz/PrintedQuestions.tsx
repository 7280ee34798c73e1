/** A lesson's questions as text, for a handout and for pages without JavaScript. */

import type { ComponentType } from 'react';
import { getSliderRange } from '#/course/grading/breaking-point';
import { getChoices } from '#/course/grading/choices';
import { formatQuestionText } from '#/course/grading/format-question-text';
import type { SkillQuestion } from '#/course/grading/skill-grader';
import type { Question } from '#/course/schema/quiz';
import { formatWithUnit } from '#/engine/scenario/knobs';
import { ExhibitView } from '#/web/question/ExhibitView';
import { shuffle } from '#/web/question/shuffle';
import { cx } from '#/web/ui';
import { InlineCode } from '#/web/ui/InlineCode';
import styles from './Quiz.module.css';

/** Every copy of a handout has the same order, but not the author's, who tends to write the key first. */
const SHUFFLE_SEED = 'print';

function listOptions(question: Question): readonly string[] {
  switch (question.kind) {
    case 'predict':
    case 'transfer': {
      const { options, isScale } = getChoices(question);
      return shuffle(options, ({ id }) => `${question.id}/${id}`, isScale ? null : SHUFFLE_SEED).map(
        ({ text }) => text,
      );
    }
    case 'breaking-point': {
      const { min, max, step } = getSliderRange(question);
      const format = (value: number) => formatWithUnit(value, question.unit);
      return [`${question.label}: from ${format(min)} to ${format(max)}, in steps of ${format(step)}`];
    }
    case 'possibilities':
      return question.items.map(({ text }) => `${text} Yes / No`);
    case 'linearization-points':
    case 'fill-clocks':
      return [];
  }
}

interface PrintedQuestionsProps {
  questions: readonly Question[];
  /** Draws a skill's picture. Undefined until the quiz's code has loaded. */
  Picture: ComponentType<{ skillCase: SkillQuestion }> | undefined;
}

export function PrintedQuestions({ questions, Picture }: PrintedQuestionsProps) {
  return (
    <div className={cx(styles.printed, styles.fallback)} data-part="printed-questions">
      {questions.map((question, i) => (
        <div key={question.id} className="prose">
          <h3>{`Question ${i + 1}: ${question.name}`}</h3>
          <p>
            <InlineCode text={formatQuestionText(question)} />
          </p>
          {'exhibit' in question && question.exhibit && <ExhibitView exhibit={question.exhibit} />}
          {Picture && (question.kind === 'fill-clocks' || question.kind === 'linearization-points') && (
            <Picture skillCase={question} />
          )}
          <ul>
            {listOptions(question).map((text) => (
              <li key={text}>
                <InlineCode text={text} />
              </li>
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}
