/** The home page's demo: A pings B. A cut link, a crash and a slow server all look the same to A. */

import {
  bothWays,
  constantLatency,
  crash,
  cut,
  heal,
  link,
  ms,
  param,
  range,
  restart,
  slider,
} from '#/engine/scenario/builders';

const bothDirections = bothWays('A', 'B');

export default {
  protocol: 'failure-detector',
  name: 'home',
  title: 'Are you there?',
  summary:
    'Server A asks server B whether it is there, and stops waiting after 300 ms. Messages take 75 ms each way, and B needs 10 ms to answer.',
  seed: 7,
  nodes: [
    { id: 'A', role: 'monitor' },
    { id: 'B', role: 'responder' },
  ],
  links: [link('A', 'B', constantLatency(75 * ms))],
  params: { initialDelayUs: 0, repeats: false, workUs: 10_000 },
  stop: { atUs: 400 * ms },
  faultDefaults: { atUs: 40 * ms, downtimeUs: 100 * ms, delayUs: 100 * ms },
  // Set explicitly, because the home page reads this scenario without the schema's defaults.
  playbackUsPerSecond: 120_000,
  compressIdleTime: false,
  scene: 'home',
  knobs: [
    slider('timeout', 'A stops waiting after', param('timeoutUs'), range(50, 390, 10, 'ms'), {
      help: 'How long A waits for an answer before it gives up.',
      default: 300,
    }),
  ],
  actions: [
    { id: 'cut', label: 'Cut the link', command: cut(bothDirections), undo: 'repair' },
    { id: 'crash', label: 'Crash B', command: crash('B'), undo: 'restart' },
    { id: 'slow', label: 'Make B slow', command: { verb: 'slow', node: 'B', factor: 100 }, undo: 'fast' },
    { id: 'repair', label: 'Repair the link', command: heal(bothDirections) },
    { id: 'restart', label: 'Restart B', command: restart('B') },
    { id: 'fast', label: 'Make B fast', command: { verb: 'slow', node: 'B', factor: 1 } },
  ],
} as const;
