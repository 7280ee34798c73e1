/** Lists what the learner still has to do to finish a lesson, with a link to each activity. */

import type { Question } from '#/course/schema/quiz';
import { formatCount } from '#/engine/text';
import { getRemainingActivities, type LessonActivity } from '#/web/progress/progress';
import { useLessonProgress, useUnsolvedCount } from '#/web/progress/use-progress';
import { listLessonPuzzles } from './puzzles/list-lesson-puzzles';
import styles from './RemainingActivities.module.css';

export function RemainingActivities({ slug, quiz }: { slug: string; quiz: readonly Question[] }) {
  const progress = useLessonProgress(slug);
  const openCount = quiz.filter(({ id }) => !progress.answers[id]?.length).length;
  const puzzles = listLessonPuzzles(slug);
  const unsolvedCount = useUnsolvedCount(puzzles);
  const activities = getRemainingActivities(progress, openCount === 0, unsolvedCount === 0);
  if (activities.length === 0) return null;
  const labels: Readonly<Record<LessonActivity, string>> = {
    intro: 'Try the figure',
    prediction: progress.prediction ? 'Run your prediction' : 'Make a prediction',
    story: 'Play the story',
    puzzles: `Solve ${formatCount(unsolvedCount, 'puzzle')}`,
    quiz: openCount === 1 ? 'Answer 1 question' : `Answer ${openCount} questions`,
  };
  return (
    <nav aria-labelledby="left-to-do" className={styles.remaining}>
      <p id="left-to-do">Left to do in this lesson</p>
      <ul className={styles.list}>
        {activities.map((activity) => (
          <li key={activity}>
            <a href={`#the-${activity}`}>{labels[activity]}</a>
          </li>
        ))}
      </ul>
    </nav>
  );
}
