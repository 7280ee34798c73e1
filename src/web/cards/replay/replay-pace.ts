/** How long each event of a replay takes. Routine is quick, so that a failure and its consequence stand out. */

import { getActor, type RunEvent } from '#/engine/cards/describe-run';

const ROUTINE = { flightMs: 420, pauseMs: 480 };
const NOTABLE = { flightMs: 850, pauseMs: 1900 };
/** Long enough to read its caption, which returns at the end. */
const KEY = { ...NOTABLE, pauseMs: 3500 };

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

/** Returns the time that each of an event's legs takes, and how long the stage then stands still. */
export function getPace(event: RunEvent, isKeyStep: boolean) {
  if (isKeyStep) return KEY;
  return isSurprise(event) ? NOTABLE : ROUTINE;
}
