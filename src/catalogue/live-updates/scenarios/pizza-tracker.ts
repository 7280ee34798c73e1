/** The cost of polling versus pushing: a phone tracks the location of a pizza delivery. */

import { choice, constantLatency, link, ms, param, range, second, slider } from '#/course/author';
import { liveUpdates } from '../defaults';

const createReport = (at: number, status: string) =>
  ({ at, node: 'courier', op: { f: 'report', value: status } }) as const;

export default {
  ...liveUpdates,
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
  links: [
    link('phone', 'tracker', constantLatency(50 * ms)),
    link('tracker', 'courier', constantLatency(50 * ms)),
  ],
  workload: [
    createReport(5_300_000, 'left the shop'),
    createReport(35_700_000, 'in your street'),
    createReport(50_400_000, 'at the door'),
  ],
  stop: { atUs: 60500 * ms },
  faultDefaults: { atUs: 25 * second, downtimeUs: 5 * second, delayUs: 2 * second },
  compressIdleTime: false,
  knobs: [
    slider('poll-interval', 'Ask every', param('pollIntervalUs'), range(1, 30, 1, 's'), { default: 1 }),
    slider('answer', 'Answer', param('answerBytes'), range(1, 50, 1, 'kB'), {
      help: 'How much data each answer has. A change that is told without being asked for has 20 kB.',
      default: 20,
    }),
    choice('delivery', 'Nora’s phone', param('delivery'), {
      options: { poll: 'asks', push: 'is told', both: 'is told, and asks' },
      default: 'poll',
    }),
  ],
  primaryKnobs: ['poll-interval', 'answer', 'delivery'],
  actions: [{ id: 'push', label: 'Tell me instead', setKnobs: { delivery: 'push' } }],
  primaryActions: ['push'],
  kinds: {
    question: { short: '?', shape: 'square', label: 'question' },
    answer: { short: 'ANS', shape: 'circle', label: 'answer' },
    change: { short: 'NEW', shape: 'hexagon', label: 'change' },
    report: { short: 'REP', shape: 'diamond', label: 'report' },
  },
  moments: { news: { label: 'the courier reports', when: { type: 'sent', kind: 'report' } } },
  spec: 'bill',
} as const;
