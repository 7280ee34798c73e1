/** A lesson's questions as text, for a handout and for pages without JavaScript. */

import { getChoices } from '#/course/grading/choices';
import type { Question } from '#/course/schema/quiz';
import { ClocksPicture } from '#/web/question/ClocksPicture';
import { ExhibitView } from '#/web/question/ExhibitView';
import { InlineCode } from '#/web/question/InlineCode';
import { PointsPicture } from '#/web/question/PointsPicture';
import { shuffle } from '#/web/question/shuffle';
import { cx } from '#/web/ui';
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
    case 'possibilities':
      return question.items.map(({ text }) => `${text} Yes / No`);
    case 'linearization-points':
    case 'fill-clocks':
      return [];
  }
}

export function PrintedQuestions({ questions }: { questions: readonly Question[] }) {
  return (
    <div className={cx(styles.printed, styles.fallback)} data-part="printed-questions">
      {questions.map((question, i) => (
        <div key={question.id} className="prose">
          <h3>{`Question ${i + 1}: ${question.name}`}</h3>
          <p>
            <InlineCode text={question.question} />
          </p>
          {'exhibit' in question && question.exhibit && <ExhibitView exhibit={question.exhibit} />}
          {question.kind === 'linearization-points' && <PointsPicture question={question} />}
          {question.kind === 'fill-clocks' && <ClocksPicture question={question} />}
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
