/** Lists the lessons of some topics. */
import type { ListedLesson } from 'virtual:lessons';
import { emptyProgress, getLessonProgress, getLessonStatus, useAllProgress } from '#/web/progress';
import {
  findCoursePath,
  findLessonToContinue,
  formatDone,
  getActivePath,
  type LearningPath,
  mainTopicsPath,
  topicPaths,
} from './learning-paths';
import { formatLessonTime } from './lesson-time';
import { PathLink } from './PathLink';
import { Tile, TileGroup } from './Tiles';

export function CourseMap({ topics }: { topics: readonly LearningPath[] }) {
  const progress = useAllProgress() ?? emptyProgress;
  const getStatus = ({ slug }: ListedLesson) => getLessonStatus(getLessonProgress(progress, slug));
  const isOnCourse = findCoursePath(progress) !== undefined;
  function renderAction(topic: LearningPath) {
    const lesson = findLessonToContinue(topic, progress);
    return (
      lesson && (
        <PathLink path={topic} to={`/learn/${lesson.slug}/`} aria-label={`Follow this topic: ${topic.title}`}>
          Follow this topic
        </PathLink>
      )
    );
  }
  return topics.map((topic) => (
    <TileGroup
      key={topic.id}
      id={`part-${topicPaths.indexOf(topic) + 1}`}
      title={topic.title}
      kicker={formatDone(topic, progress)}
      action={renderAction(topic)}
      statuses={topic.lessons.map(getStatus)}
    >
      {topic.lessons.map((lesson) => (
        <Tile
          key={lesson.slug}
          to={`/learn/${lesson.slug}/`}
          path={isOnCourse || getActivePath(lesson, progress) === mainTopicsPath ? undefined : topic}
          slug={lesson.slug}
          title={lesson.term}
          description={lesson.title}
          note={`${lesson.number ? 'Core · ' : ''}${{ new: formatLessonTime([lesson]), started: 'Started', done: 'Done' }[getStatus(lesson)]}`}
          status={getStatus(lesson)}
        />
      ))}
    </TileGroup>
  ));
}
