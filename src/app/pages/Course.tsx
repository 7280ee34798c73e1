/** The course page: learning paths, then all lessons. */
import { lessons } from 'virtual:lessons';
import { curriculum } from '#/course/curriculum';
import { getLessonProgress, getLessonStatus, useAllProgress } from '#/lesson';
import { CourseMap } from '../course/CourseMap';
import { buildOutline } from '../course/course-outline';
import { LearningPaths } from '../course/LearningPaths';
import { formatPathSize } from '../course/learning-paths';
import { PageTitle } from '../shell/PageTitle';
import styles from './Course.module.css';

export function Course() {
  const progress = useAllProgress();
  const statuses = lessons.map(({ slug }) =>
    progress ? getLessonStatus(getLessonProgress(progress, slug)) : 'new',
  );
  const count = (status: string) => statuses.filter((item) => item === status).length;
  return (
    <>
      <div className={styles.head}>
        <PageTitle className={styles.title}>Where do you want to start?</PageTitle>
        <p>{formatPathSize('semester', lessons)}. Any order works.</p>
      </div>
      <LearningPaths />
      <div className={styles.head}>
        <h2>All lessons</h2>
        <p>{count('done') + count('started') > 0 && `${count('done')} done, ${count('started')} started`}</p>
      </div>
      <CourseMap parts={buildOutline(curriculum, lessons)} />
    </>
  );
}
