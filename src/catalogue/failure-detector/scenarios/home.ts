/** The home page's demo: one question, one link, and three faults that look identical to the asker. */

import {
  bothWays,
  constantLatency,
  crash,
  cut,
  faults,
  heal,
  link,
  ms,
  nodeFaults,
  param,
  range,
  restart,
  slider,
} from '#/course/author';
import { failureDetector } from '../defaults';

const bothDirections = bothWays('A', 'B');

export default {
  ...failureDetector,
  name: 'home',
  title: 'Are you there?',
  summary:
    'A asks B whether it is there, and stops waiting after 300 ms. Messages take 75 ms each way, and B needs 10 ms to answer.',
  seed: 7,
  nodes: [
    { id: 'A', role: 'asker', x: 18, y: 50 },
    { id: 'B', role: 'answerer', x: 82, y: 50 },
  ],
  links: [link('A', 'B', constantLatency(75 * ms))],
  params: { firstUs: 0, again: false, workUs: 10_000 },
  stop: { atUs: 400 * ms },
  // Set explicitly, because the home page reads this scenario without the schema's defaults.
  pace: 100_000,
  faults: faults(nodeFaults, 'drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend'),
  knobs: [
    slider('patience', 'A stops waiting after', param('patienceUs'), range(50, 390, 10, 'ms'), {
      help: 'How long A waits for an answer before it gives up.',
      default: 300,
    }),
  ],
  actions: [
    { id: 'cut', label: 'Cut the link', command: cut(bothDirections), undo: 'repair', primary: true },
    { id: 'crash', label: 'Crash B', command: crash('B'), undo: 'restart' },
    { id: 'slow', label: 'Make B slow', command: { verb: 'slow', node: 'B', factor: 100 }, undo: 'fast' },
    { id: 'repair', label: 'Repair the link', command: heal(bothDirections) },
    { id: 'restart', label: 'Restart B', command: restart('B') },
    { id: 'fast', label: 'Make B fast', command: { verb: 'slow', node: 'B', factor: 1 } },
  ],
  primaryActions: ['cut', 'crash', 'slow'],
  results: {
    answered: '{peers} answered, so {asker} knows it’s running.',
    silence: '{asker} hears nothing. Is {peers} down?',
  },
  moments: { asked: { label: 'A asks', when: { type: 'sent', kind: 'question' } } },
  // Opens with the question in flight, so that any fault affects it.
  opening: { atUs: 40 * ms },
  observe: 'heard',
} as const;
