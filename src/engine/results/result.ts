/**
 * Computes a run's status and result sentence from its history and its scenario's spec. The page, the CLI and
 * the failure table all use it.
 */

import type {
  Harm,
  LoadMetrics,
  ProtocolModule,
  RequestCounts,
  RunSnapshot,
  Spec,
  SpecProperty,
  Subject,
  Violation,
} from '#/engine/contracts';
import type { Metrics } from '#/engine/metrics/buckets';
import { type MeasureName, measureNames } from '#/engine/metrics/measures';
import { computeMeasure } from '#/engine/metrics/totals';
import { continueAfterRepair, getRepairCommands } from '#/engine/runs/repair';
import { findPendingWork } from '#/engine/runs/run-end';
import { assertKnown } from '#/engine/scenario/build-config';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { getRecoveryPeriod } from '#/engine/scenario/time-limit';
import {
  extractHistory,
  type HistoryEvent,
  type NodeId,
  type RequestRecord,
  type RunCheckpoint,
  SimulationError,
  type View,
} from '#/engine/sim';
import { capitalize, formatDuration, formatList } from '#/engine/text';
import {
  formatAbandoned,
  formatInFlight,
  formatProgress,
  formatShortfall,
  formatSuccess,
  formatUnfinished,
  quoteName,
} from './format-result';

/**
 * Answers: if every fault ended now, would the harm go away by itself?
 * `ok`: every promise held.
 * `degraded`: work was refused, late, unknown or is waiting. Nothing that was acknowledged is lost.
 * `violated`: the harm stays.
 * `untested`: there was nothing to check, or the limit came too early to tell.
 * `running`: the run has not ended, and no safety property has broken.
 */
export type Status = 'running' | 'ok' | 'degraded' | 'violated' | 'untested';

export interface PropertyVerdict {
  readonly property: string;
  readonly kind: 'safety' | 'liveness';
  /** `unchecked` if the run gave the property nothing to check, `allowed` if the selected model doesn't promise it. */
  readonly verdict: 'ok' | 'violated' | 'allowed' | 'unchecked';
  /** Null unless the property makes the run violated. */
  readonly harm: Harm | null;
  readonly badge?: SpecProperty['badge'];
}

export interface Result {
  readonly status: Status;
  /** Null unless the status is `violated`. */
  readonly harm: Harm | null;
  /** The property that `text` is about, or null. */
  readonly property: string | null;
  /** The requests and effects that `text` is about. */
  readonly involved: readonly Subject[];
  /** What all violated properties name as wrong or lost. Empty unless the status is `violated`. */
  readonly harmed: readonly Subject[];
  /** True if a safety property breaks only once the faults are repaired, as when a paused node wakes up. */
  readonly isAfterRepair: boolean;
  /** What happened, in one sentence or two short ones. */
  readonly bareText: string;
  /** The first line: `bareText`, after "Once the faults end:" if `isAfterRepair`. */
  readonly text: string;
  /** The second line: other failed requests and unfinished work. `explainResult` adds the cause. May be empty. */
  readonly detail: string;
  /** The spec's reason for the result, or null. The stage shows it instead of `detail`. */
  readonly why: string | null;
  /** What to try if work is waiting during a crash, pause or cut: "Restart Queue and see." Otherwise null. */
  readonly suggestion: string | null;
  /** What is still on its way at the time limit, if that could change the result. Otherwise null. */
  readonly waiting: string | null;
  /** True if the status is `ok` although something bad happened: an allowed anomaly, a client's crash or a caveat. */
  readonly isNeutral: boolean;
  /** Precedes `detail` if `explainResult` finds the same result without the faults that were added to the scenario. */
  readonly noChangeNote?: string;
  readonly properties: readonly PropertyVerdict[];
  readonly requests: RequestCounts;
  /** See `RunSnapshot.unstarted`. */
  readonly unstarted: number;
  /** How often the spec's `effect` happened, or null if it names none. */
  readonly effects: number | null;
  readonly nodesDown: readonly NodeId[];
  /** The spec's numeric facts, by name. */
  readonly numbers: Readonly<Record<string, number>>;
  readonly hasEnded: boolean;
  /** False while the run is going, and if it reached its time limit with work left. */
  readonly isSettled: boolean;
}

/** A run up to some position. */
export interface RunState {
  readonly view: View;
  readonly history: readonly HistoryEvent[];
  readonly metrics: Metrics | null;
  /** The end of the run. Without it, no repair is tried, and no unmet obligation counts as harm. */
  readonly checkpoint: RunCheckpoint | null;
}

/**
 * Returns the spec that the scenario names, or else the first.
 * @throws {SimulationError} If the protocol has no such spec.
 */
export function getSpec(scenario: Pick<Scenario, 'spec'>, { specs }: ProtocolModule): Spec {
  const names = Object.keys(specs);
  const name = scenario.spec ?? names[0] ?? '';
  assertKnown('spec', name, names);
  return specs[name] as Spec;
}

export type DisplayStatus = Status | 'neutral';

/** Returns the status to draw, so that a green tick never stands beside a sentence about something bad. */
export const getDisplayStatus = ({
  status,
  isNeutral,
}: Pick<Result, 'status' | 'isNeutral'>): DisplayStatus =>
  status === 'ok' && isNeutral ? 'neutral' : status;

/** Joins both lines of a result. */
export const formatResult = ({ text, noChangeNote, detail }: Result): string =>
  [text, noChangeNote, detail].filter(Boolean).join(' ');

/** A property that a run breaks. */
interface Finding extends Violation {
  readonly property: string;
  readonly harm: Harm | null;
  /** Set if more is missing now than `involved`, and a repair would bring it. */
  readonly isPartial?: boolean;
}

function findViolations(
  properties: Readonly<Record<string, SpecProperty>>,
  facts: unknown,
  isPermanent: boolean,
): (Violation & { readonly property: string })[] {
  return Object.entries(properties).flatMap(([property, definition]) => {
    const found = definition.findViolation(facts, isPermanent);
    return found === null ? [] : { property, ...found };
  });
}

const findSafetyViolations = (spec: Spec, facts: unknown): Finding[] =>
  findViolations(spec.safety, facts, true).map((violation) => ({
    ...violation,
    harm: violation.isAllowed ? null : 'wrong',
  }));

function getStartTime(subject: Subject): number {
  if ('at' in subject) return subject.at;
  if ('startedAt' in subject) return subject.startedAt;
  return subject.invokedAt;
}

/** Claims and scenes judge the same run many times. */
const repairedRuns = new WeakMap<RunCheckpoint, RunSnapshot>();

/**
 * Repairs a copy of a finished run, and finds the harm that is left.
 * @param unmet The obligations that are unmet at the end of the run.
 * @param isSafe Whether every safety property has held so far.
 * @returns `undecided` has the obligations that are still unmet, but might be met after the limit.
 */
function judgeRecovery(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  snapshot: RunSnapshot,
  unmet: readonly string[],
  isSafe: boolean,
): { readonly harms: readonly Finding[]; readonly undecided: readonly string[] } {
  const spec = getSpec(scenario, module);
  const { checkpoint } = run;
  if (!checkpoint) return { harms: [], undecided: unmet };
  const isFinal = getRecoveryPeriod(scenario) === 0;
  const commands = isFinal ? [] : getRepairCommands(scenario, run.view, run.history);
  const mayBecomeUnsafe = isSafe && commands.length > 0 && Object.keys(spec.safety).length > 0;
  if (unmet.length === 0 && !mayBecomeUnsafe) return { harms: [], undecided: [] };

  let repaired = isFinal ? snapshot : repairedRuns.get(checkpoint);
  if (!repaired) {
    const copy = continueAfterRepair(scenario, module, checkpoint, run.history, commands);
    repaired = createSnapshot(scenario, module, spec, { ...copy, metrics: null }, true);
    repairedRuns.set(checkpoint, repaired);
  }
  const facts = spec.measure(repaired);
  // What goes wrong only among later requests is no part of this run.
  const findHarm = (laterFacts: unknown) =>
    findSafetyViolations(spec, laterFacts).filter(
      ({ harm, involved, originals = [] }) =>
        harm &&
        (involved.length === 0 ||
          [...involved, ...originals].some((subject) => getStartTime(subject) <= run.view.at)),
    );
  let unsafe = mayBecomeUnsafe ? findHarm(facts) : [];
  // Setting a clock right makes it jump, which is a fault of its own. Harm counts only if it comes without that too.
  const withoutClocks = commands.filter(({ verb }) => verb !== 'clock');
  if (unsafe.length > 0 && withoutClocks.length < commands.length) {
    const copy = continueAfterRepair(scenario, module, checkpoint, run.history, withoutClocks);
    const others = findHarm(
      spec.measure(createSnapshot(scenario, module, spec, { ...copy, metrics: null }, true)),
    );
    unsafe = unsafe.filter(({ property }) => others.some((other) => other.property === property));
  }
  const stillUnmet = findViolations(spec.liveness, facts, true).filter(({ property }) =>
    unmet.includes(property),
  );
  const isDecided = isFinal || repaired.isSettled;
  const undecided = stillUnmet
    .map(({ property }) => property)
    .filter((name) => !isDecided && (spec.liveness[name]?.mayRecover?.(facts) ?? true));
  const broken = stillUnmet
    .filter(({ property }) => !undecided.includes(property))
    .map((violation) => ({ ...violation, harm: spec.liveness[violation.property]?.harm ?? null }));
  return { harms: [...broken, ...unsafe], undecided };
}

/**
 * Finds the harm that the end of a run shows: an obligation that is unmet, and stays so. It is described as it
 * is now, not as the copy ends. If a repair would bring only a part of what is owed, the sentence says what is
 * missing now, and the harm is the rest.
 */
const judgeVisibleHarm: typeof judgeRecovery = (scenario, module, run, snapshot, unmet) => {
  const spec = getSpec(scenario, module);
  const { nodes, links } = run.view;
  // What the system owes doesn't wait for a client.
  const isClient = ({ id, role }: View['nodes'][number]) =>
    !spec.requests.serverRoles?.includes(role) && snapshot.requests.some(({ node }) => node === id);
  const awaitsRepair =
    getRecoveryPeriod(scenario) > 0 &&
    (links.some(({ cut }) => cut) || nodes.some((node) => node.status !== 'running' && !isClient(node)));
  if (unmet.length === 0) return { harms: [], undecided: [] };
  const lasting = judgeRecovery(scenario, module, run, snapshot, unmet, false).harms;
  const facts = spec.measure(snapshot);
  const harms = findViolations(spec.liveness, facts, true).flatMap((violation): Finding[] => {
    const { property, involved, lastingText } = violation;
    const later = lasting.find((other) => other.property === property);
    if (!later?.harm) return [];
    const { harm } = later;
    if (!awaitsRepair) return [{ ...violation, harm }];
    // That sentence foretells what the user should make a repair to see.
    if (lastingText) return [];
    const staying = involved.filter(createSubjectMatcher(later.involved));
    if (staying.length === involved.length) return [{ ...violation, harm }];
    const present = spec.liveness[property]?.findViolation(facts, false);
    return present && staying.length > 0
      ? [{ ...present, property, harm, involved: staying, isPartial: true }]
      : [];
  });
  return { harms, undecided: [] };
};

/** Says how the user can end the standing crashes, pauses and cuts. Returns null if there are none. */
function suggestRepair(scenario: Scenario, { view, getName }: RunSnapshot): string | null {
  if (getRecoveryPeriod(scenario) === 0) return null;
  const formatAction = (verb: string, status: string) => {
    const names = view.nodes.filter((node) => node.status === status).map(({ id }) => quoteName(getName(id)));
    return names.length > 0 && `${verb} ${names.length > 2 ? 'the nodes' : formatList(names)}`;
  };
  const actions = [
    formatAction('restart', 'crashed'),
    formatAction('resume', 'paused'),
    view.links.some(({ cut }) => cut) && 'repair the network',
  ].filter(Boolean);
  return actions.length > 0 ? `${capitalize(actions.join(', '))} and see.` : null;
}

/**
 * Judges a run by what would be left if every fault ended. At its end, this may simulate a repaired copy of it.
 * @param hasEnded False for a position before the end of the run.
 * @param snapshot The run's snapshot, if the caller has it already.
 */
export const getResult = (
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  hasEnded = true,
  snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, hasEnded),
): Result => buildResult(scenario, module, run, snapshot, judgeRecovery);

/**
 * Like `getResult`, but says only what the stage shows. Work that waits for a repair makes the run `degraded`,
 * even if it would then go wrong, because the user can make that repair and watch.
 */
export const getVisibleResult = (
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  snapshot: RunSnapshot,
): Result => buildResult(scenario, module, run, snapshot, judgeVisibleHarm);

function buildResult(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  snapshot: RunSnapshot,
  judgeHarm: typeof judgeRecovery,
): Result {
  const spec = getSpec(scenario, module);
  const { counts, view, hasEnded } = snapshot;
  const { noun } = spec.requests;
  const facts = spec.measure(snapshot);

  const anomalies = findSafetyViolations(spec, facts);
  const unsafe = anomalies.filter(({ harm }) => harm);
  const allowed = anomalies.filter(({ isAllowed }) => isAllowed);
  const unmet = findViolations(spec.liveness, facts, false);
  const owed = unmet.map(({ property }) => property).filter((name) => spec.liveness[name]?.harm);
  const recovery = hasEnded
    ? judgeHarm(scenario, module, run, snapshot, owed, unsafe.length === 0)
    : { harms: [], undecided: [] };
  const lasting = recovery.harms.map((found) => {
    // A safety property breaks only in the copy, so the obligation that is still open speaks for it.
    const open = unmet.find(({ property }) => found.harm === 'wrong' || property === found.property);
    return { ...found, text: open?.lastingText ?? found.text };
  });
  const harms = [...unsafe, ...lasting];
  const undecided = unmet.find(({ property }) => recovery.undecided.includes(property));
  const finding = harms[0] ?? undecided ?? (hasEnded ? unmet[0] : undefined);
  const harm = harms[0]?.harm ?? null;
  const isAfterRepair = harm === 'wrong' && unsafe.length === 0;

  const properties = (['safety', 'liveness'] as const).flatMap((kind) =>
    Object.entries<SpecProperty>(spec[kind]).map(([property, definition]): PropertyVerdict => {
      const isBroken = [...unsafe, ...unmet].some((other) => other.property === property);
      const isExercised = definition.isExercised?.(facts) ?? counts.answered > 0;
      const getVerdict = () => {
        if (isBroken) return 'violated';
        if (allowed.some((other) => other.property === property)) return 'allowed';
        if (isExercised) return 'ok';
        return 'unchecked';
      };
      return {
        property,
        kind,
        verdict: getVerdict(),
        harm: harms.find((other) => other.property === property)?.harm ?? null,
        ...(definition.badge && { badge: definition.badge }),
      };
    }),
  );
  const shortfall = formatShortfall(snapshot, noun, spec.requests.describe);

  const [status, bareText] = ((): readonly [Status, string] => {
    if (finding && harm) return ['violated', finding.text];
    if (finding) return [undecided ? 'untested' : 'degraded', finding.text];
    if (!hasEnded)
      return ['running', allowed[0]?.text ?? spec.describeProgress?.(facts) ?? formatProgress(counts, noun)];
    if (shortfall) return ['degraded', shortfall];
    if (counts.answered === 0 && properties.every(({ verdict }) => verdict === 'unchecked'))
      return ['untested', 'No work was done, so there is nothing to check.'];
    return ['ok', allowed[0]?.text ?? spec.describeSuccess?.(facts) ?? formatSuccess(counts, noun)];
  })();

  const definition = finding && (spec.safety[finding.property] ?? spec.liveness[finding.property]);
  const details = [
    status === 'ok' && allowed.length > 0 && 'The chosen consistency model allows this.',
    !isAfterRepair && definition && !definition.coversRequests && shortfall,
    formatAbandoned(snapshot, spec),
    status === 'untested' && undecided
      ? `Even ${formatDuration(getRecoveryPeriod(scenario))} later, with every fault ended, it is too early to tell.`
      : !snapshot.isSettled &&
        harm === null &&
        !owed.includes(finding?.property ?? '') &&
        formatUnfinished(
          snapshot,
          findPendingWork(view, module),
          spec,
          Math.max(scenario.stop.atUs, view.graceEndsAt),
        ),
  ];
  const subject = finding ?? (status === 'degraded' ? undefined : allowed[0]);
  const caveat = status === 'ok' ? (spec.findCaveat?.(facts) ?? null) : null;
  const isWaiting =
    owed.length > 0 || snapshot.unstarted > 0 || snapshot.shortfall.some(({ outcome }) => outcome === 'open');
  return {
    status,
    harm,
    property: finding?.property ?? null,
    involved: finding?.involved ?? (status === 'degraded' ? snapshot.shortfall : []),
    harmed: harms.flatMap(({ involved }) => involved),
    isAfterRepair,
    bareText,
    text: isAfterRepair ? `Once the faults end: ${bareText}` : bareText,
    detail: hasEnded ? details.filter(Boolean).join(' ') : '',
    why:
      (hasEnded || spec.explainsProgress) && !isAfterRepair
        ? (caveat ?? spec.explain?.(facts, subject?.property ?? null) ?? null)
        : null,
    suggestion:
      (status === 'degraded' && isWaiting) || harms[0]?.isPartial ? suggestRepair(scenario, snapshot) : null,
    waiting:
      status === 'degraded' && isWaiting
        ? formatInFlight(snapshot, findPendingWork(view, module), spec)
        : null,
    isNeutral: status === 'ok' && (allowed.length > 0 || counts.abandoned > 0 || caveat !== null),
    properties,
    requests: counts,
    unstarted: snapshot.unstarted,
    effects: spec.effect ? snapshot.effects.filter(({ name }) => name === spec.effect).length : null,
    nodesDown: view.nodes.filter((node) => node.status === 'crashed').map(({ id }) => id),
    numbers: Object.fromEntries(
      Object.entries(facts as object).filter(([, value]) => typeof value === 'number'),
    ),
    hasEnded,
    isSettled: snapshot.isSettled,
  };
}

/** Returns a function that tells whether a request, operation or effect is among `subjects`. */
export function createSubjectMatcher(subjects: readonly Subject[]): (subject: Subject) => boolean {
  // An operation is the same thing as its request. Only a recorded request can share its id with an earlier one.
  const getKey = (subject: Subject): string | number =>
    'index' in subject ? subject.index : `${subject.node} ${subject.id}`;
  const startTimes = new Map<string | number, (number | null)[]>();
  const getStart = (subject: Subject) => ('startedAt' in subject ? subject.startedAt : null);
  for (const subject of subjects)
    startTimes.set(getKey(subject), [...(startTimes.get(getKey(subject)) ?? []), getStart(subject)]);
  return (subject) => {
    const start = getStart(subject);
    return (
      startTimes.get(getKey(subject))?.some((at) => at === null || start === null || at === start) ?? false
    );
  };
}

export function createSnapshot(
  scenario: Scenario,
  module: ProtocolModule,
  spec: Spec,
  { view, history: events, metrics }: Omit<RunState, 'checkpoint'>,
  hasEnded: boolean,
): RunSnapshot {
  const history = extractHistory(events);
  const requests = history.requests.filter(({ f }) => !spec.requests.ignoredOps?.includes(f));
  function isSettled(): boolean {
    const pending = findPendingWork(view, module);
    // A routine timer, such as an election timeout, may still get an open request its answer.
    const mayChange =
      !pending.isIdle &&
      (requests.some(({ outcome }) => outcome === 'open') || spec.dependsOnRoutineTimers?.(history));
    return pending.messages.length === 0 && !pending.hasTimers && !mayChange;
  }
  const limitUs = hasEnded ? Math.max(scenario.stop.atUs, view.graceEndsAt) : null;
  const { counts, shortfall, abandoned } = classifyRequests(requests, spec, limitUs, view);
  return {
    counts,
    shortfall,
    abandoned,
    unstarted: spec.requests.countUnstarted?.({ ...history, requests }, view, limitUs ?? view.at) ?? 0,
    ...history,
    requests,
    repairedAt:
      events.findLast((item) => item.type === 'command' && item.command.verb === 'repair')?.at ?? null,
    view,
    hasEnded,
    // Finding pending work copies a live view, which a search can't afford after every event.
    isSettled: hasEnded && isSettled(),
    load: toLoadMetrics(metrics),
    getName: (id) => scenario.nodes.find((node) => node.id === id)?.label ?? id,
    findInconsistency(model) {
      if (!module.checkConsistency)
        throw new SimulationError(`${module.protocol.name} was loaded without a checker for ${model}.`);
      const verdict = module.checkConsistency(model, history.operations);
      return verdict && 'undecided' in verdict ? null : verdict;
    },
  };
}

/** @param limitUs The run's time limit, or null before the end of the run. */
function classifyRequests(
  requests: readonly RequestRecord[],
  { requests: { validRefusals, getDeadlineUs, serverRoles } }: Spec,
  limitUs: number | null,
  { params, nodes }: View,
): Pick<RunSnapshot, 'counts' | 'shortfall' | 'abandoned'> {
  const deadlineUs = getDeadlineUs?.(params) ?? -1;
  const clients = new Map(
    nodes.flatMap((node) => (serverRoles?.includes(node.role) ? [] : [[node.id, node]])),
  );
  const classify = ({
    node,
    outcome,
    observation,
    startedAt,
  }: RequestRecord): Exclude<keyof RequestCounts, 'total'> => {
    if (outcome === 'ok') return 'answered';
    if (outcome === 'open') {
      if (limitUs !== null && clients.get(node)?.status === 'crashed') return 'abandoned';
      return limitUs === null || limitUs - startedAt <= deadlineUs ? 'inProgress' : 'unanswered';
    }
    if (observation?.as === 'crash' && clients.has(node)) return 'abandoned';
    if (observation?.as !== 'error') return 'unanswered';
    return validRefusals?.includes(String(observation.value)) ? 'answered' : 'failed';
  };
  const counts = {
    total: requests.length,
    answered: 0,
    failed: 0,
    unanswered: 0,
    abandoned: 0,
    inProgress: 0,
  };
  const shortfall: RequestRecord[] = [];
  const abandoned: RequestRecord[] = [];
  for (const request of requests) {
    const kind = classify(request);
    counts[kind]++;
    if (kind === 'failed' || kind === 'unanswered') shortfall.push(request);
    else if (kind === 'abandoned') abandoned.push(request);
  }
  return { counts, shortfall, abandoned };
}

function toLoadMetrics(metrics: Metrics | null): LoadMetrics | null {
  if (!metrics) return null;
  return {
    measure: (name, from, to, node) =>
      from < to && (measureNames as readonly string[]).includes(name)
        ? computeMeasure(metrics, name as MeasureName, from, to, node)
        : null,
    untilUs: metrics.buckets.at(-1)?.toUs ?? 0,
  };
}
