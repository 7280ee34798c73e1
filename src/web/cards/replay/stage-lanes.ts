/** Says how far each execution has come through its cards, and what it found on the way. Each has a lane beside them. */

import { listAffected, type RunDescription, type RunEvent } from '#/engine/cards/describe-run';
import type { Step } from '#/engine/cards/program';
import type { FailureKind } from '#/engine/cards/schema';
import { type Execution, getFlow, getStep, type State } from '#/engine/cards/state';
import { findBlocker } from '#/engine/cards/statements';
import { asksForLock, type CardRow } from '../board/card-rows';
import { formatRow, getStepKey, shorten, type Wording } from './stage-words';

/** How many lanes fit beside the cards on a phone. Executions that run at once may need more. */
const USUAL_MAX_LANES = 3;

/** An execution's time on the stage, in numbers of events. It lasts until its last late request has arrived. */
export interface Lifetime {
  readonly execution: Execution;
  readonly start: number;
  /** Infinity if it outlasts the run. */
  readonly end: number;
}

/** What an execution has done at one card. */
export interface Cell {
  /** The indexes of its events in the run. */
  readonly indexes: readonly number[];
  /** What it has read there. */
  readonly value: string | undefined;
  /** Why the card had no effect, or has none yet. */
  readonly incident: string | undefined;
  readonly failure: FailureKind | undefined;
  /** Whether the card ran only after that failure, as a slow execution's does. */
  readonly runsAfterFailure: boolean;
  readonly hasLock: boolean;
  /** The execution or its late request, if it goes on here. */
  readonly pending: readonly Execution[];
}

const listCopies = ({ executions }: State, serial: number) =>
  executions.filter((each) => each.serial === serial);

/** Returns the execution that an event starts, if any. */
export const getStarted = ({ before, state }: RunEvent): Execution | undefined =>
  listCopies(state, before.nextSerial)[0];

/**
 * Gives each execution of a flow a lane, in the order of the users. A finished one stays in sight until its lane is
 * needed, because what it once read is often the cause.
 */
export function assignLanes(events: readonly RunEvent[], flow: number): Lifetime[][] {
  const lanes: Lifetime[][] = [];
  const getLast = (lane: Lifetime[]) => lane.at(-1) as Lifetime;
  for (const [index, execution] of events.map(getStarted).entries()) {
    if (execution?.flow !== flow) continue;
    const last = events.findIndex(
      ({ state }, i) => i > index && listCopies(state, execution.serial).length === 0,
    );
    const lifetime = { execution, start: index + 1, end: last < 0 ? Infinity : last + 1 };
    const free = lanes.filter((lane) => getLast(lane).end < lifetime.start);
    const lane = free.findLast((each) => getLast(each).execution.user === execution.user) ?? free[0];
    if (lane && lanes.length >= USUAL_MAX_LANES) lane.push(lifetime);
    else lanes.push([lifetime]);
  }
  return lanes.sort((a, b) => getLast(a).execution.user - getLast(b).execution.user);
}

/** Names an execution, and lists the keys and the value that came with its request, if its cards use them. */
export function describeLane(wording: Wording, run: RunDescription, execution: Execution) {
  const { program } = wording;
  const flow = getFlow(program, execution);
  const user = program.users[execution.user]?.name;
  const steps = program.steps.filter((step) => step.flow === flow.name);
  const inputs = [...new Set(steps.flatMap((step) => getStepKey(wording, step, execution) ?? []))];
  const write = steps
    .filter((step) => step.kind === 'statement')
    .find(({ card }) => 'value' in card && typeof card.value === 'object' && 'request' in card.value);
  const value = write && formatRow(wording, write.item.name, execution.value);
  if (value && value !== user && execution.value !== user) inputs.push(value);
  const name = run.qualifiers.get(execution.serial) || (flow.on === 'request' && user) || flow.service;
  return { name: shorten(name), inputs };
}

function describeIncident({ move, step, outcome }: RunEvent): string | undefined {
  if (move.kind === 'deadlock') return 'deadlock';
  if (move.kind === 'unreachable') return 'timed out';
  if (step?.kind === 'reply') return step.card.reply === 'ok' ? undefined : step.card.reply;
  return { ok: undefined, duplicate: 'already done', refused: 'no change' }[outcome];
}

const isRead = (step: Step | null) => step !== null && 'read' in step.card;

/** Describes each of a flow's rows for one execution, after these events. */
export function listCells(
  wording: Wording,
  rows: readonly CardRow[],
  events: readonly RunEvent[],
  serial: number,
): Cell[] {
  const { program } = wording;
  const state = events.at(-1)?.state;
  const copies = state ? listCopies(state, serial) : [];
  const actors = events.map((event) => listAffected(program, event).find((each) => each.serial === serial));
  return rows.map((row) => {
    const isHere = (execution: Execution) => row.steps.includes(getStep(program, execution));
    const indexes = actors.flatMap((actor, index) => (actor && isHere(actor) ? index : []));
    const own = indexes.map((index) => events[index] as RunEvent);
    const read = own.find(({ step }) => isRead(step));
    // A card that has changed one row mustn't say “no change” of another.
    const hasWritten = own.some(({ before, state }) => before.rows !== state.rows);
    const pending = copies.filter(isHere);
    const isBlocked = pending.some((each) => state && findBlocker(program, state, each));
    const hasTakenLock = row.asksForLock && read?.step && read.value !== null && asksForLock(read.step.card);
    const incidents = [
      row.asksForLock && read && !hasTakenLock ? 'nothing locked' : undefined,
      ...own.filter(({ outcome }) => outcome === 'ok' || !hasWritten).map(describeIncident),
      isBlocked ? 'waits' : undefined,
    ];
    return {
      indexes,
      value:
        read?.step?.kind === 'statement' ? formatRow(wording, read.step.item.name, read.value) : undefined,
      incident: incidents.findLast(Boolean),
      failure: own.flatMap(({ failure }) => failure ?? []).at(-1),
      runsAfterFailure: Boolean(own[0]?.failure) && !own.at(-1)?.failure,
      hasLock: hasTakenLock === true && copies.some(({ locks }) => locks.length > 0),
      pending,
    };
  });
}
