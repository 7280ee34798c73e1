import type { SceneOracle } from '../scene-oracle.fixture';

const oracle: SceneOracle = ({ history, summary, result, getTexts }) => {
  const charged = `$${10 * history.filter((item) => item.type === 'persisted' && item.key === 'ledger').length} charged`;
  const lastCall = history.findLast((item) => item.type === 'invoked');
  const hasReceipt = history.some(
    (item) => item.type === 'completed' && item.outcome === 'ok' && item.op === lastCall?.op,
  );
  const isLate = history.some(({ type }) => type === 'late');
  return [
    !summary.startsWith(`${charged},`) && `the tile says “${summary}”, but the ledger has ${charged}`,
    !getTexts('payment').includes(charged) && `the service doesn’t show ${charged}`,
    summary.endsWith('receipt') !== hasReceipt && 'the tile is wrong about the receipt',
    getTexts('browser').includes('receipt') !== hasReceipt && 'the browser is wrong about the receipt',
    Boolean(result.why?.includes('after the timeout')) && !isLate && 'says that a reply was late',
  ];
};

export default oracle;
