/** How long each event of a replay takes. Routine is quick, so that a failure and its consequence stand out. */

import type { RunEvent } from '#/engine/designs/describe-run';
import { getActor } from './stage-workers';

const ROUTINE = { flightMs: 480, pauseMs: 200, msPerCharacter: 11 };
const NOTABLE = { flightMs: 850, pauseMs: 1000, msPerCharacter: 20 };

export type Leg = 'request' | 'answer';

/** Lists the messages that travel in an event. An answer is drawn only if it says something, or gets lost. */
export function listLegs({ move, step, outcome }: RunEvent): Leg[] {
  if (move.kind === 'request' || move.kind === 'deliver') return ['request'];
  if (!('execution' in move) || move.kind === 'crash' || move.kind === 'slow') return [];
  const hasAnswer = step?.part && ('read' in step.card || outcome !== 'ok' || move.kind === 'lost reply');
  return hasAnswer ? ['request', 'answer'] : ['request'];
}

const isSurprise = (event: RunEvent): boolean =>
  event.failure !== null ||
  event.outcome !== 'ok' ||
  event.isRolledBack ||
  getActor(event)?.status === 'late';

const isContended = ({ executions }: RunEvent['state']): boolean =>
  executions.length > 1 && executions.some(({ locks }) => locks.length > 0);

/** Returns the time that each of an event's legs takes. */
export const getFlightMs = (event: RunEvent): number => (isSurprise(event) ? NOTABLE : ROUTINE).flightMs;

/** Returns how long the stage stands still after one of these events. */
export function getPauseMs(events: readonly RunEvent[], event: RunEvent): number {
  const lastChange = events.findLast(
    ({ before, state }) => before.rows !== state.rows || before.effects !== state.effects,
  );
  const isNotable =
    isSurprise(event) ||
    event === lastChange ||
    event === events.at(-1) ||
    (isContended(event.state) && !isContended(event.before));
  const { pauseMs, msPerCharacter } = isNotable ? NOTABLE : ROUTINE;
  return pauseMs + msPerCharacter * event.text.length;
}
