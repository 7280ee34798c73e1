/**
 * Tests that people run, known by the names of their operations, of which the lab cannot say whether they passed. To
 * judge them as something else would give wrong verdicts: a set that promises to agree in the end is not linearizable,
 * and need not be.
 */

import type { Json } from '#/sim';
import type { HistoryEvent } from './pairing';
import { Stop } from './place';
import type { Choice, Wishes } from './wishes';

interface Workload {
  /** As the end of "These are the operations of …". */
  readonly called: string;
  is(events: readonly HistoryEvent[], names: ReadonlySet<string>): boolean;
  /** How to have it judged all the same. */
  readonly choice?: Choice;
}

const steps = (value: Json | undefined): readonly (readonly Json[])[] =>
  Array.isArray(value) && value.every((step) => Array.isArray(step)) ? (value as Json[][]) : [];

/** Steps of transactions, also where each transaction is called a read or a write. */
const hasSteps = ({ value }: HistoryEvent, ...verbs: readonly string[]): boolean =>
  steps(value).some(([verb]) => typeof verb === 'string' && verbs.includes(verb.replace(/^:/, '')));

/** A set and a counter have the same operations; only a sum is always a number. */
const isOfSet = ({ type, f, value }: HistoryEvent): boolean =>
  (type === 'ok' && f === 'read' && Array.isArray(value)) || (f === 'add' && typeof value === 'string');

const named =
  (...some: readonly string[]) =>
  (_: readonly HistoryEvent[], names: ReadonlySet<string>): boolean =>
    some.some((name) => names.has(name));

const eventual = (object: 'set' | 'counter'): Choice => ({
  label: `Judge it as a linearizable ${object}`,
  wishes: { object },
});

/** The first that fits. */
const workloads: readonly Workload[] = [
  {
    called: 'Elle’s list-append test: transactions that append to lists and read them',
    is: (events) => events.some((event) => hasSteps(event, 'append')),
  },
  {
    called: 'a long fork test: transactions that write one key or read several',
    is: (events) => events.some((event) => event.f !== 'txn' && hasSteps(event, 'r', 'w')),
  },
  {
    called: 'a test of a log as Kafka keeps it: messages sent and polled, each with its offset',
    is: (events, names) =>
      named('poll', 'subscribe', 'assign')(events, names) ||
      events.some((event) => hasSteps(event, 'send', 'poll')),
  },
  { called: 'a bank test: transfers, and reads of all accounts at once', is: named('transfer') },
  { called: 'a broadcast test: each message must reach every node in the end', is: named('broadcast') },
  { called: 'a test of unique ids: no id may be given out twice', is: named('generate') },
  { called: 'an echo test: each answer repeats its question', is: named('echo') },
  { called: 'a queue test that drains the queue at its end', is: named('drain') },
  {
    called: 'a set test: in most such tests every element must be there in the end, and not at once',
    is: (events, names) => names.has('add') && events.some(isOfSet),
    choice: eventual('set'),
  },
  {
    called: 'a counter test: in most such tests the sum must be right in the end, and not at once',
    is: named('add'),
    choice: eventual('counter'),
  },
];

/** Throws a Stop at a test that the lab does not judge, unless somebody says as what to judge it. */
export function refuseUnjudged(events: readonly HistoryEvent[], { object }: Wishes): void {
  if (object !== undefined) return;
  const names = new Set(events.map(({ f }) => f));
  const found = workloads.find(({ is }) => is(events, names));
  if (!found) return;
  const { called, choice } = found;
  throw new Stop(
    events[0]?.at ?? 0,
    `These are the operations of ${called}. The lab does not judge this yet.`,
    {
      notJudged: true,
      ...(choice ? { choices: [choice] } : {}),
    },
  );
}
