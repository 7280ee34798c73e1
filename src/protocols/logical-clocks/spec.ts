/** The specs of the merged log and of the backup: causes come first, and every step of a job is logged. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import {
  defineSpec,
  getEffects,
  type LivenessProperty,
  type RunSnapshot,
  type SpecProperty,
  type Violation,
} from '#/engine/contracts/spec';
import type { Effect, Micros } from '#/engine/sim';
import { capitalize, formatCount, formatNumber } from '#/engine/text';
import { formatStamp } from '../time/timestamp';
import { findLaterCause, type MergedLine, sortLines } from './merged-log';
import { isBefore, ZERO_TIME } from './timestamps';
import { type ClockDisk, type ClockParams, formatLine, isCause, type LogLine } from './types';

/** Returns the lines that the requested jobs should have produced, but have not, each with its job's request. */
export function findMissingLines(run: RunSnapshot) {
  const written = getEffects<LogLine>(run, 'log');
  const findFrom = (id: unknown, job: string, server: string | undefined): readonly string[] => {
    const { task } = getNodeDisk<ClockDisk>(run.view.nodes.find((node) => node.id === server));
    if (!task) return [];
    const isLogged = written.some(({ value, node }) => value.call === id && node === server);
    return [...(isLogged ? [] : [formatLine({ job, text: task.text })]), ...findFrom(id, job, task.next)];
  };
  // Nothing is owed for a job that a crash interrupted before it was accepted.
  return run.requests
    .filter(({ f, outcome }) => f !== 'notify' && (outcome === 'ok' || outcome === 'open'))
    .flatMap((request) =>
      findFrom(request.id, String(request.value), request.node).map((text) => ({ text, request })),
    );
}

/** Returns the disk writes of some lines. */
export const getLineWrites = (run: RunSnapshot, lines: readonly MergedLine[]) =>
  getEffects<LogLine>(run, 'log').filter(({ node, value }) =>
    lines.some((line) => line.node === node && line.call === value.call),
  );

export const getErasedWrites = (run: RunSnapshot) =>
  getEffects<LogLine>(run, 'log').filter(
    ({ node, value }) =>
      !getNodeDisk<ClockDisk>(run.view.nodes.find(({ id }) => id === node)).log?.some(
        ({ call, number }) => call === value.call && number === value.number,
      ),
  );

const getServerLogs = (run: RunSnapshot) =>
  getRoleNodes(run.view, 'server').map(({ id }) => ({
    id,
    log: getEffects<LogLine>(run, 'log').flatMap(({ node, value }) =>
      node === id ? { ...value, node } : [],
    ),
  }));

/** Returns every line that has been written, sorted. That includes the erased ones. */
export const mergeWrittenLines = (run: RunSnapshot): readonly MergedLine[] =>
  sortLines(
    getServerLogs(run).flatMap(({ log }) => log),
    getRunParams<ClockParams>(run.view),
  );

function measureLogs(run: RunSnapshot) {
  const servers = getServerLogs(run);
  const merged = mergeWrittenLines(run);
  const notifications = run.requests.filter(({ f, outcome }) => f === 'notify' && outcome === 'ok');
  // A server writes its clocks to disk for every notification that it receives.
  const lostNotification = notifications[getEffects(run, 'clocks').length];
  return {
    run,
    servers,
    merged,
    lines: merged.length,
    /** Each line that was caused by another, with that cause. */
    causalPairs: merged.flatMap((line) =>
      merged.filter((cause) => isCause(cause, line)).map((cause) => ({ cause, line })),
    ),
    erased: getErasedWrites(run).length,
    missingLines: findMissingLines(run),
    hasNotifications: notifications.length > 0,
    lostNotification: lostNotification && {
      request: lostNotification,
      from: run.getName(lostNotification.node),
      to: run.getName(String(lostNotification.value)),
    },
  };
}

type LogFacts = ReturnType<typeof measureLogs>;

const noLineErased: SpecProperty<LogFacts> = {
  findViolation: ({ run, erased }) =>
    erased > 0
      ? {
          text: `${formatCount(erased, 'log line was', 'log lines were')} written and then lost.`,
          involved: getErasedWrites(run),
        }
      : null,
};

/** Names all the lines, and describes the first. */
const reportLines = (
  run: RunSnapshot,
  lines: readonly MergedLine[],
  describe: (first: MergedLine) => string,
): Violation | null => (lines[0] ? { text: describe(lines[0]), involved: getLineWrites(run, lines) } : null);

const effectHasLargerNumber: SpecProperty<LogFacts> = {
  findViolation({ run, causalPairs }) {
    const lines = causalPairs.flatMap(({ cause, line }) => (cause.number >= line.number ? line : []));
    return reportLines(run, lines, (line) => `“${formatLine(line)}” has no larger timestamp than its cause.`);
  },
  isExercised: ({ causalPairs }) => causalPairs.length > 0,
};

const liveness: Readonly<Record<string, LivenessProperty<LogFacts>>> = {
  'every step is logged': {
    harm: 'lost',
    findViolation({ missingLines }, isPermanent) {
      const [first, ...others] = missingLines;
      if (!first) return null;
      const lines =
        others.length > 0 ? `${missingLines.length} lines, such as “${first.text}”` : `“${first.text}”`;
      return {
        text: isPermanent ? `The log never gets ${lines}.` : `The log is missing ${lines}.`,
        involved: [...new Set(missingLines.map(({ request }) => request))],
      };
    },
  },
  'every notification arrives': {
    findViolation: ({ lostNotification: lost }) =>
      lost
        ? { text: `A message from ${lost.from} didn’t reach ${lost.to}.`, involved: [lost.request] }
        : null,
    isExercised: ({ hasNotifications }) => hasNotifications,
  },
};

const findBrokenAssumption = ({ run, erased, missingLines }: LogFacts): string | null => {
  if (erased > 0) return 'A server that loses its disk also loses its logical clock.';
  return run.isSettled && missingLines.some(({ request }) => request.outcome === 'ok')
    ? 'These servers never send a lost message again.'
    : null;
};

/** Names the fault that stopped the first unfinished job. */
function explainMissingLine(facts: LogFacts): string | null {
  const { run, missingLines } = facts;
  const request = missingLines[0]?.request;
  if (!request) return findBrokenAssumption(facts);
  const last = getEffects<LogLine>(run, 'log').findLast(({ value }) => value.call === request.id);
  if (!last) {
    const outage = findFault(run, [request.node], { startedAt: run.view.at, endedAt: null });
    return outage && `${capitalize(formatFault(run, outage))}, so its work hasn’t started.`;
  }
  const next = getNodeDisk<ClockDisk>(run.view.nodes.find(({ id }) => id === last.node)).task?.next;
  // The earliest fault on the hop lost the message, even if a more severe one followed.
  const fault = run.faults.find(
    ({ kind, nodes, to }) =>
      (kind === 'crash' || (['cut', 'loss'].includes(kind) && nodes[0] === last.node)) &&
      nodes.at(-1) === next &&
      (to ?? Infinity) > last.at,
  );
  return fault && run.isSettled
    ? `${capitalize(formatFault(run, fault))}, and a lost message is never sent again.`
    : findBrokenAssumption(facts);
}

/** Returns the apparent duration of the first job, from the wall clock times on its first and last lines. */
function getFirstJobDurationMs(lines: readonly MergedLine[]): number {
  const [first] = lines.filter(({ step }) => step === 0).sort((a, b) => a.clock - b.clock);
  const jobLines = lines.filter(({ call }) => call === first?.call).sort((a, b) => a.step - b.step);
  return ((jobLines.at(-1)?.clock ?? 0) - (first?.clock ?? 0)) / 1000;
}

function measureMergedLog(run: RunSnapshot) {
  const facts = measureLogs(run);
  const { merged, servers } = facts;
  const misplaced = merged.flatMap((line, i) => {
    const cause = findLaterCause(merged, i);
    return cause ? [{ line, cause }] : [];
  });
  /** For each server: the Lamport timestamp of its last line, the lines below that one, and its misplaced lines. */
  const lastLineNumbers = servers.flatMap(({ id, log }) => {
    const index = merged.findIndex(({ node, call }) => node === id && call === log.at(-1)?.call);
    return [
      [`number of ${id}`, log.at(-1)?.number ?? 0],
      [`misplaced of ${id}`, misplaced.filter(({ line }) => line.node === id).length],
      [`below ${id}`, merged.length - 1 - index],
    ] as const;
  });
  return {
    ...facts,
    ...(Object.fromEntries(lastLineNumbers) as object),
    effects: merged.filter(({ step }) => step > 0).length,
    misplaced: misplaced.length,
    firstMisplaced: misplaced[0],
    misplacedLines: misplaced.map(({ line }) => line),
    durationMs: getFirstJobDurationMs(merged),
    /** 1 if the list is sorted by Lamport timestamp. */
    numbered: run.view.params.sort === 'number' ? 1 : 0,
  };
}

type MergedLogFacts = ReturnType<typeof measureMergedLog>;

/** Compares the clocks that stamped a cause and its effect. `skewUs` is how far the cause's clock was ahead. */
function compareClocks(run: RunSnapshot, causeLine: LogLine, effectLine: LogLine) {
  const [cause, effect] = [causeLine, effectLine].map((line) => {
    const { node, at } = getEffects<LogLine>(run, 'log').find(
      ({ value }) => value.call === line.call && value.step === line.step,
    ) as Effect<LogLine>;
    return { name: run.getName(node), at, offsetUs: line.clock - at };
  }) as [Stamp, Stamp];
  const skewUs = cause.offsetUs - effect.offsetUs;
  const text = (() => {
    if (cause.offsetUs === 0) return `${effect.name}’s clock was ${formatMs(skewUs)} slow`;
    if (effect.offsetUs === 0) return `${cause.name}’s clock was ${formatMs(skewUs)} fast`;
    return `Two clocks differed by ${formatMs(skewUs)}`;
  })();
  return { skewUs, text, gap: formatMs(effect.at - cause.at) };
}

interface Stamp {
  readonly name: string;
  readonly at: Micros;
  readonly offsetUs: Micros;
}

const formatMs = (us: Micros) => `${formatNumber(Math.round(us / 1000))} ms`;

function explainMergedLog(facts: MergedLogFacts): string | null {
  const { run, firstMisplaced: first, causalPairs } = facts;
  if (facts.erased > 0) return findBrokenAssumption(facts);
  if (first) {
    if (facts.numbered) return null;
    if (!isCause(first.cause, first.line)) return `${run.getName(first.line.node)}’s clock was set back.`;
    const { text, gap } = compareClocks(run, first.cause, first.line);
    return `${text}, and the events were really ${gap} apart.`;
  }
  if (facts.missingLines.length > 0 || facts.lostNotification) return explainMissingLine(facts);
  if (causalPairs.length === 0) return null;
  if (facts.numbered && run.view.params.counterRule === 'own') return null;
  if (facts.numbered) return 'Each server counted on from the number that it received.';
  const [worst] = causalPairs
    .map(({ cause, line }) => compareClocks(run, cause, line))
    .sort((a, b) => b.skewUs - a.skewUs);
  if (worst && worst.skewUs > 0) return `${worst.text}, but the lines were ${worst.gap} apart.`;
  const isExact = getEffects<LogLine>(run, 'log').every(({ at, value }) => value.clock === at);
  return isExact ? 'All clocks agreed.' : null;
}

export const mergedLogSpec = defineSpec<MergedLogFacts>({
  requests: { noun: ['request', 'requests'], serverRoles: ['server'] },
  effect: 'log',
  measure: measureMergedLog,
  safety: {
    'no line is lost': noLineErased,
    'every line stands below its cause': {
      label: 'every line comes after its cause',
      findViolation: ({ run, firstMisplaced: first, misplacedLines }) =>
        first
          ? reportLines(
              run,
              misplacedLines,
              (line) => `The log says: ${formatLine(line)}, then ${formatLine(first.cause)}.`,
            )
          : null,
      isExercised: ({ effects }) => effects > 0,
    },
    'Lamport timestamps follow causes': effectHasLargerNumber,
  },
  liveness,
  describeProgress: ({ lines }) =>
    lines === 0 ? 'No server has written a line yet.' : 'So far, every line comes after its cause.',
  describeSuccess: () => 'Every line comes after its cause.',
  explain: explainMergedLog,
});

function measureBackup(run: RunSnapshot) {
  const facts = measureLogs(run);
  const { merged, servers } = facts;
  const { backupUs, timestamps } = getRunParams<ClockParams>(run.view);
  const saved = merged.filter(({ isInBackup }) => isInBackup);
  const withoutCause = saved.filter(({ misplacedCause }) => misplacedCause !== null);
  /** For each server: its saved lines, its highest counter, and its last line's time, counter and clock reading. */
  const serverNumbers = servers.flatMap(({ id, log }) => {
    const { l, c } = log.at(-1)?.time ?? ZERO_TIME;
    return [
      [`saved of ${id}`, saved.filter(({ node }) => node === id).length],
      [`time of ${id}`, l / 1000],
      // How far that time is after the backup's end.
      [`overshoot of ${id}`, (l - backupUs) / 1000],
      [`count of ${id}`, c],
      [`highest count of ${id}`, Math.max(0, ...log.map(({ time }) => time?.c ?? 0))],
      [`clock of ${id}`, (log.at(-1)?.clock ?? 0) / 1000],
    ] as const;
  });
  return {
    ...facts,
    ...(Object.fromEntries(serverNumbers) as object),
    saved: saved.length,
    broken: withoutCause.length,
    withoutCause,
    'as of': backupUs / 1000,
    /** The furthest that a timestamp is ahead of its server's clock, in milliseconds. */
    ahead: Math.max(0, ...merged.map(({ time = ZERO_TIME, clock }) => time.l - clock)) / 1000,
    /** The furthest that a timestamp is from real time. */
    errorMs:
      Math.max(
        0,
        ...getEffects<LogLine>(run, 'log').map(({ at, value }) => Math.abs((value.time?.l ?? at) - at)),
      ) / 1000,
    hybrid: timestamps === 'hybrid' ? 1 : 0,
  };
}

type BackupFacts = ReturnType<typeof measureBackup>;

function explainBackup(facts: BackupFacts): string | null {
  const { run, withoutCause, merged, hybrid } = facts;
  if (facts.erased > 0) return findBrokenAssumption(facts);
  const [orphan] = withoutCause;
  if (orphan?.misplacedCause)
    return `${compareClocks(run, orphan.misplacedCause, orphan).text}, so the effect got the earlier timestamp.`;
  if (facts.missingLines.length > 0) return explainMissingLine(facts);
  if (run.view.params.timestamps === 'copied') return null;
  const counted = merged.findLast(({ time }) => time?.c);
  if (hybrid === 0 || !counted?.time)
    return 'At each step, the clock was already past the timestamp of the step before.';
  const [reading, stamp] = [{ l: counted.clock, c: 0 }, counted.time].map(formatStamp);
  return `${run.getName(counted.node)}’s clock said ${reading}, but its hybrid clock said ${stamp}.`;
}

export const backupSpec = defineSpec<BackupFacts>({
  requests: { noun: ['order', 'orders'], serverRoles: ['server'] },
  effect: 'log',
  measure: measureBackup,
  safety: {
    'no line is lost': noLineErased,
    'the backup has the cause of every line': {
      findViolation: ({ run, withoutCause }) =>
        reportLines(
          run,
          withoutCause,
          (line) => `In the backup, the ${line.job} is ${line.text}, but not ${line.misplacedCause?.text}.`,
        ),
      isExercised: ({ saved }) => saved > 0,
    },
    'Lamport timestamps follow causes': effectHasLargerNumber,
    // Only hybrid timestamps promise this.
    'an effect has the later timestamp': {
      findViolation({ run, causalPairs, hybrid }) {
        const lines = causalPairs.flatMap(({ cause, line }) =>
          hybrid === 1 && !isBefore(cause, line) ? line : [],
        );
        return reportLines(
          run,
          lines,
          (line) => `“${formatLine(line)}” has no later timestamp than its cause.`,
        );
      },
      isExercised: ({ causalPairs, hybrid }) => hybrid === 1 && causalPairs.length > 0,
    },
  },
  liveness: {
    ...liveness,
    // This stage draws the order's steps, and no log.
    'every step is logged': {
      harm: 'lost',
      findViolation: ({ missingLines }, isPermanent) =>
        missingLines.length > 0
          ? {
              text: `The backup is consistent, but the order is stuck${isPermanent ? ' forever' : ''}.`,
              involved: [...new Set(missingLines.map(({ request }) => request))],
            }
          : null,
    },
  },
  describeProgress: ({ saved }) =>
    saved === 0
      ? 'So far, no timestamp is early enough for the backup.'
      : 'So far, the backup is consistent.',
  describeSuccess: ({ saved }) =>
    saved === 0
      ? 'The backup is consistent: it has neither order nor payment.'
      : 'The backup is consistent: every line in it has its cause.',
  explain: explainBackup,
  findCaveat: ({ hybrid, causalPairs }) =>
    hybrid === 0 && causalPairs.some(({ cause, line }) => isBefore(line, cause))
      ? 'By luck: an effect has an earlier timestamp than its cause.'
      : null,
});
