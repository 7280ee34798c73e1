/**
 * `lab check <file> …`: which consistency models the histories in some files satisfy, and which operations are to
 * blame where they do not. Exit 1 if a model is violated, 3 if none is and something could not be judged.
 */

import type { z } from 'zod';
import { type Budget, type Judgement, type ModelName, modelNames, objectNames } from '#/checkers';
import { judgeRecorded } from '#/history/judge-recorded';
import { openText } from '#/history/open';
import type { Unreadable } from '#/history/place';
import type { ReadHistory } from '#/history/sense';
import { lamport, orderedPairs, type SpaceTime } from '#/history/shiviz/diagram';
import { casWishes, keyWishes, nilWishes, type Wishes } from '#/history/wishes';
import type { Json } from '#/sim';
import { type Answer, BadInput } from '../answer';
import { type Asked, onlyFlags, wholeFlag } from '../asked';
import { inTime } from '../in-time';
import type { checkOutput } from '../output';
import { choiceText, linesOfClocks, linesOfHistory, linesOfUnjudged, type Results } from './check-lines';

type Checked = z.infer<typeof checkOutput>[number];

/** What a file turned out to hold. */
type Held =
  | { readonly name: string; readonly told: ReadHistory }
  | { readonly name: string; readonly log: SpaceTime }
  | { readonly name: string; readonly unjudged: Unreadable };

/** The text of a file by its path; throws where there is none. */
export type ReadText = (path: string) => string;

export function check(asked: Asked, readText: ReadText): Answer {
  onlyFlags(asked, ['model', 'models', 'initial', 'keys', 'nil', 'cas', 'steps', 'megabytes']);
  const files = asked.words.slice(1);
  if (files.length === 0) throw new BadInput('Which file? npm run -s lab -- check <file> …');
  const models = modelsOf(asked);
  const budget = budgetOf(asked);
  const parts = readAll(files, wishesOf(asked), readText).map((held) => partOf(held, models, budget));
  const verdicts = parts.flatMap(({ json }) => Object.values(json.results).map(({ verdict }) => verdict));
  const isUnsure = verdicts.includes('unknown') || parts.some(({ json }) => json.notJudged !== undefined);
  return {
    json: parts.map(({ json }) => json),
    lines: parts.length === 0 ? ['No histories.'] : parts.flatMap(({ lines }) => lines),
    exit: verdicts.includes('violated') ? 1 : isUnsure ? 3 : 0,
  };
}

/** One element of what is printed, for machines and for people. */
function partOf(
  held: Held,
  models: readonly ModelName[] | null,
  budget: Partial<Budget>,
): { readonly json: Checked; readonly lines: readonly string[] } {
  const { name } = held;
  if ('unjudged' in held) {
    const { unjudged } = held;
    return {
      json: { name, results: {}, notJudged: unjudged.reason },
      lines: linesOfUnjudged(name, unjudged),
    };
  }
  if ('log' in held) {
    const { log } = held;
    const clocks = {
      hosts: log.hosts.length,
      events: log.events.length,
      ...orderedPairs(log),
      longestChain: lamport(log).reduce((most, stamp) => Math.max(most, stamp), 0),
      missing: log.missing.reduce((sum, run) => sum + run.count, 0),
    };
    return { json: { name, results: {}, clocks }, lines: linesOfClocks(name, clocks) };
  }
  const { told } = held;
  const results = resultsOf(told, models, budget);
  const remarks = told.remarks.map(({ text }) => text);
  const json = {
    name,
    results: Object.fromEntries([...results].map(([model, found]) => [model, shown(told, found)])),
    ...(remarks.length === 0 ? {} : { remarks }),
  };
  return { json, lines: linesOfHistory(told, results) };
}

function oneOf<T extends string>(flag: string, text: string, known: readonly T[]): T {
  const found = known.find((word) => word === text);
  if (found === undefined) throw new BadInput(`--${flag} is one of ${known.join(', ')}, not ${text}.`);
  return found;
}

/** The models asked for, from strong to weak whatever their order was; null: all that apply. */
function modelsOf({ flags }: Asked): readonly ModelName[] | null {
  const text = flags.get('models');
  if (text === undefined) return null;
  const asked = text.split(',').map((word) => oneOf('models', word.trim(), modelNames));
  return modelNames.filter((model) => asked.includes(model));
}

function budgetOf(asked: Asked): Partial<Budget> {
  const steps = wholeFlag(asked, 'steps', 1, 1_000_000_000_000);
  const megabytes = wholeFlag(asked, 'megabytes', 1, 4096);
  return {
    ...(steps === undefined ? {} : { steps }),
    ...(megabytes === undefined ? {} : { bytes: megabytes * 1024 * 1024 }),
  };
}

/** What is no JSON is a text, so that `--initial a` needs no quotation marks. */
function asValue(text: string): Json {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return text;
  }
}

function wishesOf({ flags }: Asked): Wishes {
  const [model, initial, keys, nil, cas] = ['model', 'initial', 'keys', 'nil', 'cas'].map((name) =>
    flags.get(name),
  );
  return {
    ...(model === undefined ? {} : { object: oneOf('model', model, objectNames) }),
    ...(initial === undefined ? {} : { initial: asValue(initial) }),
    ...(keys === undefined ? {} : { keys: oneOf('keys', keys, keyWishes) }),
    ...(nil === undefined ? {} : { nil: oneOf('nil', nil, nilWishes) }),
    ...(cas === undefined ? {} : { cas: oneOf('cas', cas, casWishes) }),
  };
}

/** Throws a sentence for every file that cannot be read. */
function readAll(files: readonly string[], wishes: Wishes, readText: ReadText): readonly Held[] {
  const wrong: string[] = [];
  const found = files.flatMap((file): readonly Held[] => {
    const text = readText(file);
    const read = inTime(() => openText(text, { name: file, ...wishes }), 800 + text.length / 100);
    if (read === null) {
      const why = 'Reading this takes too long. If it begins with a pattern, write that with fewer .* in it.';
      wrong.push(`${file}:1:1: ${why}`);
      return [];
    }
    if (read.ok) {
      if ('histories' in read) return read.histories.map((told) => ({ name: told.history.name, told }));
      return read.executions.map((log) => ({ name: log.name === '' ? file : `${file} ${log.name}`, log }));
    }
    if (read.notJudged) return [{ name: file, unjudged: read }];
    const others = (read.choices ?? []).map(choiceText);
    wrong.push([`${file}:${read.line}:${read.column}: ${read.reason}`, ...others].join('\n  '));
    return [];
  });
  if (wrong.length > 0) throw new BadInput(wrong.join('\n'));
  return found;
}

function resultsOf(
  { history, object }: ReadHistory,
  models: readonly ModelName[] | null,
  budget: Partial<Budget>,
): Results {
  const all = (models ?? modelNames).map(
    (model) => [model, judgeRecorded(history, object, model, { budget })] as const,
  );
  return new Map(models ? all : all.filter(([, { verdict }]) => verdict !== 'not-applicable'));
}

function shown(
  { history }: ReadHistory,
  { verdict, reason, operations }: Judgement,
): NonNullable<Checked['results'][ModelName]> {
  const lines = operations.flatMap((index) => history.operations[index]?.line ?? []);
  return { verdict, reason, operations: [...operations], lines };
}
