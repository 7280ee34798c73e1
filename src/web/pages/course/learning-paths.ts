/** The paths through the course. `lessons/course.ts` defines the default one, the core course. */
import { type ListedLesson, lessons } from 'virtual:lessons';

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

/** Returns the lessons of a path, in course order. Without a path, or for a removed one, that is the core course. */
export function listPathLessons(pathId: string | null): readonly ListedLesson[] {
  return pathId === 'semester' ? lessons : coreLessons;
}

/**
 * Returns a lesson's neighbours on the selected path. In the core course, a deeper lesson comes between
 * the lesson that it deepens and the next core lesson.
 */
export function findNeighbours({ slug, deepens }: ListedLesson, pathId: string | null) {
  const path = listPathLessons(pathId);
  const isDetour = deepens !== null && path === coreLessons;
  const index = path.findIndex((lesson) => lesson.slug === (isDetour ? deepens : slug));
  return { path, previous: path[isDetour ? index : index - 1], next: path[index + 1] };
}
