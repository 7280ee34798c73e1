import type { Reasons } from '#/course/results/check-reason.fixture';
import { createCauseCheck, getAbsenceReasons } from '#/course/results/common-reasons.fixture';
import { listResponses } from '#/course/results/recorded-calls.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, marks, getTexts, hasCrashed, hasCommand } = run;
  const failed = listResponses(history).filter(
    ({ node, outcome }) => node === 'customers' && outcome !== 'ok',
  ).length;
  // Customers who are paused or slowed don't notice their timeouts, and their orders count as failed when overdue.
  const isExact = view.nodes[0]?.status !== 'paused' && view.nodes[0]?.slowdown === 1;
  const shown = Number.parseInt(getTexts('customers').find((text) => text.endsWith(' failed')) ?? '', 10);
  const served = listResponses(history).filter(({ node }) => node === 'customers').length - failed;
  const isSplit = params.layout === 'split';
  const hasLostReview = view.ledger.dropped > 0 || hasCrashed('reviews') || hasCommand('hold');
  const wereReviewsSlow =
    params.heavyFactor !== 1 ||
    (['crash', 'pause', 'cut', 'rule'] as const).some((verb) => hasCommand(verb, 'reviews'));
  const isCause = createCauseCheck(run, {
    'reviews tied up the workers': !isSplit && wereReviewsSlow,
    'reviews tied up their own workers': isSplit && wereReviewsSlow,
    'lost reviews never time out': hasLostReview,
    'too many requests came at once': run.result.requests.failed > 0,
  });
  const reasons: Reasons = {
    ...getAbsenceReasons(run),
    '*. Also, *.': isCause,
    'Orders have too few workers, and can’t use the others.': isSplit && shown > 0,
    'Orders go on, because lost reviews block only their own workers.': isSplit && failed === 0,
    'Reviews could take only their own * worker(|s).': (count) =>
      isSplit && Number(count) === params.heavyWorkers,
    'Without a timeout, * (worker waits|workers wait) forever for a lost review.': (count) =>
      Number(count) <= Number(params.workers) && hasLostReview,
    'Reviews hold all * workers, and orders wait in the same queue.': (all) =>
      !isSplit && Number(all) === params.workers,
    'Slow reviews tied up the workers, and orders waited in the same queue.':
      !isSplit && wereReviewsSlow && shown > 0,
    'Reviews took so long that visitors were rejected or gave up.': wereReviewsSlow && run.isIncomplete,
    '*.': isCause,
  };
  return [
    reasons,
    (isExact ? shown !== failed : shown < failed) &&
      `the customers show ${shown}, but ${failed} orders failed`,
    isExact && run.checkNumbers({ 'failed orders': failed, orders: served + failed }),
    marks.some(({ alt }) => alt === 'bulkhead') !== isSplit && 'is wrong about the wall',
  ];
};

export default oracle;
