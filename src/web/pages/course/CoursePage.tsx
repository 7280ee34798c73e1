/** The course page: where to start or continue, the core, and then all lessons by topic. */
import { lessons } from 'virtual:lessons';
import type { ReactNode } from 'react';
import { findSideTool } from '#/course/side-tools';
import {
  emptyProgress,
  getLessonProgress,
  getLessonStatus,
  type LessonStatus,
  useAllProgress,
} from '#/web/progress';
import { Link, useHash } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { Disclosure, VisuallyHidden } from '#/web/ui';
import { CourseMap } from './CourseMap';
import styles from './CoursePage.module.css';
import {
  coreLessons,
  corePath,
  findLessonToContinue,
  formatDone,
  formatWeeks,
  LESSONS_PER_WEEK,
  type LearningPath,
  mainTopics,
  mainTopicsPath,
  semesterPath,
  symptoms,
  topicPaths,
} from './learning-paths';
import { formatLessonTime } from './lesson-time';
import { NextSteps } from './NextSteps';
import { PathLink } from './PathLink';
import { StatusBadge } from './Tiles';

const firstTopics = mainTopics.map(({ path }) => path);
const otherTopics = topicPaths.filter((path) => !firstTopics.includes(path));

export function CoursePage() {
  const progress = useAllProgress() ?? emptyProgress;
  const nextOfTopics = findLessonToContinue(mainTopicsPath, progress);
  return (
    <>
      <PageHeader title="Course" status={formatDone(semesterPath, progress)}>
        Start with the core. Later, <Link to="/practice/">review</Link> what you have learned, or look up a
        term in the <Link to="/glossary/">glossary</Link>.
      </PageHeader>
      <NextSteps />
      <Introduction id={corePath.id} title={corePath.title}>
        {`${coreLessons.length} lessons, from a lost message to Raft: ${formatLessonTime(coreLessons)}.`}{' '}
        <Link to="/course/summary/">The final test and your results</Link>
      </Introduction>
      <ol className={styles.steps} aria-labelledby={corePath.id}>
        {coreLessons.map(({ slug, number, term, title }) => (
          <StepLink
            key={slug}
            to={`/learn/${slug}/`}
            path={corePath}
            title={`${number}. ${term}`}
            note={title}
            status={getLessonStatus(getLessonProgress(progress, slug))}
          />
        ))}
      </ol>
      <Introduction id={mainTopicsPath.id} title={mainTopicsPath.title}>
        {`${mainTopicsPath.lessons.length} lessons: all eight fallacies, CAP, consistency models, clocks and failure modes.`}{' '}
        {nextOfTopics && (
          <PathLink path={mainTopicsPath} to={`/learn/${nextOfTopics.slug}/`}>
            Follow them as one path
          </PathLink>
        )}
      </Introduction>
      <CourseMap topics={firstTopics} />
      <Introduction id="more-topics" title="More topics">
        {`${lessons.length - mainTopicsPath.lessons.length} lessons on building systems that survive these faults.`}
      </Introduction>
      <CourseMap topics={otherTopics} />
      <Outages />
      <Semester />
    </>
  );
}

function Outages() {
  const hash = useHash();
  return (
    <Disclosure summary={<span id="outage">Find the lesson for your outage</span>} open={hash === '#outage'}>
      <ul className={styles.steps}>
        {symptoms.map(([slug, symptom]) => (
          <StepLink
            key={slug}
            to={`/learn/${slug}/`}
            title={symptom}
            note={lessons.find((lesson) => lesson.slug === slug)?.term}
          />
        ))}
      </ul>
    </Disclosure>
  );
}

function Semester() {
  const hash = useHash();
  const teaching = findSideTool('teaching');
  return (
    <Disclosure
      summary={<span id={semesterPath.id}>Plan a semester</span>}
      open={hash === `#${semesterPath.id}`}
    >
      <p className={styles.summary}>
        {`The whole course, with ${LESSONS_PER_WEEK} lessons per week.`}{' '}
        <PathLink path={semesterPath} to={`/learn/${lessons[0]?.slug}/`}>
          Start week 1
        </PathLink>
        {teaching && (
          <>
            {' '}
            · <Link to={teaching.address}>{teaching.name}</Link>
          </>
        )}
      </p>
      <ol className={styles.steps}>
        {topicPaths.map((topic) => (
          <StepLink
            key={topic.id}
            to={topic.url}
            title={topic.title}
            note={`Week ${formatWeeks(topic.lessons)}`}
          />
        ))}
      </ol>
    </Disclosure>
  );
}

function Introduction({ id, title, children }: { id: string; title: string; children: ReactNode }) {
  return (
    <>
      <h2 id={id} tabIndex={-1} className={styles.heading}>
        {title}
      </h2>
      <p className={styles.summary}>{children}</p>
    </>
  );
}

interface StepLinkProps {
  to: string;
  path?: LearningPath;
  title: string;
  note: string | undefined;
  status?: LessonStatus;
}

function StepLink({ to, path, title, note, status = 'new' }: StepLinkProps) {
  return (
    <li>
      <PathLink to={to} path={path}>
        <b>{title}</b> <span>{note}</span>
        {status !== 'new' && <VisuallyHidden>{`, ${status}`}</VisuallyHidden>}
      </PathLink>
      <StatusBadge status={status} />
    </li>
  );
}
