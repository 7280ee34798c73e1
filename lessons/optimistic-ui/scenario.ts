/** You post a comment on a train. The server's reply is lost in a tunnel, and the phone shows "not sent". */

import {
  bothWays,
  constantLatency,
  cut,
  delay,
  inFlight,
  invoke,
  lose,
  message,
  ms,
  second,
  type Variant,
} from '#/course/author';

export { default } from '#/protocols/orders/scenarios/optimistic-ui';

const autoRetry = { 'after-timeout': 'until confirmed' };
const deduplication = { deduplication: 'with the work' };
const goodSignal = { 'no-signal': 0 };

export const deduplicated: Variant = { knobs: { ...autoRetry, ...deduplication } };

const loseMessage = (kind: string, from: string, to: string) => [lose(message(from, to, kind), 75 * ms)];
export const faultFree: Variant = { knobs: goodSignal };
export const commentDropped: Variant = { knobs: goodSignal, script: loseMessage('order', 'phone', 'server') };
export const answerDropped: Variant = {
  knobs: goodSignal,
  script: loseMessage('confirmation', 'server', 'phone'),
};

/** The server rejects new comments. */
const rejectComments = [{ at: 0, command: invoke('server', 'move out') }];

const retrying = { ...goodSignal, ...autoRetry, ...deduplication };
export const firstRejectionLost: Variant = {
  knobs: retrying,
  script: [...rejectComments, ...loseMessage('wrong address', 'server', 'phone')],
};
export const commentAndRejectionLost: Variant = {
  knobs: retrying,
  script: [
    ...rejectComments,
    ...loseMessage('order', 'phone', 'server'),
    ...loseMessage('wrong address', 'server', 'phone'),
  ],
};
export const firstConfirmationLost: Variant = { ...answerDropped, knobs: retrying };
export const everyRejectionLost: Variant = {
  knobs: retrying,
  script: [...rejectComments, { at: 0, command: cut([{ from: 'server', to: 'phone' }]) }],
};

/** Comments close just after the first try is posted. Every other message takes 350 ms. */
export const withSlowAnswer = (seconds: number): Variant => ({
  knobs: retrying,
  rules: bothWays('phone', 'server').map((way) => ({ ...way, rules: constantLatency(350 * ms) })),
  script: [
    { at: 600 * ms, command: invoke('server', 'move out') },
    inFlight(delay(message('server', 'phone', 'confirmation'), Math.round(seconds * second) - 350 * ms)),
  ],
});
