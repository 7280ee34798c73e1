import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, marks, hasCrashed, hasLostDisk } = run;
  const getWrites = (key: string) => history.filter((item) => item.type === 'persisted' && item.key === key);
  const [charges, keys] = [getWrites('ledger'), getWrites('keys')];
  const charged = `$${10 * charges.length} charged`;
  const hasReceipt = history.some(
    (item) => (item.type === 'completed' || item.type === 'late') && item.outcome === 'ok',
  );
  const texts = marks.flatMap((mark) => (mark.type === 'text' ? mark.text : []));
  const afterCharge = history.slice(history.indexOf(charges[0] as never) + 1);
  const next = afterCharge.find(
    ({ type, node }) => node === 'till' && (type === 'crashed' || type === 'persisted'),
  );
  const isRetried = (tries: string) => Number(tries) > 1 && Number(tries) <= Number(params.retries) + 1;
  const reasons: Reasons = {
    'Payments saves no keys, so a repeated request looks like a new purchase.':
      keys.length === 0 && charges.length > 1,
    'Her second press made a new key, which looks like a new purchase.':
      charges.length > 1 && run.getEffects('order placed', 'phone').length > 1,
    'Payments lost its disk, and with it the key.': hasLostDisk('till'),
    'The second request arrived before the first had saved its key.': charges.length > 1,
    'Payments crashed after the charge, before it saved the key.': next?.type === 'crashed',
    'Her phone crashed, and forgot the purchase.': hasCrashed('phone'),
    'Nora’s phone crashed before she could pay.': hasCrashed('phone') && !run.hasEffect('order placed'),
    'Her phone gave up, but the receipt was only late, not lost.': history.some(
      ({ type }) => type === 'late',
    ),
    'Her phone gave up, but her second press kept the key.':
      history.some((item) => item.type === 'invoked' && item.f === 'resend') &&
      run.getEffects('order placed', 'phone').length === 1,
    'No try got as far as a charge: *.': (fault) => charges.length === 0 && isTrueFault(run, fault),
    'No try got as far as a charge.': charges.length === 0,
    'The card was charged, but no receipt reached her phone.': charges.length > 0 && !hasReceipt,
    'Payments saved the key but no charge, and took the key as proof.':
      keys.length > 0 && charges.length === 0,
    'Her phone sent * tries, but the key was saved in one write with the charge.': (tries) =>
      isRetried(tries) && params.deduplication === 'with the work',
    'Her phone sent * tries, and only one was charged.': (tries) => isRetried(tries) && charges.length === 1,
  };
  return [
    reasons,
    run.checkNumbers({ paid: 10 * charges.length }),
    Boolean(run.result.numbers.receipts) !== hasReceipt && 'the result is wrong about the receipt',
    !texts.includes(charged) && `the service doesn’t show ${charged}`,
    texts.includes('receipt') && !hasReceipt && 'the phone shows a receipt that it never got',
    texts.includes('key 1 saved') && keys.length + charges.length === 0 && 'shows a key that was never saved',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, allTexts }) => {
  const saved = allTexts.find((text) => text.endsWith(' saved') && text !== 'no key saved');
  if (node !== 'till' || !saved) return !label;
  return saved.startsWith('key ') ? `${label} saved` === `saved ${saved}` : label.startsWith('saved key ');
};
