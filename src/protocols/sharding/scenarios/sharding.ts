/** An app stores comments on three shards. One video goes viral, and then the app adds a fourth shard. */

import { choice, defineScenario, link, ms, param, range, second, slider } from '#/engine/scenario/builders';

const shards = Array.from({ length: 4 }, (_, i) => ({
  id: `shard${i}`,
  role: 'shard',
  label: `Shard ${'ABCD'[i]}`,
}));

export default defineScenario({
  protocol: 'sharding',
  name: 'sharding',
  title: 'Three shards and a viral video',
  summary:
    'An app sends 100 comments per second to three shards, chosen by the video’s ID. Each shard can write 50 per second. After 1 s, one video gets 60 % of all comments. After 2 s, the app adds a fourth shard.',
  seed: 1,
  nodes: [{ id: 'app', role: 'app', label: 'App' }, ...shards],
  scene: 'shards',
  links: shards.map(({ id }) =>
    link('app', id, { latency: { profile: 'uniform', minUs: 15 * ms, maxUs: 45 * ms } }),
  ),
  workload: [{ id: 'add-shard', at: 2 * second, node: 'app', op: { f: 'add-shard' } }],
  stop: { atUs: 5_200 * ms },
  // Long enough to move every video over a slow link.
  gracePeriodUs: 12 * second,
  knobs: [
    slider('hot', 'Comments on ★', param('hotPercent'), range(0, 100, 10, '%'), {
      help: 'The share of all comments that one video gets, from 1 s on. The total stays at 100 per second.',
      default: 60,
      healthy: 0,
    }),
    choice('placement', 'Placement', param('placement'), {
      options: { modulo: 'modulo', ring: 'ring' },
      help: 'What picks a video’s shard: the remainder of its ID, or the next shard on a hash ring.',
      default: 'modulo',
    }),
    slider('parts', 'Parts of the key', param('parts'), range(1, 6, 1), {
      help: 'Splits the viral video’s key into this many keys, which take its comments in turn.',
      default: 1,
    }),
  ],
  primaryKnobs: ['hot', 'parts', 'placement'],
  actions: [],
  playbackUsPerSecond: 400 * ms,
  faultDefaults: { atUs: 500 * ms, downtimeUs: 400 * ms, delayUs: 200 * ms },
  checks: ['confirmed comments are kept'],
});
