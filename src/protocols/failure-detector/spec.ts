/** The specs of the failure detector. They compare what the monitor concluded with what really happened. */

import { findFault } from '#/engine/contracts/find-fault';
import { getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import {
  defineSpec,
  getEffects,
  type RunSnapshot,
  type Subject,
  type Violation,
} from '#/engine/contracts/spec';
import type { Effect, FaultPeriod } from '#/engine/sim';
import { capitalize, formatCount, formatDuration, formatList, formatNamed } from '#/engine/text';
import type { DetectorParams, Order, PeerVerdict } from './types';

const MAX_REASON_LENGTH = 80;

const formatServers = (names: readonly string[]): string => formatNamed('server', ...names);

const formatSubject = (names: readonly string[]): string =>
  `${formatServers(names)} ${names.length === 1 ? 'was' : 'were'}`;

/** Says what silenced some servers, by the kind of fault. */
const SILENCE_CAUSES: Readonly<Record<FaultPeriod['kind'], (names: readonly string[]) => string>> = {
  crash: (names) => `${formatServers(names)} had only just restarted`,
  pause: (names) => `${formatSubject(names)} paused`,
  cut: (names) => `${formatSubject(names)} cut off`,
  delay: (names) => `${formatServers(names)} answered too late`,
  loss: (names) => `${formatServers(names)} lost messages`,
};

const toViolation = (text: string | null, involved: readonly Subject[] = []): Violation | null =>
  text === null ? null : { text, involved };

function measureAnswers(run: RunSnapshot) {
  const { view, effects, outages, getName } = run;
  const peers = getRoleNodes(view, 'responder').map(({ id }) => {
    const results = effects.filter(({ value }) => value === id);
    return {
      name: getName(id),
      latest: results.at(-1)?.name,
      hasTimedOut: results.some(({ name }) => name === 'timed out'),
    };
  });
  const getNames = (matches: (peer: (typeof peers)[number]) => boolean) =>
    peers.filter(matches).map(({ name }) => name);
  return {
    monitor: getName(getRoleNodes(view, 'monitor')[0]?.id ?? ''),
    hasAsked: getEffects(run, 'asked').length > 0,
    isMonitorDown: getRoleNodes(view, 'monitor').some(({ status }) => status === 'crashed'),
    timeouts: getEffects(run, 'timed out'),
    pending: getNames(({ latest }) => latest === undefined),
    silent: getNames(({ latest }) => latest === 'timed out'),
    answered: getNames(({ latest }) => latest === 'heard'),
    timedOut: getNames(({ hasTimedOut }) => hasTimedOut),
    isAnswerCurrent: outages.length === 0 && view.nodes.every(({ status }) => status === 'running'),
  };
}

type AnswerFacts = ReturnType<typeof measureAnswers>;

function describeTimeout({ monitor, silent, timedOut }: AnswerFacts): string | null {
  if (silent.length > 0)
    return `Server ${monitor} hears nothing. ${silent.length === 1 ? 'Is' : 'Are'} ${formatList(silent)} down?`;
  return timedOut.length > 0
    ? `${formatList(timedOut)} answered after ${monitor} had stopped waiting.`
    : null;
}

const describeAnswers = ({ monitor, answered, isAnswerCurrent }: AnswerFacts): string =>
  isAnswerCurrent && answered.length === 1
    ? `${answered[0]} answered, so ${monitor} knows it’s running.`
    : `${formatList(answered)} answered in time.`;

/** For a monitor that only asks, and declares no server dead. */
export const answerSpec = defineSpec({
  requests: { noun: ['question', 'questions'] },
  measure: measureAnswers,
  safety: {},
  liveness: {
    'every server answers in time': {
      isExercised: ({ answered }) => answered.length > 0,
      findViolation(facts) {
        const { monitor, hasAsked, pending, isMonitorDown, timeouts } = facts;
        // The monitor is the client here, so an answer that it misses while it is down is no failure.
        if (!hasAsked || pending.length === 0 || isMonitorDown)
          return toViolation(describeTimeout(facts), timeouts);
        return toViolation(`Server ${monitor} asked ${formatList(pending)}, but got no answer.`);
      },
    },
  },
  describeProgress(facts) {
    const { monitor, hasAsked, pending } = facts;
    if (!hasAsked) return 'Nothing has been asked yet.';
    if (pending.length > 0)
      return `Server ${monitor} has asked ${formatList(pending)}, and has no answer yet.`;
    return describeTimeout(facts) ?? describeAnswers(facts);
  },
  describeSuccess: describeAnswers,
});

/** Returns the kind of fault that silenced a server before a false alarm, or null if that isn't certain. */
function findSilencingFault(run: RunSnapshot, { node, at, value: { peer } }: Effect<PeerVerdict>) {
  const { intervalUs, limit } = getRunParams<DetectorParams>(run.view);
  const silence = { startedAt: at - limit * intervalUs, endedAt: at };
  if (findFault(run, [node], silence)) return null;
  const path: readonly string[] = [node, peer];
  // A fault that outlasts the verdict explains more than one that has ended by then, and a pause that covers most
  // of the silence more than a later cut.
  const lastingSince = (since: number) => findFault(run, path, { startedAt: at + 1, endedAt: since });
  const early = lastingSince((silence.startedAt + at) / 2);
  const fault = (early?.kind === 'pause' ? early : lastingSince(at)) ?? findFault(run, path, silence);
  if (fault) return fault.kind;
  return run.view.links.some(({ from, rules }) => from === peer && rules.loss > 0) ? 'loss' : null;
}

/** Returns a clause for each kind of fault that caused false alarms, and null for an unknown one. */
function listCauses(run: RunSnapshot, falseVerdicts: readonly Effect<PeerVerdict>[]) {
  const kinds = falseVerdicts.map((verdict) => findSilencingFault(run, verdict));
  return [...new Set(kinds)].map((kind) => {
    const names = falseVerdicts
      .filter((_, i) => kinds[i] === kind)
      .map(({ value }) => run.getName(value.peer));
    return kind && SILENCE_CAUSES[kind]([...new Set(names)].sort());
  });
}

/** Returns the orders that their server didn't take within the timeout. */
export function listStuckOrders(run: RunSnapshot): readonly Order[] {
  const { timeoutUs } = getRunParams<DetectorParams>(run.view);
  const taken = getEffects<Order>(run, 'order taken');
  const getTakenAt = ({ peer, id }: Order) =>
    taken.find(({ value }) => value.peer === peer && value.id === id)?.at ?? run.view.at;
  return getEffects<Order>(run, 'order sent').flatMap(({ at, value }) =>
    getTakenAt(value) > at + timeoutUs ? value : [],
  );
}

export function measureVerdicts(run: RunSnapshot) {
  const { view, outages, getName } = run;
  const { intervalUs, limit } = getRunParams<DetectorParams>(view);
  const questions = getEffects(run, 'asked');
  const answers = getEffects<string>(run, 'heard');
  const verdicts = getEffects<PeerVerdict>(run, 'verdicts');
  const alarms = verdicts
    .filter(({ value }) => value.status === 'dead')
    .map((verdict) => {
      const {
        at,
        event,
        value: { peer },
      } = verdict;
      const lastAnswer = answers.findLast((answer) => answer.value === peer && answer.at < at);
      const outage = outages.find(
        ({ node, fromEvent, toEvent }) => node === peer && fromEvent < event && event <= (toEvent ?? event),
      );
      return {
        verdict,
        name: getName(peer),
        isCorrect: outage !== undefined,
        downUs: at - (outage?.from ?? at),
        // A silence starts with the first question that gets no answer.
        silentUs: at - (questions.find((question) => question.at > (lastAnswer?.at ?? -1))?.at ?? at),
      };
    });
  const correctAlarms = alarms.filter(({ isCorrect }) => isCorrect);
  const falseVerdicts = alarms.flatMap(({ verdict, isCorrect }) => (isCorrect ? [] : verdict));
  const [firstFalseVerdict] = falseVerdicts;
  const names = [...new Set(alarms.map(({ name }) => name))].sort();
  const isDeclaredDead = (id: string) =>
    verdicts.findLast(({ value }) => value.peer === id)?.value.status === 'dead';
  const askedAtUs = [0, ...questions.map(({ at }) => at), view.at];
  const longestGapUs = Math.max(...askedAtUs.map((at, i) => at - (askedAtUs[i - 1] ?? 0)));
  return {
    /** The number of times that a server was declared dead. */
    declared: alarms.length,
    /** The number of distinct servers that were declared dead. */
    servers: names.length,
    /** The number of times that a crashed server was declared dead. */
    dead: correctAlarms.length,
    falseAlarms: alarms.length - correctAlarms.length,
    /** Seconds of silence before the first correct verdict, or 0. */
    detectionSeconds: Math.round((correctAlarms[0]?.silentUs ?? 0) / 100_000) / 10,
    secondsSinceCrash: Math.round((correctAlarms[0]?.downUs ?? 0) / 100_000) / 10,
    stuckOrders: listStuckOrders(run).length,
    /** The server of the first false alarm, and the kind of fault that silenced it. */
    falseAlarmServer: firstFalseVerdict ? getName(firstFalseVerdict.value.peer) : null,
    falseAlarmCause: firstFalseVerdict ? findSilencingFault(run, firstFalseVerdict) : null,
    names,
    alarms,
    limit,
    causes: listCauses(run, falseVerdicts),
    /** The servers that crashed and restarted without ever being declared dead. */
    briefCrashes: getRoleNodes(view, 'responder')
      .filter(
        ({ id }) =>
          outages.some(({ node, to }) => node === id && to !== null) && !names.includes(getName(id)),
      )
      .map(({ id }) => getName(id)),
    hasMonitorCrashed: outages.some(({ node }) => node === 'monitor'),
    falseVerdicts,
    unnoticed: getRoleNodes(view, 'responder')
      .filter(({ id, status }) => status === 'crashed' && !isDeclaredDead(id))
      .map(({ id }) => getName(id)),
    hasAsked: askedAtUs.length > 2,
    isMonitorRunning: getRoleNodes(view, 'monitor').every(({ status }) => status === 'running'),
    gap: longestGapUs >= 2 * intervalUs ? formatDuration(longestGapUs) : null,
  };
}

type VerdictFacts = ReturnType<typeof measureVerdicts>;

function describeFalseAlarms({ declared, servers, dead, falseAlarms, names }: VerdictFacts): string | null {
  if (falseAlarms === 0) return null;
  const subject = `${capitalize(formatSubject(names))} declared dead`;
  // With their names, several servers wouldn't fit.
  const counted = servers === 1 ? subject : `${servers} servers were declared dead`;
  if (declared > servers) return `${counted} ${declared} times: ${formatCount(falseAlarms, 'false alarm')}.`;
  if (dead === 0) return `${subject} while ${servers === 1 ? 'it was' : 'they were'} alive.`;
  return `${counted}. ${formatCount(falseAlarms, 'of them was', 'of them were')} alive.`;
}

const describeUnnoticedCrashes = ({ unnoticed }: VerdictFacts): string | null =>
  unnoticed.length > 0 ? `The monitor hasn’t noticed that ${formatList(unnoticed)} crashed.` : null;

function describeCorrectVerdicts({ declared, names, detectionSeconds }: VerdictFacts): string {
  if (declared === 0) return 'No server has been declared dead.';
  return declared === 1
    ? `Right: ${formatSubject(names)} declared dead after ${detectionSeconds} s of silence.`
    : `Right: ${formatSubject(names)} down, and declared dead.`;
}

function explainVerdicts(facts: VerdictFacts, property: string | null): string | null {
  const { causes, limit, unnoticed, declared, isMonitorRunning, hasMonitorCrashed, gap } = facts;
  const missed = limit === 1 ? 'an answer' : `${limit} answers in a row`;
  const reason = `${capitalize(causes.join(' and '))}, which looks like a crash.`;
  if (causes.length > 0)
    return reason.length <= MAX_REASON_LENGTH && !causes.includes(null)
      ? reason
      : `The monitor missed ${missed}, and can’t see why.`;
  if (property !== null && (!isMonitorRunning || hasMonitorCrashed || gap))
    return 'A monitor notices nothing while it isn’t asking.';
  if (unnoticed.length > 0) return `The run ended before the monitor had missed ${missed}.`;
  return `No ${declared > 0 ? 'other ' : ''}server missed ${missed}.`;
}

/**
 * Accuracy and completeness, as in Chandra and Toueg. The monitor itself cannot know whether they hold. Nothing
 * follows from a verdict, and the next answer revokes a false one, so no run does lasting harm.
 */
export const verdictSpec = defineSpec({
  // Heartbeats go on until the time limit.
  requests: { noun: ['question', 'questions'], getDeadlineUs: ({ timeoutUs }) => Number(timeoutUs) },
  measure: measureVerdicts,
  safety: {},
  liveness: {
    'only crashed servers are declared dead': {
      findViolation: (facts) => toViolation(describeFalseAlarms(facts), facts.falseVerdicts),
      isExercised: ({ hasAsked }) => hasAsked,
    },
    'every crashed server is declared dead': {
      findViolation: (facts) => toViolation(describeUnnoticedCrashes(facts)),
      isExercised: ({ dead }) => dead > 0,
    },
    'the monitor keeps asking': {
      findViolation({ hasAsked, isMonitorRunning, gap }) {
        if (!isMonitorRunning)
          return toViolation(`The monitor ${hasAsked ? 'has stopped asking' : 'never asked'} the servers.`);
        return toViolation(gap && `The monitor asked no server for ${gap}.`);
      },
      isExercised: ({ hasAsked }) => hasAsked,
    },
  },
  describeProgress: (facts) =>
    describeFalseAlarms(facts) ?? describeUnnoticedCrashes(facts) ?? describeCorrectVerdicts(facts),
  describeSuccess: describeCorrectVerdicts,
  explain: explainVerdicts,
  findCaveat: ({ briefCrashes }) =>
    briefCrashes.length > 0
      ? `${formatNamed('Server', ...briefCrashes)} crashed and restarted, and the monitor never reported it.`
      : null,
});
