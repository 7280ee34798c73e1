/** Counts the trace entries that a session keeps alive, which finds a judge that never forgets some requests. */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { cross, range } from 'd3-array';
import { expect, it } from 'vitest';
import { getLinkId, Session } from '#/engine/running/session';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { PLAYGROUNDS } from './playgrounds.fixture';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

/** Queues fill up first. The entries of the next period must be gone a period after it has ended. */
const PERIOD_GAPS = 80;
/** A system may keep a limited backlog. The longest is a chat's, with 60 posts. */
const MAX_KEPT = 120;

/** The store of `correct` has the most ways to end a request. */
const sampled = sample(PLAYGROUNDS, 20);
const selected = PLAYGROUNDS.filter((entry) => entry[0] === 'correct' || sampled.includes(entry));

it.each(selected)(
  'the playground of %s forgets old requests at the ends of its sliders',
  async (_, playground) => {
    const { system, rows } = playground;
    const sliders = Object.entries(system.sliders);
    const periodUs = PERIOD_GAPS * system.gapUs;
    const cases = cross(range(2 ** sliders.length), [false, true]).map(([corner, isCut]) => {
      const watched = rows.map((): WeakRef<object>[] => []);
      const session = new Session(system, rows, (row, entry) => {
        const isWatched = entry.type === 'invoked' || entry.type === 'sent';
        if (isWatched && entry.at >= periodUs && entry.at < 2 * periodUs)
          watched[row]?.push(new WeakRef(entry));
      });
      for (const [bit, [slider, { min, max }]] of sliders.entries())
        session.apply({ type: 'set', slider, value: (corner >> bit) & 1 ? max : min });
      if (isCut)
        for (const link of system.cuttable.slice(0, 1).map(getLinkId)) session.apply({ type: 'cut', link });
      session.advance(3 * periodUs);
      return { session, watched };
    });
    // A weak reference holds its target until the task ends.
    await new Promise((resolve) => setImmediate(resolve));
    collectGarbage();
    for (const { session, watched } of cases)
      for (const [row, entries] of watched.entries())
        expect(
          entries.filter((entry) => entry.deref()).length,
          `${rows[row]?.id} with ${JSON.stringify(session.settings)}`,
        ).toBeLessThanOrEqual(MAX_KEPT);
  },
);
