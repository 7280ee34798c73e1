/** The system and the conditions that the puzzles and the timeline share. */

import {
  anyOf,
  bothWays,
  disturbed,
  keyMoment,
  latency,
  ms,
  not,
  now,
  range,
  run,
  say,
  slider,
  used,
} from '#/course/author';
import scenario from './scenario';

export const withTravelTime = {
  ...scenario,
  playbackUsPerSecond: 150 * ms,
  knobs: [
    ...scenario.knobs,
    slider('travel-time', 'Travel time', latency(bothWays('phone', 'server')), range(150, 750, 100, 'ms'), {
      default: 150,
      healthy: 150,
    }),
  ],
};

export const posted = { type: 'persisted', key: 'ledger' } as const;
export const givesUp = { type: 'completed', node: 'phone', observation: 'timeout' } as const;
const answerIsLost = { type: 'dropped', kind: 'confirmation' } as const;
export const retryArrives = { type: 'delivered', kind: 'order', nth: 2 } as const;

export const isPostedOnce = run.counts('shown', 1);
export const hasLied = run.violates('not sent means not shown');
export const isSent = run.counts('sent', 1);
export const isUndisturbed = [
  isSent,
  not(anyOf(used('slider'), disturbed('order'), disturbed('confirmation'))),
];
export const isUnposted = run.counts('shown', 0);
export const isPostedTwice = run.counts('shown', { atLeast: 2 });
export const saysNotSent = run.counts('unsent', 1);
export const saysRefused = run.counts('refused', 1);
export const isStillSending = run.hasFacts({ sent: 0, unsent: 0, refused: 0 });
export const hasSentNothing = run.has({ type: 'sent' }, 0);
export const hasForgotten = run.has({ type: 'completed', node: 'phone', observation: 'crash' });

export const falseLabel = {
  when: [hasLied],
  text: '“Not sent”, but friends saw it',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'calm', says: 'But I can read it!' },
} as const;

/** The three ways in which “not sent” can be false. */
export const wrongGuesses = [
  {
    ...say(
      'The comment arrived {gap} after your phone had given up. Giving up doesn’t stop a message.',
      hasLied,
      run.inOrder(givesUp, posted),
    ),
    keyMoment: keyMoment(
      { after: givesUp },
      'The phone says “not sent”, but the comment is still on its way.',
      saysNotSent,
      now.waiting('order'),
    ),
  },
  {
    ...say(
      'The server posted the comment, but its answer was lost. Your phone took the silence for a failure.',
      hasLied,
      run.inOrder(answerIsLost, givesUp),
    ),
    keyMoment: keyMoment(
      { after: answerIsLost },
      'Friends see the comment, but the server’s answer is lost.',
      isPostedOnce,
    ),
  },
  {
    ...say(
      'The server posted the comment, but its answer was still on its way when your phone gave up.',
      hasLied,
    ),
    keyMoment: keyMoment(
      { after: givesUp },
      'The phone says “not sent”, but the answer is still on its way.',
      saysNotSent,
      now.waiting('confirmation'),
    ),
  },
];
