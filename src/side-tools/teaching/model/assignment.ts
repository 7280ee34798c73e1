/** An assignment is a choice of lessons, puzzles and drills. All of it is in the fragment of a link. */

import type { Level } from '#/course/drills/case-code';
import { findDrill, type ListedDrill } from '#/course/drills/drills';
import { type AssignedLesson, formatLesson, parseLesson } from './assigned-lesson';
import { migrateLesson } from './migrate-lesson';

/** Some generated cases of a drill, which differ from student to student. */
export interface AssignedDrill {
  readonly id: string;
  /** Of the drill's generator when the link was made, so that a later release asks and grades the same cases. */
  readonly version: number;
  readonly level: Level;
  /** From 1 to `MAX_CASES`. */
  readonly count: number;
}

export interface Assignment {
  /** 48 random bits, in hex. They tell assignments with the same title apart. Links up to 5.0.0 lack them. */
  readonly id?: string | undefined;
  readonly title: string;
  /** In the teacher's order. Each names its questions, so that a new question adds no work to an existing link. */
  readonly lessons: readonly AssignedLesson[];
  /** Ids. A lesson doesn't imply its puzzles, so that a new puzzle adds no work to an existing link. */
  readonly puzzles: readonly string[];
  /** At most one entry for each drill. */
  readonly drills?: readonly AssignedDrill[];
  /** The coding exercises in a link from 2.0.0 or earlier. They are named, but not graded. */
  readonly retiredExercises?: readonly string[];
}

export interface DecodedAssignment extends Assignment {
  /** True if part of the link is unreadable or cut off, so that work may be missing from the lists. */
  readonly isDamaged: boolean;
}

/** The slugs that this version of the course has. */
export type CourseItems = Readonly<Record<ItemKind, readonly string[]>>;

export const ITEM_KINDS = ['lessons', 'puzzles'] as const;
export type ItemKind = (typeof ITEM_KINDS)[number];
export const MAX_TITLE_LENGTH = 80;
export const MAX_ITEMS = 200;
export const MAX_CASES = 20;
export const SLUG = /^[a-z0-9][a-z0-9-]{0,59}$/;

export const ASSIGNMENT_ID = /^[0-9a-f]{12}$/;

const FORMAT = '3';
/** They name only a lesson's slug. */
const OLD_FORMATS = ['1', '2'];
/** A link that lacks either mark was cut off. */
const [START_MARK, END_MARK] = [`v=${FORMAT}`, 'end=1'];
/** Of the fragment. A longer one counts as cut off. */
const MAX_LINK_LENGTH = 16_000;

/** Leaves out a malformed slug, and a second entry for a lesson. */
function parseLessons(
  entries: readonly string[],
  parse: (entry: string) => AssignedLesson,
): AssignedLesson[] {
  return entries
    .slice(0, MAX_ITEMS)
    .map(parse)
    .filter(({ slug }, i, all) => SLUG.test(slug) && all.findIndex((other) => other.slug === slug) === i);
}

export const hasQuestions = ({ questionCodes }: AssignedLesson): boolean => questionCodes.length > 0;

const formatDrill = ({ id, version, level, count }: AssignedDrill) =>
  `${id}-v${version}-level${level}-x${count}`;

/** Leaves out what is malformed, and a second entry for a drill. */
function parseDrills(slugs: readonly string[]): AssignedDrill[] {
  const drills: AssignedDrill[] = [];
  for (const slug of slugs) {
    const [, id, version, level, count] = /^(.+)-v([1-9]\d*)-level([123])-x([1-9]\d*)$/.exec(slug) ?? [];
    if (id && Number(count) <= MAX_CASES && !drills.some((other) => other.id === id))
      drills.push({ id, version: Number(version), level: Number(level) as Level, count: Number(count) });
  }
  return drills;
}

/** Returns a fragment such as `#v=3&id=5e0c71a9d3f2&title=Week%203&lessons=cap_benffvnszmpi&end=1`. */
export function encodeAssignment({ id = '', title, lessons, puzzles, drills = [] }: Assignment): string {
  const fields = {
    id,
    title: title.trim(),
    lessons: lessons.map(formatLesson).join('.'),
    puzzles: puzzles.join('.'),
    drills: drills.map(formatDrill).join('.'),
  };
  const pairs = Object.entries(fields)
    .filter(([, value]) => value !== '')
    .map(([name, value]) => `${name}=${encodeURIComponent(value.replace(/\p{Surrogate}/gu, ''))}`);
  return `#${[START_MARK, ...pairs, END_MARK].join('&')}`;
}

/** Reads a link of any format, or its fragment. Returns null if it names no work. The slugs may be unknown. */
export function decodeAssignment(link: string): DecodedAssignment | null {
  const fragment = link.slice(link.indexOf('#') + 1).slice(0, MAX_LINK_LENGTH);
  const pairs = fragment.replaceAll('&amp;', '&').split('&');
  const fields = new Map<string, string>();
  let isDamaged = false;
  for (const [i, pair] of pairs.entries()) {
    const [, name = '', encoded = ''] =
      /^(v|id|title|lessons|puzzles|drills|exercises|end)=(.*)$/s.exec(pair) ?? [];
    const value = decodeValue(encoded);
    if (name === '' || value === null || fields.has(name)) isDamaged = true;
    // A link in a sentence often takes the closing punctuation with it.
    else fields.set(name, i === pairs.length - 1 && name !== 'title' ? trimPunctuation(value) : value);
    if (name === 'end') break;
  }
  const listEntries = (name: string) => [...new Set(fields.get(name)?.split('.'))];
  const [puzzles = [], drillSlugs = [], exercises = []] = ['puzzles', 'drills', 'exercises'].map((kind) => {
    const listed = listEntries(kind);
    const slugs = listed.filter((slug) => SLUG.test(slug)).slice(0, MAX_ITEMS);
    isDamaged ||= slugs.length < listed.length;
    return slugs;
  });
  const format = fields.get('v') ?? '';
  const isOldFormat = OLD_FORMATS.includes(format);
  const lessonEntries = listEntries('lessons');
  const drills = parseDrills(drillSlugs);
  const lessons = parseLessons(lessonEntries, (entry) =>
    isOldFormat ? migrateLesson(entry, puzzles, drills.length > 0) : parseLesson(entry),
  );
  if (lessons.length + puzzles.length + drills.length + exercises.length === 0) return null;
  isDamaged ||= lessons.length < lessonEntries.length || drills.length < drillSlugs.length;
  isDamaged ||= !fields.has('end') || !(isOldFormat || (format === FORMAT && lessons.every(hasQuestions)));
  const id = fields.get('id');
  const hasId = id !== undefined && ASSIGNMENT_ID.test(id);
  isDamaged ||= id !== undefined && !hasId;
  const title = fields.get('title')?.slice(0, MAX_TITLE_LENGTH) || 'Assignment';
  return {
    ...(hasId && { id }),
    title,
    lessons,
    puzzles,
    ...(drills.length > 0 && { drills }),
    ...(exercises.length > 0 && { retiredExercises: exercises }),
    isDamaged,
  };
}

const trimPunctuation = (text: string) => text.replace(/[\p{P}\p{S}\s]{1,10}$/u, '');

function decodeValue(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

/** Returns undefined if the course lacks the drill, or that version of it. */
export function findAssignedDrill({ id, version }: AssignedDrill): ListedDrill | undefined {
  const drill = findDrill(id);
  return drill && version <= drill.version ? drill : undefined;
}

/** Returns the lessons and drills of an assignment that the course doesn't have. */
export const listUnknownItems = (assignment: Assignment, course: CourseItems): string[] => [
  ...assignment.lessons.map(({ slug }) => slug).filter((slug) => !course.lessons.includes(slug)),
  ...(assignment.drills ?? []).filter((drill) => !findAssignedDrill(drill)).map(formatDrill),
];

/** Returns the assignment to grade against, or a sentence for the teacher if the link can't be relied on. */
export function parseGradingLink(link: string, course: CourseItems): Assignment | string {
  const assignment = decodeAssignment(link);
  if (!assignment) return 'This is not the link of an assignment. Use the whole link that your students got.';
  const unreadable = assignment.lessons.find(
    (lesson) => !hasQuestions(lesson) && course.lessons.includes(lesson.slug),
  );
  if (unreadable)
    return `This link’s list of questions for the lesson ${unreadable.slug} is damaged or cut off. Copy the whole link again.`;
  if (assignment.isDamaged)
    return 'This link is damaged or cut off, so work may be missing from it. Copy the whole link again.';
  // A puzzle that has left the course is left out of the maximum, and each row says so.
  const unknown = listUnknownItems(assignment, course);
  if (unknown.length === 0) return assignment;
  return `This version of Faultline has nothing called ${unknown.join(', ')}. Check the link, or remove that from it to grade the rest.`;
}
