import { sum } from 'd3-array';
import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, marks, isIncomplete } = run;
  const { getTexts, getEffects, hasEffect, hasCrashed, hasLostDisk, lacksAnswer } = run;
  const lastChange = history.findLast(
    (item) =>
      item.node === 'database' &&
      (item.type === 'persisted' || (item.type === 'crashed' && item.disk === 'lost')),
  );
  const stored = lastChange?.type === 'persisted' ? '$12' : '$10';
  const state = view.nodes.find(({ id }) => id === 'cache')?.state as { price: number | null } | null;
  const cached = state?.price ? `$${state.price}` : undefined;
  const [firstDelete] = getEffects('deleted');
  const hasLateSet = getEffects('filled').some(
    ({ event, value }) => value === 10 && event > (firstDelete?.event ?? Infinity),
  );
  const isStale = cached !== undefined && cached !== stored;
  const oldPrices = sum(marks, (mark) =>
    'text' in mark && mark.text?.endsWith('saw $10') ? Number.parseInt(mark.text, 10) || 1 : 0,
  );
  const reasons: Reasons = {
    'The database’s disk was wiped.': hasLostDisk('database'),
    'The web server’s “set $10” reached the cache after the delete.': hasLateSet,
    'The admin server crashed, and no delete reached the cache.': hasCrashed('admin') && !firstDelete,
    'No delete has reached the cache.': !firstDelete,
    'The cache had no price to give, so more than * reads queried at once.': (count) =>
      hasEffect('rejected') && Number(count) === params.connections,
    'The admin server has no confirmation of its (write from the database|delete from the cache).':
      lacksAnswer('admin'),
    'The web server got no price in time from the cache or the database.': isIncomplete,
    'The web server serves no visitors while it isn’t running.':
      isIncomplete && (hasCrashed('web') || run.isStopped('web')),
    'The admin server isn’t running, so the price hasn’t changed.':
      run.isStopped('admin') && stored === '$10',
    'Slow queries outlasted their leases, so the cache refused their sets.':
      hasEffect('refused') && run.hasCommand('rule'),
    'The cache gave no price, and *.': (fault) => isIncomplete && isTrueFault(run, fault),
    'No set with the old price reached the cache.': getEffects('filled').every(({ value }) => value !== 10),
    'The cache crashed, and lost the old price with its memory.':
      hasCrashed('cache') && hasEffect('filled') && !isStale,
    'They came after the write, but before the admin server had finished.': stored === '$12' && oldPrices > 0,
    'The admin server crashed before both of its steps were confirmed.': hasCrashed('admin') && isIncomplete,
    'The cache refused “set $(10|12)”, because its lease was no longer valid.': params.design === 'leases',
    'The set came before the delete, so the delete removed it.': getEffects('filled').some(({ event }) =>
      getEffects('deleted').some((deletion) => event < deletion.event),
    ),
  };
  return [
    reasons,
    !getTexts('database').includes(stored) && 'the database shows the wrong price',
    getTexts('cache').find((text) => text.startsWith('$')) !== cached && 'the cache shows the wrong price',
    getTexts('cache').includes('Cache (stale)') !== isStale && 'is wrong about a stale cache',
    getTexts('cache').includes('set after delete') && !hasLateSet && 'shows a late set that never came',
    cached !== undefined &&
      run.checkNumbers({ price: Number(stored.slice(1)), cachedPrice: Number(cached.slice(1)) }),
    !isStale && Number(run.result.numbers.staleReads) > oldPrices && 'counts stale reads that no visitor had',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts }) => {
  const price = texts.find((text) => text.startsWith('$'));
  // The database's bar begins with the change.
  return label === (!price || (node === 'database' && price === '$10') ? '' : `has ${price}`);
};
