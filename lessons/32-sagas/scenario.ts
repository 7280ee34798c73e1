/** Nora books a trip. The hotel is full, and the site doesn't undo what it has booked. */

import trip from '#/catalogue/saga/scenarios/trip';
import { adapt, crash, lose, message, ms, restart, type ScriptItem, type World } from '#/course/author';

export default adapt(trip, {
  name: 'sagas',
  knobs: { fails: { default: false }, remembers: { default: false } },
  // It opens with what goes wrong.
  checks: [],
});

const undo = { fails: true };
const both = { fails: true, remembers: true };

export const stops: World = {};
export const undoes: World = { knobs: undo };

/** The request for the flight is stuck for 2 s, and the site waits for 1 s. */
export const late: World = { knobs: { ...undo, late: 2 } };
export const lateRemembered: World = { knobs: { ...both, late: 2 } };
export const latePatient: World = { knobs: { ...undo, late: 2, waits: 3, 'hotel-full': false } };

const lost = (from: string, to: string, kind: string): ScriptItem => lose(message(from, to, kind), 25 * ms);
export const cancellationLost: World = { knobs: both, script: [lost('site', 'flight', 'compensation')] };
export const cancellationLostForGood: World = { ...cancellationLost, params: { compensationTries: 1 } };
export const requestLost: World = { knobs: both, script: [lost('site', 'flight', 'transaction')] };
export const replyLost: World = { knobs: both, script: [lost('flight', 'site', 'done')] };
export const hotelFull: World = { knobs: both };

const down = (at: number): World['script'] => [
  { at, command: crash('site') },
  { at: at + 500_000, command: restart('site') },
];

/** The site cancels, the airline remembers, and after a crash nobody knows of the trip any more. */
export const noLog: World = { knobs: { ...both, log: false } };
export const noLogCrash: World = { ...noLog, script: down(80_000) };
export const noLogEarlyCrash: World = { ...noLog, script: down(5_000) };
export const noLogLateCrash: World = { ...noLog, script: down(400_000) };
export const logCrash: World = { knobs: both, script: down(80_000) };
