/** Nora books a trip. The request for her flight is late, and its cancellation overtakes it. */

import { lose, message, ms, type ScriptItem, type Variant } from '#/course/author';

export { default } from '#/protocols/sagas/scenarios/sagas';

const compensationWithMemory = { late: 0, remembers: true };

/** The flight request is delayed by 2 s, and the site times out after 1 s. */
export const lateRequest: Variant = {};
export const lateRequestRemembered: Variant = { knobs: { remembers: true } };
export const lateRequestLongTimeout: Variant = { knobs: { timeout: 3, 'hotel-full': false } };

const loseMessage = (from: string, to: string, kind: string): ScriptItem =>
  lose(message(from, to, kind), 25 * ms);
export const cancellationLost: Variant = {
  knobs: compensationWithMemory,
  script: [loseMessage('site', 'flight', 'compensation')],
};
export const cancellationLostNoRetry: Variant = { ...cancellationLost, params: { compensationTries: 1 } };
export const requestLost: Variant = {
  knobs: compensationWithMemory,
  script: [loseMessage('site', 'flight', 'transaction')],
};
export const replyLost: Variant = {
  knobs: compensationWithMemory,
  script: [loseMessage('flight', 'site', 'done')],
};
export const hotelFull: Variant = { knobs: compensationWithMemory };
