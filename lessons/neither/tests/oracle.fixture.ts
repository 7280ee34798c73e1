import type { Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, getTexts, getEffects, hasEffect, hasCommand } = run;
  const charged = `$${10 * history.filter((item) => item.type === 'persisted' && item.key === 'ledger').length} charged`;
  const lastCall = history.findLast((item) => item.type === 'invoked');
  const hasReceipt = history.some(
    (item) => item.type === 'completed' && item.outcome === 'ok' && item.op === lastCall?.op,
  );
  const isLate = history.some(({ type }) => type === 'late');
  const isRepeated = getEffects('ledger').length > 1;
  const reasons: Reasons = {
    'The browser crashed, and nothing was charged.': run.hasCrashed('browser') && !hasEffect('ledger'),
    'The service treated (each copy of the request|the duplicate) as a new payment.':
      isRepeated && (hasCommand('duplicate') || view.links.some(({ rules }) => rules.duplicate > 0)),
    'The service treated each retry as a new payment.': isRepeated && params.retries !== 0,
    'The reply came after the timeout.': isLate,
    'The same silence could mean no charge.': !hasReceipt && hasEffect('ledger'),
    'The same silence could mean a charge.': !hasReceipt && !hasEffect('ledger'),
  };
  return [
    reasons,
    run.checkNumbers({ charges: getEffects('ledger').length }),
    !getTexts('payment').includes(charged) && `the service doesn’t show ${charged}`,
    run.result.text.includes('has the receipt') && !hasReceipt && 'the browser has no receipt',
    getTexts('browser').includes('receipt') !== hasReceipt && 'the browser is wrong about the receipt',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts }) => {
  if (node === 'browser') return !label || texts.includes('waiting');
  return label === (texts.includes('$0 charged') ? 'not paid' : 'paid');
};
