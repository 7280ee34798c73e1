/** Nora’s phone asks again and again where her pizza is. */

import { choice, faults, link, ms, param, range, slider, steady, toMessages } from '#/course/author';
import { news } from '../defaults';

const report = (at: number, what: string) =>
  ({ at, node: 'courier', op: { f: 'report', value: what } }) as const;

export default {
  ...news,
  name: 'pizza-tracker',
  title: 'Where is my pizza?',
  summary:
    'A courier reports three times within a minute. Nora’s phone asks the tracker every second, and each answer has 20 kB. Messages take 50 ms. The bill is for a million customers, at $0.09 per GB.',
  seed: 1,
  nodes: [
    { id: 'phone', role: 'screen', label: 'Nora’s phone', x: 15, y: 50 },
    { id: 'tracker', role: 'tracker', label: 'Tracker', x: 50, y: 50 },
    { id: 'courier', role: 'source', label: 'Courier', x: 85, y: 50 },
  ],
  links: [link('phone', 'tracker', steady(50 * ms)), link('tracker', 'courier', steady(50 * ms))],
  workload: [
    report(5_300_000, 'left the shop'),
    report(35_700_000, 'in your street'),
    report(50_400_000, 'at the door'),
  ],
  stop: { atUs: 60500 * ms },
  fold: false,
  faults: faults(toMessages, 'set', 'invoke'),
  knobs: [
    slider('ask-every', 'Ask every', param('askEveryUs'), range(1, 30, 1, 's'), { default: 1 }),
    slider('answer', 'Answer', param('answerBytes'), range(1, 50, 1, 'kB'), {
      help: 'How much data each answer has. A change that is told without being asked for has 20 kB.',
      default: 20,
    }),
    choice('learns', 'Nora’s phone', param('learns'), {
      of: { asks: 'asks', 'is told': 'is told', both: 'is told, and asks' },
      default: 'asks',
    }),
  ],
  front: ['ask-every', 'answer', 'learns'],
  actions: [{ id: 'tell', label: 'Tell me instead', turn: { learns: 'is told' } }],
  press: ['tell'],
  kinds: {
    question: { short: '?', shape: 'square', words: 'question' },
    answer: { short: 'ANS', shape: 'circle', words: 'answer' },
    change: { short: 'NEW', shape: 'hexagon', words: 'change' },
    report: { short: 'REP', shape: 'diamond', words: 'report' },
  },
  moments: { news: { label: 'the courier reports', when: { type: 'sent', kind: 'report' } } },
  teller: 'bill',
} as const;
