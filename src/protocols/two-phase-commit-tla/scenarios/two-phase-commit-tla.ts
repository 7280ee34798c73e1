/** Two-phase commit with a transaction manager and up to six resource managers. */

import { bothWays, link, loss, ms, param, range, second, slider } from '#/engine/scenario/builders';

const resourceManagerIds = Array.from({ length: 6 }, (_, i) => `rm${i + 1}`);

const links = bothWays('tm', ...resourceManagerIds);

export default {
  protocol: 'two-phase-commit-tla',
  checks: ['consistent'],
  name: 'two-phase-commit-tla',
  title: 'All of them, or none',
  summary:
    'Resource managers, three of them unless you say otherwise, prepare a transaction and tell the manager so. When it has heard from all of them it tells everybody to commit; if one refuses or stays silent for a second, it tells everybody to abort. Messages take 10 ms.',
  seed: 6,
  nodes: [
    { id: 'tm', role: 'manager', label: 'manager' },
    ...resourceManagerIds.map((id) => ({
      id,
      role: 'resource',
    })),
  ],
  links: resourceManagerIds.map((id) => link('tm', id)),
  stop: { atUs: 4 * second },
  playbackUsPerSecond: 20_000,
  knobs: [
    slider(
      'resource-managers',
      'Resource managers that take part',
      param('resourceManagers'),
      range(1, 6, 1),
      { default: 3 },
    ),
    slider('abort-count', 'Of these, refuse', param('abortCount'), range(0, 6, 1), {
      help: 'The last ones abort before they would prepare, and tell nobody.',
      default: 0,
    }),
    slider('timeout', 'The manager waits', param('timeoutUs'), range(50, 2000, 10, 'ms'), {
      default: 1000,
    }),
    slider('latency', 'Latency, each way', { latency: 'uniform', links }, range(2, 400, 2, 'ms'), {
      default: 10,
    }),
    slider('loss', 'Messages lost', loss(links), range(0, 100, 5, '%'), { default: 0 }),
  ],
  actions: [],
  faultDefaults: { atUs: 55 * ms, downtimeUs: 200 * ms, delayUs: 200 * ms },
  explore: { redelivers: true, depth: 100, states: 1_000_000 },
} as const;
