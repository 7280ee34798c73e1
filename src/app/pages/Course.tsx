/** The course: four ways in on the first screen, all lessons on the second. */
import { lessons } from 'virtual:lessons';
import { curriculum } from '#/course/curriculum';
import { markOf, progressOf, useAllProgress } from '#/lesson';
import { CourseMap } from '../course/CourseMap';
import { courseMap } from '../course/course-map';
import { sizeOf } from '../course/learning-paths';
import { Routes } from '../course/Routes';
import { PageTitle } from '../shell/PageTitle';
import styles from './Course.module.css';

export function Course() {
  const all = useAllProgress();
  const marks = lessons.map(({ slug }) => (all ? markOf(progressOf(all, slug)) : 'new'));
  const count = (mark: string) => marks.filter((each) => each === mark).length;
  return (
    <>
      <div className={styles.head}>
        <PageTitle className={styles.title}>Where do you want to start?</PageTitle>
        <p>{sizeOf('semester', lessons)}. Any order works.</p>
      </div>
      <Routes />
      <div className={styles.head}>
        <h2>All lessons</h2>
        <p>{count('done') + count('started') > 0 && `${count('done')} done, ${count('started')} started`}</p>
      </div>
      <CourseMap parts={courseMap(curriculum, lessons)} />
    </>
  );
}
