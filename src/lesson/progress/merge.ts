/**
 * Two records of one learner, from two tabs or from a file, as one. What was done in either was done. Where only one
 * thing can stand, such as a prediction, `first` has its way.
 *
 * Tabs put together what is stored with what they have, and write it back where that is more. So putting together must
 * come to an end: it only ever adds, and what is stored comes first.
 */

import { joined } from '../checklist/checklist-state';
import type { Attempt } from '../questions/answer';
import { fitting } from './limits';
import { together } from './own-runs';
import type { LessonProgress, OwnRun, Progress } from './progress';
import { sameText } from './same-text';

type Of<T> = Readonly<Record<string, T>>;

/** Every member of either; those of both are put together. */
function both<T>(first: Of<T>, second: Of<T>, put: (a: T, b: T) => T): Of<T> {
  const all = new Map(Object.entries(first));
  for (const [name, value] of Object.entries(second)) {
    const other = all.get(name);
    all.set(name, other === undefined ? value : put(other, value));
  }
  return Object.fromEntries(all);
}

/** The tries of the first, then those that only the second has. */
function attemptsOf(first: readonly Attempt[], second: readonly Attempt[]): readonly Attempt[] {
  const left = first.map(sameText);
  const more = second.filter((attempt) => {
    const at = left.indexOf(sameText(attempt));
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
  return more.length === 0 ? first : [...first, ...more];
}

const earlier = (a: string | null, b: string | null): string | null =>
  a === null || (b !== null && b < a) ? b : a;

function lessonOf(first: LessonProgress, second: LessonProgress): LessonProgress {
  return fitting({
    touched: first.touched || second.touched,
    bet: first.bet ?? second.bet,
    reconciled: first.reconciled || second.reconciled,
    beats: Math.max(first.beats, second.beats),
    told: first.told || second.told,
    answers: both(first.answers, second.answers, attemptsOf),
    puzzle: {
      hints: Math.max(first.puzzle.hints, second.puzzle.hints),
      cells: both(first.puzzle.cells, second.puzzle.cells, (cell) => cell),
      ruledOut: [...new Set([...first.puzzle.ruledOut, ...second.puzzle.ruledOut])],
      met: first.puzzle.met || second.puzzle.met,
    },
    done: first.done || second.done,
    finishedOn: earlier(first.finishedOn, second.finishedOn),
    at: Math.max(first.at, second.at),
  });
}

export function merge(first: Progress, second: Progress): Progress {
  if (first.forgotten !== second.forgotten) return first.forgotten > second.forgotten ? first : second;
  const runsDeleted = Math.max(first.runsDeleted, second.runsDeleted);
  const runs = both(first.runs, second.runs, together);
  return {
    version: first.version,
    lessons: both(first.lessons, second.lessons, lessonOf),
    runs: runsDeleted === 0 ? runs : mapped(runs, (some) => some.filter(({ made }) => made > runsDeleted)),
    route: second.route.at > first.route.at ? second.route : first.route,
    checklist: second.checklist.at > first.checklist.at ? second.checklist : first.checklist,
    forgotten: first.forgotten,
    runsDeleted,
  };
}

const mapped = <T>(record: Of<T>, change: (value: T) => T): Of<T> =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value)]));

/**
 * A file as it is brought in: it may have been written before all was forgotten here, or the runs deleted. They come
 * back, since somebody asks for them. Its checklist is joined with the one that is here, so that neither is lost.
 */
export function broughtIn(file: Progress, { checklist, forgotten, runsDeleted }: Progress): Progress {
  const back = (runs: readonly OwnRun[]) =>
    runs.map((run, i) =>
      // Just after the moment of deleting, in the order they had.
      runsDeleted === 0 || run.made > runsDeleted ? run : { ...run, made: runsDeleted + 1 + i },
    );
  const runs = mapped(file.runs, back);
  return { ...file, runs, checklist: joined(checklist, file.checklist), forgotten, runsDeleted };
}
