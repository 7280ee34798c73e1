/** Says what each execution knows, and what has happened to it. The stage draws it as a worker inside its service. */

import type { RunDescription, RunEvent } from '#/engine/designs/describe-run';
import { isRunningOn } from '#/engine/designs/moves';
import type { Program } from '#/engine/designs/program';
import { type Execution, getFlow, getStep, type State } from '#/engine/designs/state';
import { findBlocker } from '#/engine/designs/statements';
import { formatRow, getStepKey, shorten, type Wording } from './stage-words';

const MAX_READS = 3;

/** Returns the execution that moves or fails in an event, as it was before. */
export const getActor = ({ move, before }: RunEvent): Execution | undefined =>
  'execution' in move ? before.executions[move.execution] : undefined;

/** A late request has its sender's serial, but has left the service. */
const findRunning = ({ executions }: State, serial: number) =>
  executions.find((each) => each.serial === serial && each.status !== 'late');

/**
 * Whether a row is locked after these events because a card has asked for it. An uncommitted write locks its row too,
 * but a padlock there would look like a safeguard that the design doesn't have.
 */
export function isLockedByCard(events: readonly RunEvent[], slot: number): boolean {
  for (const { state } of events.toReversed()) {
    const lock = state.executions.flatMap(({ locks }) => locks).find((each) => each.slot === slot);
    if (!lock) return false;
    if (lock.pending === undefined) return true;
  }
  return false;
}

/** An execution's time on the stage, in numbers of events. */
export interface Lifetime {
  readonly execution: Execution;
  readonly start: number;
  /** Infinity if it outlasts the run. */
  readonly end: number;
}

export function listLifetimes(program: Program, events: readonly RunEvent[], service: string): Lifetime[] {
  return events.flatMap(({ before, state }, index) => {
    const execution = findRunning(state, before.nextSerial);
    if (!execution || !isRunningOn(program, execution, service)) return [];
    const last = events.findIndex((event, i) => i > index && !findRunning(event.state, execution.serial));
    return [{ execution, start: index + 1, end: last < 0 ? Infinity : last + 1 }];
  });
}

/**
 * Gives each worker a place that it keeps, in the order of the users. A finished worker stays in sight until its
 * place is needed, because what it once read is often the cause.
 * @param room How many places to fill before any is used again. Workers that run at once may need more.
 */
export function assignLanes(lifetimes: readonly Lifetime[], room: number): Lifetime[][] {
  const lanes: Lifetime[][] = [];
  const getLast = (lane: Lifetime[]) => lane.at(-1) as Lifetime;
  for (const lifetime of lifetimes) {
    const free = lanes.filter((lane) => getLast(lane).end < lifetime.start);
    const lane = free.findLast((each) => getLast(each).execution.user === lifetime.execution.user) ?? free[0];
    if (lane && lanes.length >= room) lane.push(lifetime);
    else lanes.push([lifetime]);
  }
  return lanes.sort((a, b) => getLast(a).execution.user - getLast(b).execution.user);
}

export interface WorkerLine {
  readonly kind: 'name' | 'key' | 'value' | 'lock' | 'wait' | 'incident';
  readonly text: string;
}

export interface WorkerView {
  readonly status: 'running' | 'blocked' | 'crashed' | 'ended';
  readonly lines: readonly WorkerLine[];
}

const isCrash = (event: RunEvent | undefined) => event?.failure === 'crash';

/** A crash of one worker leaves the service up while it runs others. It restarts with its next worker. */
export function isServiceDown(
  events: readonly RunEvent[],
  lifetimes: readonly Lifetime[],
  eventCount: number,
): boolean {
  const lastEnd = Math.max(0, ...lifetimes.filter(({ start }) => start <= eventCount).map(({ end }) => end));
  return lastEnd <= eventCount && isCrash(events[lastEnd - 1]);
}

/** Lists the keys and the value that came with the worker's request, if its cards use them. */
function listInputs(wording: Wording, execution: Execution): WorkerLine[] {
  const { program } = wording;
  const steps = program.steps.filter(({ flow }) => flow === getFlow(program, execution).name);
  const keys = new Set(steps.flatMap((step) => getStepKey(wording, step, execution) ?? []));
  const lines = [...keys].map((text): WorkerLine => ({ kind: 'key', text }));
  const write = steps
    .filter((step) => step.kind === 'statement')
    .find(({ card }) => 'value' in card && typeof card.value === 'object' && 'request' in card.value);
  // A user's own name is on the worker already.
  if (write && execution.value !== program.users[execution.user]?.name)
    lines.push({ kind: 'value', text: `has ${formatRow(wording, write.item.name, execution.value)}` });
  return lines;
}

function listReads(wording: Wording, ownEvents: readonly RunEvent[]): WorkerLine[] {
  const reads = new Map<string, string>();
  for (const { step, value } of ownEvents) {
    if (step?.kind !== 'statement' || !('read' in step.card)) continue;
    reads.delete(step.item.name);
    reads.set(
      step.item.name,
      `${value === null ? 'found' : 'read'} ${formatRow(wording, step.item.name, value)}`,
    );
  }
  return [...reads.values()].slice(-MAX_READS).map((text) => ({ kind: 'value', text }));
}

function describeIncident(program: Program, event: RunEvent): string | undefined {
  const { move, outcome } = event;
  const { kind, card } = getStep(program, getActor(event) as Execution);
  if (move.kind === 'slow') return 'too slow';
  if (move.kind === 'deadlock') return 'deadlock';
  if (move.kind === 'crash' || kind === 'reply') return undefined;
  if (move.kind !== 'step') return 'timed out';
  if (outcome === 'duplicate') return 'already done';
  if (outcome === 'ok') return undefined;
  if (kind === 'call') return 'nothing to undo';
  return 'delete' in card ? 'nothing deleted' : 'write refused';
}

/** Describes a worker after this many events, of which one has started it. */
export function describeWorker(
  wording: Wording,
  run: RunDescription,
  { execution, start, end }: Lifetime,
  eventCount: number,
): WorkerView {
  const { program } = wording;
  const { serial } = execution;
  const events = run.events.slice(start - 1, Math.min(end, eventCount));
  const ownEvents = events.filter(
    (event) => getActor(event) && getActor(event) === findRunning(event.before, serial),
  );
  const waits = events.map(({ state }) => {
    const running = findRunning(state, serial);
    if (!running || !findBlocker(program, state, running)) return null;
    return 'read' in getStep(program, running).card ? 'read' : 'write';
  });
  const { state } = events.at(-1) as RunEvent;
  const hasLock = findRunning(state, serial)?.locks.some(({ slot }) => isLockedByCard(events, slot));

  let status: WorkerView['status'] = waits.at(-1) ? 'blocked' : 'running';
  if (end <= eventCount) status = isCrash(events.at(-1)) ? 'crashed' : 'ended';

  const lines: WorkerLine[] = [];
  const name = run.qualifiers.get(serial);
  if (name) lines.push({ kind: 'name', text: shorten(name) });
  lines.push(...listInputs(wording, execution), ...listReads(wording, ownEvents));
  if (waits.at(-1) === 'write') lines.push({ kind: 'wait', text: 'waits to write' });
  else if (waits.at(-1) === 'read') lines.push({ kind: 'lock', text: 'waits to read' });
  else if (hasLock) lines.push({ kind: 'lock', text: 'has the lock' });
  else if (waits.includes('read')) lines.push({ kind: 'lock', text: 'had to wait' });
  const incident =
    status === 'crashed'
      ? 'crashed'
      : ownEvents.flatMap((event) => describeIncident(program, event) ?? []).at(-1);
  if (incident) lines.push({ kind: 'incident', text: incident });
  if (lines.length === 0) lines.push({ kind: 'name', text: status === 'ended' ? 'done' : 'running' });
  return { status, lines };
}
