/**
 * Users, a web server and a database, without retries. The database can handle 83 requests per second and
 * gets 50, until it becomes three times slower.
 */

import {
  constantLatency,
  defineScenario,
  link,
  ms,
  param,
  range,
  second,
  set,
  slider,
  toggle,
} from '#/engine/scenario/builders';

export default defineScenario({
  protocol: 'cascade',
  name: 'timeouts',
  title: 'A slow database and users who leave',
  summary:
    'Users make 50 calls per second to a web server, which asks a database for each of them. The database can handle 83 requests per second. After 3 s it is three times slower. A user waits 1 s and then leaves.',
  seed: 24,
  nodes: [
    { id: 'users', label: 'Users', role: 'client' },
    { id: 'web', label: 'Web', role: 'tier' },
    { id: 'database', label: 'Database', role: 'tier' },
  ],
  scene: 'deadlines',
  links: [link('users', 'web', constantLatency(500)), link('web', 'database', constantLatency(500))],
  params: {
    callsPerSecond: 50,
    workers: 400,
    workUs: 2_000,
    databaseWorkers: 1,
    databaseWorkUs: 12_000,
    timeoutStepUs: 0,
    retries: 0,
    shedsExpired: true,
    minRemainingUs: 100_000,
  },
  stop: { atUs: 13 * second },
  // The slowdown outlasts the run, also if late faults extend it.
  script: [
    {
      id: 'slow-database',
      label: 'the database slowed down',
      at: 3 * second,
      durationUs: 600 * second,
      command: set('slowdown', 3),
      endCommand: set('slowdown', 1),
    },
  ],
  knobs: [
    slider(
      'slowdown',
      'Database slower',
      { scripted: 'slow-database', adjusts: 'value' },
      range(1, 10, 0.5, '×'),
      {
        help: 'How many times as long the database takes for a request, from 3 s on.',
        default: 3,
        healthy: 1,
      },
    ),
    slider('user-timeout', 'Users wait', param('userTimeoutUs'), range(0.5, 5, 0.5, 's'), {
      help: 'How long a user waits for an answer before leaving.',
      default: 1,
    }),
    toggle('propagate-deadline', 'Send deadline', param('propagatesDeadline'), {
      help: 'Each request says how long its caller will still wait. Servers skip what would be too late.',
      default: false,
    }),
    slider('web-timeout', 'Web waits', param('timeoutUs'), range(0.1, 5, 0.1, 's'), {
      help: 'How long the web server waits for the database.',
      default: 5,
    }),
    slider('queue-capacity', 'Room in the queue', param('queueCapacity'), range(0, 100, 5), {
      help: 'How many requests can wait at each server. If there is no room, a request is rejected.',
      default: 100,
    }),
  ],
  primaryKnobs: ['slowdown', 'user-timeout', 'propagate-deadline'],
  actions: [],
  // The initial run plays for 10 s of real time.
  playbackUsPerSecond: 1_300_000,
  spec: 'utilization',
  faultDefaults: { atUs: 7 * second, downtimeUs: 2 * second, delayUs: 200 * ms },
});
