/**
 * Reading progress that comes from outside: a store that may be damaged, a file that may be anything. Each piece is
 * read for itself. What cannot be read is named, and whoever asked keeps the text it stood in.
 */

import type * as z from 'zod/mini';
import { type Checklist, MOST_CALLS } from '../checklist/checklist-state';
import { fitting, fittingRuns, MOST_CHARACTERS, tooManyRuns, tooMuch } from './limits';
import { type Data, isData, migrate } from './migrations';
import { type LessonProgress, nothing, type Progress, untouched, VERSION } from './progress';
import { attempt, bet, call, cell, day, flag, line, moment, name, ownRun, text, whole } from './schema';

export type Read =
  | {
      readonly ok: true;
      readonly progress: Progress;
      /** Where something stood that could not be read, as "lessons.cap.runs.3". */
      readonly lost: readonly string[];
    }
  /** What is wrong with all of it, in a sentence. */
  | { readonly ok: false; readonly why: string; readonly newer: boolean };

type Of<T> = Readonly<Record<string, T>>;

const no = (why: string, newer = false): Read => ({ ok: false, why, newer });

/** The version a text says it has; 0 for the time before versions were written down. */
function versionOf(value: Data): number | null {
  if (!('version' in value)) return 'lessons' in value || 'bets' in value ? 0 : null;
  const { version } = value;
  return Number.isInteger(version) && (version as number) >= 0 ? (version as number) : null;
}

const isSlug = (slug: string): boolean => /^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(slug);

/** Names that are looked at in one record: lessons, scenarios, questions. Nobody has as many. */
const MOST_NAMES = 1_000;
/** How many values may stand in pieces that cannot be read before the rest is left alone. */
const PATIENCE = 100_000;

/** How many values there are in a value, counted no further than to `most`. */
function valuesIn(value: unknown, most: number): number {
  let count = 0;
  const left: unknown[] = [value];
  while (left.length > 0 && count <= most) {
    const one = left.pop();
    count++;
    if (typeof one !== 'object' || one === null) continue;
    const parts = Object.values(one);
    if (parts.length > most) return most + 1;
    for (const part of parts) left.push(part);
  }
  return count;
}

/** Reads the pieces of one text, and remembers which of them it could not. */
class Pieces {
  readonly lost: string[] = [];
  private patience = PATIENCE;

  /** One piece, or none. What cannot be read takes patience by its size, so that no text takes long. */
  private read<T>(schema: z.ZodMiniType<T>, value: unknown, where: string): T[] {
    const size = valuesIn(value, this.patience);
    if (size <= this.patience) {
      const read = schema.safeParse(value);
      if (read.success) return [read.data];
      this.patience -= size;
    }
    this.lost.push(where);
    return [];
  }

  /** One value; where it is absent or unreadable, what stands for "not yet". */
  one<T>(schema: z.ZodMiniType<T>, value: unknown, otherwise: T, where: string): T {
    if (value === undefined) return otherwise;
    const [read] = this.read(schema, value, where);
    return read === undefined ? otherwise : read;
  }

  list<T>(schema: z.ZodMiniType<T>, value: unknown, where: string): T[] {
    if (value === undefined) return [];
    if (!Array.isArray(value)) {
      this.lost.push(where);
      return [];
    }
    const all: T[] = [];
    for (const [i, one] of value.entries()) {
      all.push(...this.read(schema, one, `${where}.${i}`));
      if (this.patience <= 0) break;
    }
    return all;
  }

  /** Every member by its name; `read` gives none where it has said that it is lost. */
  record<T>(value: unknown, where: string, read: (one: unknown, where: string, key: string) => T[]): Of<T> {
    if (value === undefined) return {};
    const names = isData(value) ? Object.keys(value) : [];
    if (!isData(value) || names.length > MOST_NAMES) this.lost.push(where);
    const all: (readonly [string, T])[] = [];
    for (const key of names.slice(0, MOST_NAMES)) {
      const here = `${where}.${key}`;
      // Nothing of ours has this name, and a record cannot take it as it takes others.
      if (key === '__proto__') this.lost.push(here);
      else for (const made of read((value as Data)[key], here, key)) all.push([key, made]);
    }
    return Object.fromEntries(all);
  }

  checklist(value: unknown): Checklist {
    if (value === undefined) return nothing.checklist;
    if (!isData(value)) {
      this.lost.push('checklist');
      return nothing.checklist;
    }
    const calls = this.list(call, value.calls, 'checklist.calls');
    if (calls.length > MOST_CALLS) this.lost.push('checklist.calls');
    return {
      calls: calls.slice(0, MOST_CALLS),
      own: this.one(line, value.own, '', 'checklist.own'),
      at: this.one(moment, value.at, 0, 'checklist.at'),
    };
  }

  lesson(value: unknown, where: string): LessonProgress[] {
    if (!isData(value)) {
      this.lost.push(where);
      return [];
    }
    const puzzle = value.puzzle === undefined || isData(value.puzzle) ? value.puzzle : {};
    if (puzzle !== value.puzzle) this.lost.push(`${where}.puzzle`);
    const of = <K extends keyof LessonProgress>(key: K, schema: z.ZodMiniType<LessonProgress[K]>) =>
      this.one(schema, value[key], untouched[key], `${where}.${key}`);
    const inPuzzle = `${where}.puzzle`;
    const lesson: LessonProgress = {
      touched: of('touched', flag),
      bet: of('bet', bet),
      reconciled: of('reconciled', flag),
      beats: of('beats', whole),
      told: of('told', flag),
      answers: this.record(value.answers, `${where}.answers`, (tries, here) => {
        const read = this.list(attempt, tries, here);
        return read.length > 0 ? [read] : [];
      }),
      puzzle: {
        hints: this.one(whole, puzzle?.hints, 0, `${inPuzzle}.hints`),
        cells: this.record(puzzle?.cells, `${inPuzzle}.cells`, (one, here) => this.list(cell, [one], here)),
        ruledOut: this.list(text, puzzle?.ruledOut, `${inPuzzle}.ruledOut`),
        met: this.one(flag, puzzle?.met, false, `${inPuzzle}.met`),
      },
      done: of('done', flag),
      finishedOn: of('finishedOn', day),
      at: of('at', moment),
    };
    if (tooMuch(lesson)) this.lost.push(where);
    return [fitting(lesson)];
  }
}

/** What no version has written is not thrown away in silence. */
const known: ReadonlySet<string> = new Set(Object.keys(nothing));

function progressOf(value: Data): Read {
  const pieces = new Pieces();
  const named =
    (read: (value: unknown, where: string) => LessonProgress[]) =>
    (one: unknown, where: string, slug: string) => {
      if (isSlug(slug)) return read(one, where);
      pieces.lost.push(where);
      return [];
    };
  const { route } = value;
  const at = (when: unknown, where: string) => pieces.one(moment, when, 0, where);
  const progress: Progress = {
    version: VERSION,
    lessons: pieces.record(
      value.lessons,
      'lessons',
      named((one, where) => pieces.lesson(one, where)),
    ),
    runs: pieces.record(value.runs, 'runs', (runs, where) => {
      const all = pieces.list(ownRun, runs, where);
      if (tooManyRuns(all)) pieces.lost.push(where);
      return [fittingRuns(all)];
    }),
    route: isData(route)
      ? { name: pieces.one(name, route.name, null, 'route.name'), at: at(route.at, 'route.at') }
      : nothing.route,
    checklist: pieces.checklist(value.checklist),
    forgotten: at(value.forgotten, 'forgotten'),
    runsDeleted: at(value.runsDeleted, 'runsDeleted'),
  };
  if (route !== undefined && !isData(route)) pieces.lost.push('route');
  pieces.lost.push(...Object.keys(value).filter((key) => !known.has(key)));
  return { ok: true, progress, lost: pieces.lost };
}

export function readProgress(text: string): Read {
  if (text.length > MOST_CHARACTERS) return no('It is too large to be progress from this lab.');
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return no('It is not JSON, so it is not progress from this lab.');
  }
  const version = isData(value) ? versionOf(value) : null;
  if (version === null) return no('It is JSON, but not progress from this lab.');
  if (version > VERSION) {
    return no(
      `It was written by a newer version of the lab (${version}; this one reads up to ${VERSION}). Reload the page to get the newer lab, then try again.`,
      true,
    );
  }
  return progressOf(migrate(value as Data, version));
}
