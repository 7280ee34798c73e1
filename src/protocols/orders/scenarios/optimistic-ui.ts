/**
 * An ambiguous timeout. A phone posts a birthday comment and loses its connection, so the server publishes
 * the comment but its reply is lost.
 */

import {
  bothWays,
  constantLatency,
  cut,
  defineScenario,
  durationOf,
  invoke,
  link,
  ms,
  range,
  second,
  slider,
  timedFault,
} from '#/engine/scenario/builders';
import { deduplicationKnob, lossKnob, sendModeKnob, timeoutKnob } from '../knobs';
import { SERVER_ROLE } from '../types';

const bothDirections = bothWays('phone', 'server');

export default defineScenario({
  protocol: 'comments',
  name: 'optimistic-ui',
  title: 'A comment, written on a train',
  summary:
    'You write “Happy birthday” on a train. The server shows the comment to your friends. Then your phone has no signal for 0.5 s, so the server’s answer gets lost. Messages take 150 ms. The phone waits 1 s for an answer.',
  seed: 45,
  scene: 'comment',
  playbackUsPerSecond: 200 * ms,
  nodes: [
    { id: 'phone', role: 'app', label: 'Phone' },
    { id: 'server', role: SERVER_ROLE, label: 'Server' },
  ],
  links: [link('phone', 'server', constantLatency(150 * ms))],
  workload: [{ id: 'you-write', at: 100 * ms, node: 'phone', op: { f: 'comment' } }],
  script: [timedFault('tunnel', 300 * ms, 500 * ms, cut(bothDirections))],
  stop: { atUs: 40 * second },
  primaryKnobs: ['no-signal', 'after-timeout'],
  knobs: [
    slider('no-signal', 'No signal', durationOf('tunnel'), range(0, 3, 0.5, 's'), {
      help: 'How long your phone can’t reach the server. It begins while the answer is on its way.',
      default: 0.5,
    }),
    {
      ...sendModeKnob,
      id: 'after-timeout',
      label: 'After a timeout',
      help: 'What your phone does if no answer has come after 1 s.',
      kind: [
        { value: 'once', label: 'says “not sent”' },
        { value: 'with retries', label: 'tries 3 times' },
        { value: 'until confirmed', label: 'keeps trying' },
      ],
      default: 'once',
    },
    {
      ...deduplicationKnob,
      label: 'Repeated comment',
      help: 'What the server does if a comment arrives again: it shows it again, or it recognises its idempotency key and ignores it.',
      kind: [
        { value: 'never', label: 'shown' },
        { value: 'with the work', label: 'ignored' },
      ],
    },
    { ...lossKnob(bothDirections), default: 0 },
    { ...timeoutKnob, help: 'How long your phone waits for an answer.', default: 1000 },
  ],
  actions: [
    {
      id: 'resend',
      label: 'Resend',
      command: invoke('phone', 'resend'),
    },
    { id: 'refuse', label: 'Refuse new comments', command: invoke('server', 'move out') },
  ],
  faultDefaults: { atUs: 200 * ms, downtimeUs: 500 * ms, delayUs: second },
  spec: 'posted',
  explore: {
    maxLost: 2,
    depth: 40,
    states: 50_000,
    workload: [
      { at: 0, node: 'phone', op: { f: 'comment' } },
      { at: 1, node: 'phone', op: { f: 'resend' } },
    ],
  },
});
