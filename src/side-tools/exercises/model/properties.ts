/** Judges a run of an exercise. The test and the figure's result line both use these properties. */

import { checkHistory } from '#/engine/checkers';
import { buildHistory, getHistoryObject } from '#/engine/results/build-operation-history';
import { canonicalJson, type Json, type LinkView, type RunHistory, type View } from '#/engine/sim';
import type {
  Exercise,
  ExerciseProperty,
  Finding,
  LivenessProperty,
  RunEvent,
  RunFacts,
  UserCall,
} from './exercise';
import { HEALTHY_LATENCY } from './exercise-run';
import {
  ANSWER_RECORD,
  type AnswerRecord,
  CALL_RECORD,
  type CallRecord,
  ERROR_RECORD,
  type ErrorRecord,
} from './roles';
import { RESERVED_PREFIX } from './sandbox/effects';

export interface JudgedRun extends RunFacts {
  /** The first uncaught exception, exceeded limit or misuse of the API. */
  readonly error: (ErrorRecord & { readonly node: string; readonly event: RunEvent<unknown> }) | null;
  /** True if every node is running, and every link works. */
  isHealed(): boolean;
}

const isLinkHealthy = ({ cut, rules }: LinkView): boolean =>
  !cut &&
  rules.loss === 0 &&
  rules.delayUs === 0 &&
  canonicalJson(rules.latency) === canonicalJson(HEALTHY_LATENCY);

/** Showing the same again changes nothing, and properties may compare every pair of screens. */
function removeRedraws<Value>(events: readonly RunEvent<Value>[]): RunEvent<Value>[] {
  const shown = new Map<string, string>();
  return events.filter(({ node, value }) => {
    const [previous, text] = [shown.get(node), JSON.stringify(value)];
    shown.set(node, text);
    return text !== previous;
  });
}

export function getRunFacts(exercise: Exercise, history: RunHistory, view: View): JudgedRun {
  const eventsByName = new Map<string, RunEvent<unknown>[]>();
  for (const [order, { name, node, value, at }] of history.effects.entries()) {
    if (!eventsByName.has(name)) eventsByName.set(name, []);
    eventsByName.get(name)?.push({ node, value, atMs: at / 1000, order });
  }
  const getEvents = <Value>(name: string) => (eventsByName.get(name) ?? []) as RunEvent<Value>[];
  // Properties ask for the same output again and again.
  for (const [name, { showsLatest }] of Object.entries(exercise.outputs))
    if (showsLatest)
      eventsByName.set(RESERVED_PREFIX + name, removeRedraws(getEvents(RESERVED_PREFIX + name)));
  const answers = getEvents<AnswerRecord>(ANSWER_RECORD);
  const calls = getEvents<CallRecord>(CALL_RECORD).map(({ value: { id, name, body, past }, ...event }) => {
    const answer = answers.find(({ value }) => value.id === id);
    return {
      ...event,
      id,
      name,
      value: body,
      past,
      answer: answer ? { ...answer, value: answer.value.value } : null,
    };
  });
  const pasts = new Map(calls.map(({ order, past }) => [order, past]));
  const getCount = (call: UserCall<unknown>, node: string) => pasts.get(call.order)?.[node] ?? 0;
  const isRunning = (id: string) => view.nodes.some((node) => node.id === id && node.status === 'running');
  const getLinks = (a: string, b: string) =>
    view.links.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  const areConnected = (a: string, b: string) =>
    isRunning(a) && isRunning(b) && (a === b || getLinks(a, b).filter(isLinkHealthy).length === 2);
  const servers = exercise.nodes.flatMap(({ id, service }) => (service ? [] : id));
  const listReached = (id: string) => servers.filter((server) => areConnected(id, server));
  const isMajority = (group: readonly string[]) => 2 * group.length > servers.length;
  const isInOrApart = (id: string, group: readonly string[]) =>
    group.every((member) =>
      group.includes(id)
        ? areConnected(id, member)
        : !isRunning(id) || getLinks(id, member).every(({ cut }) => cut),
    );
  const [error] = getEvents<ErrorRecord>(ERROR_RECORD);

  return {
    error: error ? { ...error.value, node: error.node, event: error } : null,
    isHealed: () => view.nodes.every(({ status }) => status === 'running') && view.links.every(isLinkHealthy),
    getCalls: <Value = Json>(name?: string) =>
      calls.filter(
        (call) => name === undefined || call.name === name,
      ) as UserCall<unknown>[] as UserCall<Value>[],
    getOutputs: (name) => getEvents(RESERVED_PREFIX + name),
    waiting: history.requests
      .filter(({ outcome }) => outcome === 'open')
      .map(({ node, f }) => ({
        node,
        name: f,
        running: calls
          .filter((call) => call.node === node)
          .slice(-1)
          .filter(({ answer }) => !answer),
      })),
    getEventIndex: ({ order }) => history.effects[order]?.event ?? 0,
    getName: (id) => exercise.nodes.find((node) => node.id === id)?.label ?? id,
    nowMs: view.at / 1000,
    areConnected,
    reachesMajority: (id) => isMajority(listReached(id)),
    findConnectedMajority: () =>
      servers
        .map(listReached)
        .find((group) => isMajority(group) && servers.every((id) => isInOrApart(id, group))) ?? null,
    hasCrashedBetween: (earlier, later) =>
      history.outages.some(
        ({ node, from }) => node === earlier.node && earlier.atMs <= from / 1000 && from / 1000 < later.atMs,
      ),
    getDiskChanges() {
      const lastWrites = new Map<string, string>();
      return history.effects.flatMap(({ name, node, value, at }, order) => {
        if (name.startsWith(RESERVED_PREFIX)) return [];
        const [key, text] = [`${node} ${name}`, JSON.stringify(value)];
        const isChange = lastWrites.get(key) !== text;
        lastWrites.set(key, text);
        return isChange ? { node, value: null, atMs: at / 1000, order } : [];
      });
    },
    happenedBefore: (earlier, later) =>
      earlier.order < later.order && getCount(earlier, earlier.node) <= getCount(later, earlier.node),
    findNonLinearizableCalls() {
      const module = { ...(exercise.history && { history: exercise.history }) };
      const operations = buildHistory(exercise.title, history.operations, module);
      const object = getHistoryObject(module);
      if (!operations || !object) throw new Error(`“${exercise.title}” declares no history.`);
      const result = checkHistory(operations, object, 'linearizable');
      const ids =
        result.verdict === 'violated' ? result.operations.map((i) => history.operations[i]?.id) : [];
      return calls.filter(({ id }) => ids.includes(id));
    },
  };
}

export const getSentence = (finding: Finding | null): string | null =>
  typeof finding === 'string' ? finding : (finding?.sentence ?? null);

export const NO_ERRORS = 'No errors';

const noErrors = {
  description: 'The code throws no uncaught error, and stays within its limits.',
  findViolation({ error, getName }: JudgedRun) {
    if (!error) return null;
    const sentence = `${getName(error.node)}${error.line === null ? '' : `, line ${error.line}`}: ${error.message}`;
    return { sentence, evidence: [error.event] };
  },
};

const callsReturn: LivenessProperty = {
  harm: 'stuck',
  description: 'Every user’s call returns once the faults are over, unless its node crashed during the call.',
  findViolation({ waiting: [call], getName }) {
    if (!call) return null;
    const sentence = `'${call.name}' didn’t return in time on ${getName(call.node)}.`;
    return { sentence, evidence: call.running };
  },
};

const REQUIREMENT_ORDER = ['every-run', 'healed', 'fault-free'];

/**
 * Returns an exercise's properties with the built-in ones. The most widely required come first, so that the
 * result line shows the same violation as the test.
 */
export function getProperties({ safety, liveness, calls }: Exercise) {
  const getRank = ([, { requiredIn = 'healed' }]: [string, LivenessProperty]) =>
    REQUIREMENT_ORDER.indexOf(requiredIn);
  return {
    safety: Object.entries({ [NO_ERRORS]: noErrors, ...safety }) as [string, ExerciseProperty][],
    liveness: Object.entries({ ...liveness, ...(calls.length > 0 && { 'Calls return': callsReturn }) }).sort(
      (a, b) => getRank(a) - getRank(b),
    ),
  };
}
