/** The paths through the course: the core, the five topics, the semester, and a topic for each part of `lessons/course.ts`. */
import { type ListedLesson, lessons, parts } from 'virtual:lessons';
import { getHeadingId } from '#/course/heading-id';
import { findLastVisited, getLessonProgress, getLessonStatus, type Progress } from '#/web/progress/progress';

export const coreLessons = lessons.filter(({ number }) => number !== null);

/** Outage symptoms, each with the lesson that explains it. */
export const symptoms: readonly (readonly [slug: string, symptom: string])[] = [
  ['idempotency-keys', 'Customers paid twice'],
  ['cascading', 'It stayed down after the fix'],
  ['bulkheads', 'One slow service stopped the rest'],
  ['caches', 'The old value kept showing'],
  ['sharding', 'One shard was overloaded, the rest idle'],
  ['split-brain', 'Two servers were in charge'],
  ['clocks', 'A saved change disappeared'],
  ['partial-failure', 'A healthy server was replaced'],
  ['outbox', 'Paid, but never shipped'],
  ['logs-and-consumers', 'A restart repeated old messages'],
  ['job-queues', 'A background job ran twice'],
  ['one-administrator', 'One team’s deploy broke the other'],
];

export const LESSONS_PER_WEEK = 3;

/** Formats the weeks of a semester in which consecutive lessons are taught: "4" or "4–6". */
export function formatWeeks(taught: readonly ListedLesson[]): string {
  const weeks = taught.map((lesson) => Math.floor(lessons.indexOf(lesson) / LESSONS_PER_WEEK) + 1);
  return [...new Set([weeks[0], weeks.at(-1)])].join('–');
}

export interface LearningPath {
  /** Saved as the progress's `route`. */
  readonly id: string;
  readonly title: string;
  /** Where the course page lists it. */
  readonly url: string;
  readonly lessons: readonly ListedLesson[];
}

export const corePath: LearningPath = {
  id: 'core',
  title: 'The core course',
  url: '/course/#core',
  lessons: coreLessons,
};
export const semesterPath: LearningPath = {
  id: 'semester',
  title: 'The whole course',
  url: '/course/#semester',
  lessons,
};
export const topicPaths = parts.map(
  (part, i): LearningPath => ({ ...part, id: getHeadingId(part.title), url: `/course/#part-${i + 1}` }),
);

/** A place on a path. Without a lesson, it is the final test. */
export interface PathStep {
  readonly path: LearningPath;
  readonly lesson: ListedLesson | undefined;
}

/** Counts from 1. Returns 0 if the lesson is not on the path. */
export const getPosition = (path: LearningPath, slug: string | null): number =>
  path.lessons.findIndex((lesson) => lesson.slug === slug) + 1;

const isDone = ({ slug }: ListedLesson, progress: Progress) => getLessonProgress(progress, slug).isDone;

export const countDone = (path: LearningPath, progress: Progress): number =>
  path.lessons.filter((lesson) => isDone(lesson, progress)).length;

export const formatDone = (path: LearningPath, progress: Progress): string =>
  `${countDone(path, progress)} of ${path.lessons.length} done`;

function getTopic({ slug }: ListedLesson): LearningPath {
  const topic = topicPaths.find((path) => getPosition(path, slug) > 0);
  if (!topic) throw new Error(`The lesson ${slug} is in no part of the course.`);
  return topic;
}

/** The topics on the home page. Each is the part that has the lesson `slug`, and shows that lesson's thumbnail. */
export const mainTopics = [
  { slug: 'network-is-reliable', title: 'The eight fallacies', question: 'Can you trust the network?' },
  { slug: 'cap', title: 'CAP', question: 'The link is cut. Do you answer?' },
  { slug: 'linearizability', title: 'Consistency models', question: 'What may a read return?' },
  { slug: 'clocks', title: 'Clocks', question: 'Which write came first?' },
  { slug: 'cascading', title: 'Failure modes', question: 'Is it dead, slow or lying?' },
].flatMap((topic) =>
  // A course that is cut down, as in the development server's test, has fewer topics.
  topicPaths.filter((path) => getPosition(path, topic.slug) > 0).map((path) => ({ ...topic, path })),
);

export const mainTopicsPath: LearningPath = {
  id: 'five-topics',
  title: 'The five topics',
  url: '/course/#five-topics',
  lessons: mainTopics.flatMap(({ path }) => path.lessons),
};

/** Without a saved choice, or with one that no longer exists, work on the first lesson counts as choosing the core. */
function findChosenPath(progress: Progress): LearningPath | undefined {
  const saved = [corePath, mainTopicsPath, semesterPath, ...topicPaths].find(
    ({ id }) => id === progress.route.name,
  );
  const [first] = coreLessons;
  const hasStartedCore = first && getLessonStatus(getLessonProgress(progress, first.slug)) !== 'new';
  return saved ?? (hasStartedCore ? corePath : undefined);
}

/** Returns the chosen path if opening any lesson leaves the learner on it: the semester, or the unfinished core. */
export function findCoursePath(progress: Progress): LearningPath | undefined {
  const chosen = findChosenPath(progress);
  const isOnCore = chosen === corePath && countDone(corePath, progress) < coreLessons.length;
  return isOnCore || chosen === semesterPath ? chosen : undefined;
}

/** Returns the path on which the learner reads a lesson. On the core, a deeper lesson is a detour. */
export function getActivePath(lesson: ListedLesson, progress: Progress): LearningPath {
  const chosen = findChosenPath(progress);
  if (chosen && getPosition(chosen, lesson.slug) > 0) return chosen;
  return findCoursePath(progress) ?? (lesson.number === 1 ? corePath : getTopic(lesson));
}

/** A detour comes between the lesson that it deepens and the next core lesson. */
export function findNeighbours({ slug, deepens }: ListedLesson, path: LearningPath) {
  const isDetour = getPosition(path, slug) === 0;
  const index = getPosition(path, isDetour ? deepens : slug) - 1;
  return { isDetour, previous: path.lessons[isDetour ? index : index - 1], next: path.lessons[index + 1] };
}

/** Returns the first unfinished lesson of these paths, or else the final test. */
function findUnfinished(paths: readonly LearningPath[], progress: Progress, exceptSlug?: string): PathStep {
  const steps = paths.flatMap((path) => path.lessons.map((lesson) => ({ path, lesson })));
  return (
    steps.find(({ lesson }) => lesson.slug !== exceptSlug && !isDone(lesson, progress)) ?? {
      path: corePath,
      lesson: undefined,
    }
  );
}

const listPathsAfter = (path: LearningPath) =>
  path === mainTopicsPath ? [corePath] : [...topicPaths.slice(topicPaths.indexOf(path) + 1), corePath];

/** Returns where a lesson leads, and the way from a topic to the core or back, if that leads elsewhere. */
export function findNextSteps(
  lesson: ListedLesson,
  progress: Progress,
): { next: PathStep; alternative: PathStep | undefined } {
  const path = getActivePath(lesson, progress);
  const topic = getTopic(lesson);
  const stepAlong = (along: LearningPath) => ({ path: along, lesson: findNeighbours(lesson, along).next });
  const isEndOfTopic = [topic, mainTopicsPath].includes(path) && !stepAlong(path).lesson;
  const next = isEndOfTopic ? findUnfinished(listPathsAfter(path), progress, lesson.slug) : stepAlong(path);
  const other = path === topic ? findUnfinished([corePath], progress, lesson.slug) : stepAlong(topic);
  return { next, alternative: other.lesson && other.lesson !== next.lesson ? other : undefined };
}

function findLastLesson(among: readonly ListedLesson[], progress: Progress): ListedLesson | undefined {
  const entries = among.map(({ slug }) => [slug, getLessonProgress(progress, slug)]);
  const lastSlug = findLastVisited({ ...progress, lessons: Object.fromEntries(entries) });
  return among.find(({ slug }) => slug === lastSlug);
}

/** Returns a path's next unfinished lesson, from the one last worked on. Skipped lessons come last. */
export function findLessonToContinue(path: LearningPath, progress: Progress): ListedLesson | undefined {
  const last = findLastLesson(path.lessons, progress);
  const ahead = last ? path.lessons.slice(path.lessons.indexOf(last)) : [];
  return [...ahead, ...path.lessons].find((lesson) => !isDone(lesson, progress));
}

/** Returns where a returning learner goes on: by their last work or their last choice of a path, whichever is later. */
export function findStepToContinue(progress: Progress): PathStep {
  const last = findLastLesson(lessons, progress);
  const isWorkLater =
    last && getLessonProgress(progress, last.slug).updatedAtMs >= progress.route.updatedAtMs;
  const path = isWorkLater ? getActivePath(last, progress) : (findChosenPath(progress) ?? corePath);
  const lesson = isWorkLater && !isDone(last, progress) ? last : findLessonToContinue(path, progress);
  return lesson ? { path, lesson } : findUnfinished([...listPathsAfter(path), ...topicPaths], progress);
}
