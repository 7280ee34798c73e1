/**
 * Jepsen's events as operations: each `invoke` with the next event of its process. What never came back stays open
 * for ever, and since it may still take effect, its process goes on as another one: 3, then 3/2.
 */

import { type HistoryOperation, same } from '#/checkers';
import type { Json } from '#/sim';
import { MOST_OPERATIONS, Stop } from './place';
import { known } from './sense';

export type EventType = 'invoke' | 'ok' | 'fail' | 'info';

export const eventTypes: readonly EventType[] = ['invoke', 'ok', 'fail', 'info'];

export interface HistoryEvent {
  readonly process: string;
  readonly type: EventType;
  readonly f: string;
  /** Which of several independent objects, where the event says so. */
  readonly key?: string;
  /** Undefined where the event says nothing of it. */
  readonly value: Json | undefined;
  /** It says why it did not succeed. */
  readonly excused?: true;
  /** Only the order counts. */
  readonly time: number;
  /** From 1. */
  readonly line: number;
  /** Offset in the text. */
  readonly at: number;
}

/** What the form of a file has some of its events mean. */
export interface Dialect {
  /** Whether a completed read of nil says nothing. */
  readonly nilIsUnknown: boolean;
  /** Whether a compare-and-set that failed did find another value. Otherwise it says nothing. */
  readonly failedCasAnswers: boolean;
}

/** Operations whose value is what came back. */
const answers = new Set(['read', 'get', 'dequeue', 'pop', 'length', 'txn']);
/** Those that change nothing, so that without an answer they say nothing. */
const observers = new Set(['read', 'get', 'length']);
/** Those whose value means nothing: some locks answer with a token. */
const silent = new Set(['acquire', 'release']);

export interface Paired {
  readonly operation: HistoryOperation;
  /** Offset of the event that began it. */
  readonly at: number;
  /** It may mean something else: a read of nil that was taken to say nothing, or a compare-and-set that failed. */
  readonly doubt?: 'nil' | 'cas';
}

const isNothing = (value: Json | undefined): boolean => value === undefined || value === null;

function checkSteps(invoked: HistoryEvent, ended: HistoryEvent): void {
  const steps = (value: Json | undefined) => (Array.isArray(value) ? (value as readonly Json[]) : []);
  const asked = steps(invoked.value);
  const told = steps(ended.value);
  const wrong = asked.findIndex((step, i) => {
    const [verb, key, value] = steps(step);
    const [back, at, found] = steps(told[i]);
    return verb !== back || key !== at || (verb !== 'read' && !same(value, found));
  });
  if (wrong < 0 && asked.length === told.length) return;
  const of = (step: Json | undefined) => (step === undefined ? 'nothing' : JSON.stringify(step));
  const place = wrong < 0 ? asked.length : wrong;
  throw new Stop(
    ended.at,
    `This answers another question than the one in line ${invoked.line}: ${of(asked[place])} was asked, and ${of(told[place])} came back. The client that recorded it may have a mistake.`,
  );
}

/** Throws a Stop where an answer is of another kind than the question. */
function checkAnswer(invoked: HistoryEvent, ended: HistoryEvent): void {
  const { f, value, key } = ended;
  if (value === ':timed-out') throw new Stop(ended.at, `A ${f} that timed out cannot be :ok.`);
  if (key !== undefined && invoked.key !== undefined && key !== invoked.key) {
    throw new Stop(
      ended.at,
      `This ${f} ends on key ${key}, and began on key ${invoked.key} in line ${invoked.line}.`,
    );
  }
  if (f === 'txn' && value !== undefined) return checkSteps(invoked, ended);
  // What nobody knows is refused by its name, whatever it answers.
  if (answers.has(f) || silent.has(f) || !known.has(f) || isNothing(value)) return;
  if (same(value, invoked.value)) return;
  const [began, now] = [invoked.value ?? null, value].map((v) => JSON.stringify(v));
  throw new Stop(ended.at, `This ${f} ends with ${now}, and began with ${began} in line ${invoked.line}.`);
}

function asOperation(
  process: string,
  invoked: HistoryEvent,
  ended: HistoryEvent | null,
  dialect: Dialect,
): Omit<Paired, 'at'> | null {
  const { f: type, time: start, line } = invoked;
  const key = invoked.key ?? ended?.key;
  const begun = { process, type, ...(key === undefined ? {} : { key }), start, line };
  const asked = invoked.value === undefined ? {} : { value: invoked.value };
  if (!ended || ended.type === 'info') {
    if (observers.has(type)) return null;
    // What an open operation will come back with, nobody knows.
    const kept = answers.has(type) && type !== 'txn' ? {} : asked;
    return { operation: { ...begun, ...kept, end: null, outcome: 'unknown' } };
  }
  const { value, time: end } = ended;
  if (ended.type === 'fail') {
    if (observers.has(type)) return null;
    const mayAnswer = type === 'cas' && !ended.excused;
    const how: Pick<HistoryOperation, 'outcome' | 'result'> =
      mayAnswer && dialect.failedCasAnswers ? { outcome: 'ok', result: false } : { outcome: 'failed' };
    return { operation: { ...begun, ...asked, ...how, end }, ...(mayAnswer ? { doubt: 'cas' } : {}) };
  }
  checkAnswer(invoked, ended);
  const passedOver = observers.has(type) && value === null && dialect.nilIsUnknown;
  const said = !answers.has(type) ? asked : value === undefined || passedOver ? {} : { value };
  const held = type === 'cas' ? { result: true } : {};
  return {
    operation: { ...begun, ...said, ...held, end, outcome: 'ok' },
    ...(passedOver ? { doubt: 'nil' } : {}),
  };
}

/** In the order in which they began. Throws a Stop at what cannot be paired. */
export function pairUp(events: readonly HistoryEvent[], dialect: Dialect): readonly Paired[] {
  const open = new Map<string, number>();
  const found: (Paired | null)[] = [];
  const began: HistoryEvent[] = [];
  const life = new Map<string, number>();
  const close = (process: string, ended: HistoryEvent | null): void => {
    const index = open.get(process) as number;
    const invoked = began[index] as HistoryEvent;
    const lives = life.get(process) ?? 1;
    const name = lives === 1 ? process : `${process}/${lives}`;
    const paired = asOperation(name, invoked, ended, dialect);
    found[index] = paired && { ...paired, at: invoked.at };
    if (paired?.operation.outcome === 'unknown') life.set(process, lives + 1);
    open.delete(process);
  };
  for (const event of events) {
    const { process, type, f } = event;
    const index = open.get(process);
    if (type === 'invoke') {
      if (index !== undefined) close(process, null);
      if (began.length === MOST_OPERATIONS)
        throw new Stop(event.at, `More than ${MOST_OPERATIONS} operations.`);
      open.set(process, began.length);
      began.push(event);
      continue;
    }
    const invoked = index === undefined ? undefined : began[index];
    if (!invoked) throw new Stop(event.at, `Process ${process} has begun no ${f} that could end here.`);
    if (invoked.f !== f) {
      throw new Stop(
        event.at,
        `This ends a ${f}, and process ${process} began a ${invoked.f} in line ${invoked.line}.`,
      );
    }
    close(process, event);
  }
  for (const process of [...open.keys()]) close(process, null);
  return found.filter((paired): paired is Paired => paired !== null && paired !== undefined);
}
