/** Two cards: the lesson to continue with, and the review. Loading progress doesn't change their size. */
import { type ListedLesson, lessons } from 'virtual:lessons';
import { formatCount } from '#/engine/text';
import { useDueCount } from '#/web/pages/review/use-due-count';
import {
  emptyProgress,
  findLessonToResume,
  getLessonProgress,
  hasStartedCourse,
  type Progress,
  useAllProgress,
} from '#/web/progress';
import { hrefTo, useRouteContext } from '#/web/router';
import { ArrowRightIcon, ButtonLink, cx } from '#/web/ui';
import { coreLessons, listPathLessons } from './learning-paths';
import styles from './NextSteps.module.css';
import { getLessonDrawing, Thumbnail } from './Thumbnail';

function findNextStep(progress: Progress): {
  lesson: ListedLesson | undefined;
  reason: string;
  action: string;
} {
  const resumeSlug = findLessonToResume(progress);
  const resumed = lessons.find(({ slug }) => slug === resumeSlug);
  if (resumed) return { lesson: resumed, reason: 'started', action: 'Continue' };
  const lesson = [...listPathLessons(progress.route.name), ...coreLessons, ...lessons].find(
    ({ slug }) => !getLessonProgress(progress, slug).isDone,
  );
  if (!lesson) return { lesson: lessons[0], reason: 'all done', action: 'Read again' };
  return { lesson, reason: hasStartedCourse(progress) ? 'up next' : 'start here', action: 'Open lesson' };
}

function describeReview(dueCount: number | null): readonly [title: string, detail: string] {
  if (dueCount === null) return ['What do you remember?', 'Test yourself on any part'];
  if (dueCount === 0) return ['Nothing is due today', 'You can still take a test'];
  return [`${formatCount(dueCount, 'question')} to review`, 'From lessons you finished'];
}

export function NextSteps() {
  const { path } = useRouteContext();
  const progress = useAllProgress();
  const { lesson, reason, action } = findNextStep(progress ?? emptyProgress);
  const [reviewTitle, reviewDetail] = describeReview(useDueCount(progress));
  if (!lesson) return null;
  return (
    <div className={styles.steps} data-loading={progress === null || undefined}>
      <div className={cx(styles.card, styles.lesson)} data-part="next-lesson">
        <Thumbnail drawing={getLessonDrawing(lesson.slug)} className={styles.thumbnail} />
        <div className={styles.text}>
          <p>{`${lesson.number ? `Lesson ${lesson.number} of ${coreLessons.length}` : 'Go deeper'}, ${reason}`}</p>
          <p className={styles.title}>{lesson.term}</p>
          <p>{lesson.title}</p>
        </div>
        <ButtonLink isLarge href={hrefTo(path, `/learn/${lesson.slug}/`)} className={styles.action}>
          {action} <ArrowRightIcon size={18} />
        </ButtonLink>
      </div>
      <div className={styles.card}>
        <div className={styles.text}>
          <p className={styles.title}>{reviewTitle}</p>
          <p>{reviewDetail}</p>
        </div>
        <ButtonLink isLarge href={hrefTo(path, '/practice/')}>
          Review
        </ButtonLink>
      </div>
    </div>
  );
}
