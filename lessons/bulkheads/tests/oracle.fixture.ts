import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import { listResponses } from '#/course/results/recorded-calls.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, summary, marks, getTexts, isCut, isDelayed, hasCrashed, hasCommand } = run;
  const failed = listResponses(history).filter(
    ({ node, outcome }) => node === 'customers' && outcome !== 'ok',
  ).length;
  // Customers who are paused or slowed don't notice their timeouts, and their orders count as failed when overdue.
  const isExact = view.nodes[0]?.status !== 'paused' && view.nodes[0]?.slowdown === 1;
  const shown = Number.parseInt(summary, 10);
  const isSplit = params.layout === 'split';
  const reasons: Reasons = {
    '* can’t reach the shop.': (name) => isCut(name, 'shop'),
    'On the slow link, answers reach customers after they have left.': isDelayed('customers'),
    'Orders have too few workers, and can’t use the others.': isSplit && shown > 0,
    'Orders go on, because lost reviews block only their own workers.': isSplit && failed === 0,
    'Reviews could take only their own * worker(|s).': (count) =>
      isSplit && Number(count) === params.heavyWorkers,
    'Without a timeout, * (worker waits|workers wait) forever for a lost review.': (count) =>
      Number(count) <= Number(params.workers) &&
      (view.ledger.dropped > 0 || hasCrashed('reviews') || hasCommand('hold')),
    'Reviews hold all * workers, and orders wait in the same queue.': (all) =>
      !isSplit && Number(all) === params.workers,
    'Reviews hold * of the * workers, and orders wait in the same queue.': (held, all) =>
      !isSplit && Number(held) < Number(all) && Number(all) === params.workers,
    '*.': (fault) => isTrueFault(run, fault),
  };
  return [
    reasons,
    (isExact ? shown !== failed : shown < failed) &&
      `the tile says “${summary}”, but ${failed} orders failed`,
    !getTexts('customers').includes(`${shown} failed`) && 'the customers and the tile disagree',
    marks.some(({ alt }) => alt === 'bulkhead') !== isSplit && 'is wrong about the wall',
  ];
};

export default oracle;
