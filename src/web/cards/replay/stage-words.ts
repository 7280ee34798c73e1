/** Short names for the values and keys on a design's stage. */

import type { Brief, Looks } from '#/course/schema/puzzle';
import type { ValueFormat } from '#/engine/cards/describe-step';
import type { Program, Step } from '#/engine/cards/program';
import type { FailureKind } from '#/engine/cards/schema';
import { type Execution, getFlow, type Value } from '#/engine/cards/state';

const MAX_NAME_LENGTH = 28;

export const FAILURE_LABELS: Readonly<Record<FailureKind, string>> = {
  crash: 'crash',
  'lost request': 'request lost',
  'lost reply': 'reply lost',
  late: 'request late',
  outage: 'outage',
  slow: 'too slow',
  'early expiry': 'early expiry',
  eviction: 'eviction',
};

export const BRIEF_FAILURE_LABELS = {
  ...FAILURE_LABELS,
  'lost request': 'message lost',
  late: 'message late',
};

export interface Wording {
  readonly program: Program;
  /** Set in a design for a brief, whose labels avoid the terms that it doesn't teach. */
  readonly brief?: Brief | undefined;
  /** Drawings and wordings for items and calls. Any that has none is shown by its name. */
  readonly looks?: Looks | undefined;
}

/** Looks up a name, which may be "constructor". */
export const getOwn = <Value>(record: Readonly<Record<string, Value>> | undefined, name: string) =>
  record && Object.hasOwn(record, name) ? record[name] : undefined;

const createValueFormat =
  (looks: Looks | undefined): ValueFormat =>
  (item, value) =>
    getOwn(getOwn(looks, item)?.values, String(value)) ?? String(value);

/** Keeps both ends, because long names often differ in only one. */
export function shorten(name: string): string {
  const characters = [...name];
  if (characters.length <= MAX_NAME_LENGTH) return name;
  return [
    ...characters.slice(0, MAX_NAME_LENGTH / 2),
    '…',
    ...characters.slice(1 - MAX_NAME_LENGTH / 2),
  ].join('');
}

/** Words values for use in a sentence. */
export const createQuotedFormat =
  (looks?: Looks): ValueFormat =>
  (item, value) =>
    `“${createValueFormat(looks)(item, value)}”`;

export const dropArticle = (name: string): string => name.replace(/^the /, '');

/** Words a row so that it can stand alone: "1 left", "seats: 1" or "no ticket". */
export function formatRow({ looks }: Wording, item: string, value: Value): string {
  if (value === null) return `no ${shorten(dropArticle(item))}`;
  const text = shorten(createValueFormat(looks)(item, value));
  return getOwn(looks, item) ? text : `${shorten(item)}: ${text}`;
}

/** Equal keys get equal names: the first user's own key is A, and the keys of that user's requests are A1 and A2. */
export function formatKey(user: number, key?: number): string {
  const letter = 'ABCDEFGHIJKLMNOPQRSTUVWXY'[user] ?? 'Z';
  return `key ${letter}${key === undefined ? '' : key + 1}`;
}

/** Names the key that an execution uses in a step, if any. */
export function getStepKey(
  { program, looks }: Wording,
  step: Step,
  execution: Execution,
): string | undefined {
  const { user, key, serial } = execution;
  if (step.kind === 'statement' && step.item.per === 'key') return formatKey(user, key);
  if (step.kind !== 'call') return undefined;
  // In a puzzle's background work, the user's key never varies, and only stands for "unless it has been done".
  const isImplied = looks && getFlow(program, execution).on !== 'request';
  const names = {
    none: undefined,
    request: formatKey(user, key),
    user: isImplied ? undefined : formatKey(user),
    run: `key #${serial + 1}`,
  };
  return names[step.card.key ?? 'none'];
}
