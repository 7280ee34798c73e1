/** One video gets most of the comments, and overloads its shard. A further shard doesn't help. */

import { ms, type Variant } from '#/course/author';
import scenario from '#/protocols/sharding/scenarios/sharding';

export default scenario;

/** The scenario of the puzzles. No shard joins during the run. */
export const puzzleScenario = {
  ...scenario,
  scene: 'compact shards',
  workload: [],
  playbackUsPerSecond: 600 * ms,
};

export const viral: Variant = {};
export const onRing: Variant = { knobs: { placement: 'ring' } };

/** The three shards stay as they are. */
export const withoutResize = (variant: Variant): Variant => ({ ...variant, workload: [] });

/** The comments last until the run ends, so that even a small excess fills a queue. */
export const withFourShards = (hot: number): Variant =>
  withoutResize({ knobs: { hot }, params: { shards: 4, comments: 490 } });
