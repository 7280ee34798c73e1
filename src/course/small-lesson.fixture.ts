/** A minimal valid lesson (one call, one loss, one retry) that tests modify to provoke each error. */

import type { Authored } from '#/engine/scenario/builders/authored';
import type { LessonData } from './schema/lesson';

const requestLink = { from: 'browser', to: 'payment' };
const dropFirst = (kind: string, link: { from: string; to: string }) => ({
  script: [
    {
      when: { type: 'sent', kind } as const,
      afterUs: 10_000,
      command: { verb: 'drop', message: { ...link, kind, nth: 1 } } as const,
    },
  ],
});
export const noFaults = {};
export const requestLost = dropFirst('charge', requestLink);
export const receiptLost = dropFirst('receipt', { from: 'payment', to: 'browser' });
const retried = { ...receiptLost, knobs: { retries: 1 } };

const createChargeChecks = (length: number) => [{ node: 'payment', list: 'ledger', length }];
const hints = ['Look at the link.', 'Follow the request.', 'Count what arrives.'];

export const smallLesson = {
  scenario: {
    name: 'small',
    title: 'One call',
    summary: 'A browser asks a payment service to charge 10.',
    protocol: 'rpc',
    seed: 1,
    nodes: [
      { id: 'browser', role: 'client' },
      { id: 'payment', role: 'server' },
    ],
    links: [{ between: ['browser', 'payment'], rules: { latency: { profile: 'constant', us: 50_000 } } }],
    workload: [{ id: 'charge', at: 10_000, node: 'browser', op: { f: 'charge', value: 10 } }],
    stop: { atUs: 2_000_000 },
    playbackUsPerSecond: 80_000,
    knobs: [
      {
        id: 'retries',
        label: 'Retries',
        bind: { param: 'retries' },
        kind: { unit: '', min: 0, max: 3, step: 1 },
        default: 0,
      },
      {
        id: 'work',
        label: 'Slow service',
        bind: { param: 'workUs', scale: 1000 },
        kind: { unit: 'ms', min: 0, max: 100, step: 10 },
        default: 0,
        healthy: 0,
      },
    ],
    actions: [{ id: 'cut', label: 'Cut', command: { verb: 'cut', links: [requestLink] } }],
    checks: ['a receipt means a charge'],
    explore: { maxLost: 1, maxDuplicated: 0, maxCrashes: 0, depth: 20, states: 1000 },
  },
  claims: [
    {
      id: 'lost',
      kind: 'run',
      text: 'A lost receipt ends in a timeout with one charge.',
      variant: receiptLost,
      checks: [{ facts: { response: 'timeout', charges: 1 } }, { count: { type: 'dropped' }, is: 1 }],
    },
    {
      id: 'proof',
      kind: 'always',
      text: 'A receipt means a charge.',
      property: 'a receipt means a charge',
      holds: true,
    },
    {
      id: 'twice',
      kind: 'always',
      text: 'With a retry some schedule charges twice.',
      property: 'charged at most once',
      holds: false,
      params: { retries: 1 },
    },
    {
      id: 'retried',
      kind: 'run',
      text: 'A retry charges twice.',
      variant: retried,
      checks: createChargeChecks(2),
    },
  ],
  quiz: [
    {
      id: 'count',
      name: 'Counting charges',
      kind: 'predict',
      situation: 'The receipt is lost.',
      question: 'How many charges?',
      section: 'Lost replies',
      hints,
      variant: receiptLost,
      pauseBefore: { type: 'delivered' },
      reason: 'Each request that arrives is charged.',
      options: [
        {
          id: 'none',
          text: 'Not at all.',
          checks: createChargeChecks(0),
          because: 'The request arrived.',
          counterfactual: { variant: requestLost, difference: 'the request is lost' },
        },
        { id: 'once', text: 'Once.', checks: createChargeChecks(1), because: 'It was written once.' },
        {
          id: 'twice',
          text: 'Twice.',
          checks: createChargeChecks(2),
          because: 'It asked once.',
          counterfactual: { variant: retried, difference: 'the browser retries' },
        },
      ],
      twin: {
        variant: { script: [...requestLost.script, ...receiptLost.script], knobs: { retries: 1 } },
        difference: 'the first request is lost, and the browser retries',
        changes: ['retries', 'script'],
        situation: 'The first request is lost, and so is the receipt for its retry.',
        question: 'How many charges?',
        options: [
          { id: 'zero', text: 'None.', checks: createChargeChecks(0) },
          { id: 'one', text: 'One.', checks: createChargeChecks(1) },
          { id: 'two', text: 'Two.', checks: createChargeChecks(2) },
        ],
        key: 'one',
        because: 'Only the retry arrived.',
      },
    },
    {
      id: 'which',
      name: 'What silence can mean',
      kind: 'possibilities',
      question: 'The browser hears nothing.',
      section: 'Lost replies',
      hints,
      variant: receiptLost,
      pauseBefore: { type: 'delivered' },
      reason: 'The browser only sees a timeout.',
      node: 'browser',
      items: [
        {
          id: 'request-lost',
          text: 'Could the request be lost?',
          variant: requestLost,
          isYes: true,
          because: 'The browser sees the same events.',
        },
        {
          id: 'calm',
          text: 'Could all be well?',
          variant: noFaults,
          isYes: false,
          because: 'An answer comes.',
        },
      ],
    },
    {
      id: 'review',
      name: 'A review',
      kind: 'transfer',
      question: 'What is wrong?',
      section: 'Lost replies',
      hints,
      exhibit: { type: 'code', caption: 'client.ts', text: 'retry();' },
      reason: 'A retry runs the request again.',
      options: [
        { id: 'twice', text: 'It may charge twice.', isCorrect: true, because: 'Both may arrive.' },
        { id: 'slow', text: 'It is slow.', isCorrect: false, because: 'It retries at once.' },
        { id: 'fine', text: 'Nothing.', isCorrect: false, because: 'Think of a lost reply.' },
      ],
    },
  ],
} satisfies Authored<LessonData>;

export type SmallLesson = typeof smallLesson;

/** Returns a modified deep copy of the lesson. */
export function modifyLesson(change: (lesson: SmallLesson) => void): SmallLesson {
  const copy = JSON.parse(JSON.stringify(smallLesson)) as SmallLesson;
  change(copy);
  return copy;
}
