/** The kinds of questions that few lessons ask, one after the other, for the gallery. Answers are kept as those of a lesson of that name. */

import { LessonProvider } from '../page/LessonContext';
import { LessonFigure } from '../page/LessonFigure';
import type { PreparedLesson } from '../page/prepare';
import { Asked } from '../parts/Quiz';
import styles from './Samples.module.css';

export function QuestionSamples({ lesson }: { lesson: PreparedLesson }) {
  return (
    <LessonProvider lesson={lesson} slug="gallery" base="../">
      <div className={styles.samples}>
        <LessonFigure />
        <div className={styles.questions}>
          {lesson.data.quiz.map((question) => (
            <Asked key={question.id} question={question} />
          ))}
        </div>
      </div>
    </LessonProvider>
  );
}
