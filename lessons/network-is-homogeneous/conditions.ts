/** What the puzzles ask about a run. */

import { anyOf, disturbed, keyMoment, not, now, run } from '#/course/author';
import { timeoutOf } from './timeline';

export const hasAlarm = run.counts('alarms', { atLeast: 1 });
export const hasCrash = run.has({ type: 'crashed' });
export const hasLoss = run.has({ type: 'dropped' });
export const isAnyDisturbed = anyOf(disturbed('order'), disturbed('confirmation'));

export const timeoutAt = (app: string, order: number) => ({ ...timeoutOf(order), node: app });
const answerTo = (app: string, order: number) => ({ type: 'delivered', to: app, contains: order }) as const;
export const isAnswerLate = (app: string, order: number) =>
  run.inOrder(timeoutAt(app, order), answerTo(app, order));

export const runsOutOfTime = (app: string, order: number) =>
  keyMoment(
    { before: timeoutAt(app, order) },
    `The ${app}’s time is almost up, and Sam’s “OK” isn’t back yet.`,
    not(run.has(answerTo(app, order))),
  );
/** For a timeout that is too short to show its last moments. */
export const givesUp = (app: string, order: number) =>
  keyMoment(
    { after: timeoutAt(app, order) },
    `The ${app} has given up, but Sam’s “OK” is still to come.`,
    not(run.has(answerTo(app, order))),
  );
export const answersInTime = (app: string, order: number) =>
  keyMoment(
    { before: answerTo(app, order) },
    `Sam’s “OK” is arriving, and the ${app} hasn’t given up.`,
    now.waiting({ kind: 'confirmation', to: app }),
    not(run.has(timeoutAt(app, order))),
  );
export const noticesCrash = (order: number) =>
  keyMoment(
    { after: timeoutAt('office', order) },
    'Sam is down, and only the timeout tells the office so.',
    not(now.node('kitchen', { status: 'running' })),
  );

export const falseAlarm = {
  when: [hasAlarm],
  text: 'Sam baked a “failed” order',
  reaction: { person: 'Sam', mood: 'annoyed', says: 'But I baked it!' },
} as const;
