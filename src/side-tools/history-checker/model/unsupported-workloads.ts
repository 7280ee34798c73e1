/**
 * Recognizes Jepsen and Maelstrom workloads that the checkers don't support. Checking them as something else
 * would mislead: an eventually consistent set, for example, is not meant to be linearizable.
 */

import type { Json } from '#/engine/sim';
import type { OperationEvent } from './pair-events';
import { ParseError } from './parse-error';
import type { ParseChoice, ParseOptions } from './parse-options';

interface Workload {
  /** Completes the sentence "These are the operations of …". */
  readonly label: string;
  matches(events: readonly OperationEvent[], functionNames: ReadonlySet<string>): boolean;
  /** Options that force a check anyway. */
  readonly choice?: ParseChoice;
}

const parseSteps = (value: Json | undefined): readonly (readonly Json[])[] =>
  Array.isArray(value) && value.every((step) => Array.isArray(step)) ? (value as Json[][]) : [];

/** Returns true if the value is a list of transaction steps with one of the verbs, whatever the event's `f`. */
const hasStepWithVerb = ({ value }: OperationEvent, ...verbs: readonly string[]): boolean =>
  parseSteps(value).some(([verb]) => typeof verb === 'string' && verbs.includes(verb.replace(/^:/, '')));

/** Sets and counters have the same operations, but a counter's values are always numbers. */
const isSetEvent = ({ type, f, value }: OperationEvent): boolean =>
  (type === 'ok' && f === 'read' && Array.isArray(value)) || (f === 'add' && typeof value === 'string');

const usesAnyOf =
  (...candidates: readonly string[]) =>
  (_: readonly OperationEvent[], functionNames: ReadonlySet<string>): boolean =>
    candidates.some((name) => functionNames.has(name));

const createLinearizableChoice = (object: 'set' | 'counter'): ParseChoice => ({
  label: `Check it as a linearizable ${object}`,
  options: { object },
});

/** The first match wins. */
const workloads: readonly Workload[] = [
  {
    label: 'Elle’s list-append test: transactions that append to lists and read them',
    matches: (events) => events.some((event) => hasStepWithVerb(event, 'append')),
  },
  {
    label: 'a long fork test: transactions that write one key or read several',
    matches: (events) => events.some((event) => event.f !== 'txn' && hasStepWithVerb(event, 'r', 'w')),
  },
  {
    label: 'a test of a log as Kafka keeps it: messages sent and polled, each with its offset',
    matches: (events, functionNames) =>
      usesAnyOf('poll', 'subscribe', 'assign')(events, functionNames) ||
      events.some((event) => hasStepWithVerb(event, 'send', 'poll')),
  },
  { label: 'a bank test: transfers, and reads of all accounts at once', matches: usesAnyOf('transfer') },
  {
    label: 'a broadcast test: each message must reach every node in the end',
    matches: usesAnyOf('broadcast'),
  },
  { label: 'a test of unique ids: no id may be given out twice', matches: usesAnyOf('generate') },
  { label: 'an echo test: each answer repeats its question', matches: usesAnyOf('echo') },
  { label: 'a queue test that drains the queue at its end', matches: usesAnyOf('drain') },
  {
    label: 'a set test: in most such tests every element must be there in the end, and not at once',
    matches: (events, functionNames) => functionNames.has('add') && events.some(isSetEvent),
    choice: createLinearizableChoice('set'),
  },
  {
    label: 'a counter test: in most such tests the sum must be right in the end, and not at once',
    matches: usesAnyOf('add'),
    choice: createLinearizableChoice('counter'),
  },
];

/** Returns the error for an unsupported workload, or null if it is supported or the options name an object. */
export function findUnsupportedWorkload(
  events: readonly OperationEvent[],
  { object }: ParseOptions,
): ParseError | null {
  if (object !== undefined) return null;
  const functionNames = new Set(events.map(({ f }) => f));
  const workload = workloads.find(({ matches }) => matches(events, functionNames));
  if (!workload) return null;
  const { label, choice } = workload;
  return new ParseError(
    events[0]?.offset ?? 0,
    `These are the operations of ${label}. The checker does not check this yet.`,
    {
      isUnsupported: true,
      ...(choice ? { choices: [choice] } : {}),
    },
  );
}
