/** The ways through the course for people who come with a need. They name lessons by slug, so that renumbering breaks none. */
import { curriculum } from '#/course/curriculum';

interface Written {
  readonly slug: string;
  readonly minutes: number;
}

const everything = curriculum.flatMap((part) => part.lessons.map(({ slug }) => slug));

/** Those that can be followed: each decides what "next" means at the end of a lesson. */
export const routes: Readonly<Record<string, readonly string[]>> = {
  /** Only the first screens. */
  minutes: ['neither', 'network-is-reliable', 'cap', 'clocks', 'cascading'],
  interview: ['neither', 'cap', 'spectrum', 'split-brain', 'retries', 'idempotency-keys', 'outbox', 'raft'],
  semester: everything,
};

/** How those are called that leave lessons out, where somebody goes on with one. */
export const routeNames: Readonly<Record<string, string>> = {
  minutes: 'ten minutes',
  interview: 'before an interview',
};

/** What an outage looked like, and the lesson that explains it. */
export const symptoms: readonly (readonly [slug: string, says: string])[] = [
  ['idempotency-keys', 'Customers paid twice'],
  ['cascading', 'It stayed down after the fix'],
  ['bulkheads', 'One slow service stopped the rest'],
  ['split-brain', 'Two servers were in charge'],
  ['clocks', 'A saved change disappeared'],
  ['partial-failure', 'A healthy server was replaced'],
  ['outbox', 'Paid, but never shipped'],
  ['one-administrator', 'One team’s deploy broke the other'],
];

export const weeks: readonly (readonly [weeks: string, about: string])[] = [
  ['1–3', 'The eight fallacies'],
  ['4', 'CAP'],
  ['5–6', 'Consistency'],
  ['7–8', 'Time'],
  ['9', 'Failure modes'],
  ['10–13', 'Patterns'],
  ['14', 'Starting small'],
];

/** The lesson after this one: on the chosen route, or in reading order where that has none. `lessons`: those there are, in order. */
export function nextAfter<L extends { readonly slug: string }>(
  slug: string,
  route: string | null,
  lessons: readonly L[],
): L | null {
  const chosen = (route !== null && Object.hasOwn(routes, route) && routes[route]) || [];
  for (const order of [chosen, lessons.map((lesson) => lesson.slug)]) {
    const at = order.indexOf(slug);
    const written =
      at < 0 ? [] : order.slice(at + 1).flatMap((each) => lessons.find((l) => l.slug === each) ?? []);
    if (written[0]) return written[0];
  }
  return null;
}

/** A length as people say it: "1 h 45 min". Rounded to five minutes from an hour on. */
export function lengthText(minutes: number): string {
  if (minutes < 60) return `${minutes} min`;
  const rounded = Math.round(minutes / 5) * 5;
  const rest = rounded % 60;
  return `${Math.floor(rounded / 60)} h${rest === 0 ? '' : ` ${rest} min`}`;
}

/** How long lessons take together; null as long as one of them is unwritten. */
export function lengthOf(slugs: readonly string[], lessons: readonly Written[]): string | null {
  const known = lessons.filter(({ slug }) => slugs.includes(slug));
  return known.length < slugs.length
    ? null
    : lengthText(known.reduce((sum, { minutes }) => sum + minutes, 0));
}

/** "8 lessons, 1 h 45 min", or without the time as long as nobody can know it. */
export const sizeOf = (route: string, lessons: readonly Written[]): string => {
  const slugs = routes[route] ?? [];
  return [`${slugs.length} lessons`, lengthOf(slugs, lessons) ?? []].flat().join(', ');
};

/** The four ways in, as the front page names them; each is a place on the course page. */
export const waysIn = (lessons: readonly Written[]) => [
  { slug: 'minutes', title: 'I have ten minutes', says: 'break five things' },
  { slug: 'interview', title: 'I have an interview', says: sizeOf('interview', lessons) },
  { slug: 'outage', title: 'We had an outage', says: 'find the one like yours' },
  { slug: 'semester', title: 'I have a semester', says: sizeOf('semester', lessons) },
];
