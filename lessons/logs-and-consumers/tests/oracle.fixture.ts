import type { Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, marks, getTexts } = run;
  const { getEffects, isDown, isCut, hasCrashed, hasLostDisk } = run;
  const getWrites = (key: string) =>
    history.flatMap((item) => (item.type === 'persisted' && item.key === key ? item : []));
  const payments = getWrites('payments').map(({ value }) => value as { offset: number });
  const errors = [run.checkNumbers({ payments: payments.length })];
  const consumers = ['A', 'B'].filter((id) => !isDown(id));
  const hasRepeat = new Set(payments.map(({ offset }) => offset)).size < payments.length;
  const reasons: Reasons = {
    'No consumer left a batch half paid, so nothing was repeated or skipped.':
      !hasRepeat && payments.length + getWrites('dead letters').length >= getWrites('log').length,
    'A disk was wiped. The log and the payments need disks that survive.': hasLostDisk(),
    'The same payment reached the database twice.': hasRepeat,
    'Consumer (A|B) got no confirmation in time, and sent the same payment again.': hasRepeat,
    'The stored offset moved after it was read, and the database doesn’t check that.':
      hasRepeat && params.commit === 'transaction',
    '* crashed before its commit, and (A|B|later) read the same refunds.': (name) =>
      hasRepeat && hasCrashed(name),
    'The broker got no commit in time, so it handed the same refunds out again.':
      hasRepeat && getEffects('assignment').length > 1,
    'The offset was committed first, so the broker counts those refunds as done.': params.commit === 'before',
    'Both consumers are down.': consumers.length === 0,
    'The * is down.': isDown,
    'No running consumer can reach the *.': (name) => consumers.every((id) => isCut(id, name)),
    'No consumer can read the malformed refund, or move the offset past it.':
      params.hasPoison === true && !params.hasDeadLetters,
    'Each payment saved the next offset in the same transaction.':
      !hasRepeat && params.commit !== 'before' && params.commit !== 'after',
  };
  if (hasLostDisk()) return [reasons, ...errors];
  const shows = (alt: string) => marks.some((mark) => mark.alt === alt);
  const committed = getWrites('committed').at(-1)?.value ?? 0;
  return [
    reasons,
    ...errors,
    ...getWrites('log').flatMap((_, offset) => {
      const count = payments.filter((payment) => payment.offset === offset).length;
      const coin = marks.find(({ alt }) => alt === `${offset} is paid`);
      return [
        (coin !== undefined) !== count > 0 && `is wrong about the payment of ${offset}`,
        coin !== undefined && 'tone' in coin && `marks the first payment of ${offset}`,
        shows(`${offset} is paid again`) !== count > 1 && `is wrong about the repeat of ${offset}`,
      ];
    }),
    getTexts('database').includes('paid, not committed') !==
      ((params.commit === 'before' || params.commit === 'after') &&
        payments.some(({ offset }) => offset >= Number(committed))) && 'is wrong about uncommitted payments',
    !getTexts('broker').includes(`committed ${committed}`) && 'the committed offset is wrong',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) =>
  label === (texts.find((text) => text.startsWith('committed ')) ?? '');
