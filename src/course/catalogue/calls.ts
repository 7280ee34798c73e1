/**
 * The calls that a scenario or a lesson speaks of, against those that its worlds make. A call is named by its `id` and
 * never by its place, since whoever plays may add calls before it; so may a target that is judged by a learner's run
 * not count messages.
 */

import type { LessonData } from '../schema/lesson';

type Members = Readonly<Record<string, unknown>>;

const isMembers = (value: unknown): value is Members => typeof value === 'object' && value !== null;

/** Every object there is in some data, from the outside in. */
function* membersIn(value: unknown): Generator<Members> {
  if (!isMembers(value)) return;
  yield value;
  for (const inner of Object.values(value)) yield* membersIn(inner);
}

function idsIn({ workload }: Members): readonly string[] {
  if (!Array.isArray(workload)) return [];
  return workload.flatMap(({ id }: { id?: string }) => (id === undefined ? [] : [id]));
}

/** What a check or a pattern calls an operation. */
const named = ({ op, operation, type }: Members): unknown =>
  operation ?? (type === undefined ? undefined : op);

/** How many letters have to be added, left out or exchanged to make one word of another. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const other = (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(other, (row[j] as number) + 1, (next[j - 1] as number) + 1));
    }
    row = next;
  }
  return row.at(-1) as number;
}

/** The known word that is most like a wrong one, or null when there is none at all. */
export function nearest(wrong: string, known: readonly string[]): string | null {
  const [first] = [...known].sort((a, b) => distance(wrong, a) - distance(wrong, b));
  return first ?? null;
}

/** `worlds`: where calls may come from besides the data itself, such as the stages of a lesson. */
export function callProblems(data: unknown, worlds: readonly unknown[] = []): readonly string[] {
  const all = [...membersIn(data)];
  const known = [...new Set([...all, ...worlds.flatMap((world) => [...membersIn(world)])].flatMap(idsIn))];
  const twice = all.flatMap((members) => {
    const ids = idsIn(members);
    return ids.filter((id, i) => ids.indexOf(id) !== i);
  });
  const missing = all.flatMap((members) => {
    const name = named(members);
    return typeof name === 'string' && !known.includes(name) ? [name] : [];
  });
  return [
    ...[...new Set(twice)].map((id) => `Two calls of one workload have the id ${id}.`),
    ...[...new Set(missing)].map((name) => {
      const meant = nearest(name, known);
      const instead = meant === null ? 'Give one of the workload this id.' : `Did you mean ${meant}?`;
      return `No call has the id ${name}. ${instead}`;
    }),
  ];
}

/** The targets of a lesson that are judged by runs of the learner's own, each with its name. */
function targetsOf({ challenge, quiz: questions }: LessonData): readonly (readonly [string, unknown])[] {
  return [
    ...('checks' in challenge.target ? [[challenge.id, challenge.target.checks] as const] : []),
    ...questions.flatMap((question) => ('goal' in question ? [[question.id, question.goal] as const] : [])),
  ];
}

export function countingProblems(data: LessonData): readonly string[] {
  return targetsOf(data).flatMap(([id, target]) =>
    [...membersIn(target)].some(
      ({ message, nth, type }) => type !== undefined && (nth ?? message) !== undefined,
    )
      ? [
          `The target of ${id} counts events (nth, message), and a learner may add some. Say what the event is about: op, or holding.`,
        ]
      : [],
  );
}
