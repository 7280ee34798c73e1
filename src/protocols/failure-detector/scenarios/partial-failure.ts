/**
 * A heartbeat failure detector monitors three servers. At the same time, one crashes, one pauses and one is
 * partitioned.
 */

import {
  bothWays,
  constantLatency,
  crash,
  cut,
  defineScenario,
  durationOf,
  link,
  loss,
  ms,
  param,
  pause,
  range,
  second,
  slider,
  timedFault,
} from '#/engine/scenario/builders';

const servers = ['A', 'B', 'C'] as const;
const replyLinks = servers.map((from) => ({ from, to: 'monitor' }));
const linksToC = bothWays('monitor', 'C');

export default defineScenario({
  protocol: 'failure-detector',
  name: 'partial-failure',
  title: 'Dead, or just slow?',
  summary:
    'A monitor asks three servers every half second whether they are there. After 1 s, server A crashes, server B pauses for 4 s, and server C is cut off for 4 s. After 4 missed answers in a row, the monitor declares a server dead.',
  seed: 26,
  nodes: [
    { id: 'monitor', role: 'monitor', label: 'Monitor' },
    { id: 'A', role: 'responder' },
    { id: 'B', role: 'responder' },
    { id: 'C', role: 'responder' },
  ],
  scene: 'verdicts',
  tryStartUs: 550 * ms,
  links: servers.map((server) => link('monitor', server, constantLatency(190 * ms))),
  // A round of answers is complete just before the faults, so that all three silences start together.
  params: { initialDelayUs: 100_000, intervalUs: 500_000, timeoutUs: 400_000, limit: 4 },
  script: [
    timedFault('crash', second, 60 * second, crash('A')),
    timedFault('freeze', second, 4 * second, pause('B')),
    timedFault('cable', second, 4 * second, cut(linksToC)),
  ],
  stop: { atUs: 7_050 * ms },
  // Long enough for the highest number of missed answers.
  gracePeriodUs: 6_500 * ms,
  faultDefaults: { atUs: second, downtimeUs: 3 * second, delayUs: 150 * ms },
  playbackUsPerSecond: 500 * ms,
  // Don't skip idle time, because the scenario is about how long detection takes.
  compressIdleTime: false,
  knobs: [
    slider('limit', 'Missed answers', param('limit'), range(1, 12, 1), {
      help: 'After so many missed answers in a row, the monitor declares a server dead.',
      default: 4,
    }),
    slider('frozen', 'B’s pause', durationOf('freeze'), range(0, 8, 0.5, 's'), { default: 4 }),
    slider('lost', 'Answers lost', loss(replyLinks), range(0, 60, 5, '%'), { default: 0 }),
    slider('unplugged', 'C is cut off for', durationOf('cable'), range(0, 8, 0.5, 's'), {
      default: 4,
    }),
    slider('down', 'A is down for', durationOf('crash'), range(0, 60, 1, 's'), {
      default: 60,
    }),
  ],
  primaryKnobs: ['frozen', 'lost', 'limit'],
  actions: [],
  spec: 'verdicts',
});
