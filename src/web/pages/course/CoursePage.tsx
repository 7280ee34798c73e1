/** The course page: where to continue, the learning paths, and all lessons. */
import { lessons } from 'virtual:lessons';
import { emptyProgress, useAllProgress } from '#/web/progress';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { CourseMap } from './CourseMap';
import { LearningPaths } from './LearningPaths';
import { coreLessons, formatDone, semesterPath } from './learning-paths';
import { NextSteps } from './NextSteps';

export function CoursePage() {
  const progress = useAllProgress() ?? emptyProgress;
  return (
    <>
      <PageHeader title="Course" status={formatDone(semesterPath, progress)}>
        {`${coreLessons.length} core lessons, and ${lessons.length - coreLessons.length} more to go deeper.`}{' '}
        <Link to="/practice/">Review</Link> what you have learned, or <Link to="/teach/">teach a class</Link>{' '}
        with them.
      </PageHeader>
      <NextSteps />
      <LearningPaths />
      <CourseMap />
    </>
  );
}
