import type { Reasons } from '#/course/results/check-reason.fixture';
import { getRegisterReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { getStoredValues } from '#/course/results/register-history.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const PHONES: Readonly<Record<string, string>> = {
  'Ann’s phone': 'A',
  'Bob’s phone': 'B',
  'Cem’s phone': 'C',
};

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts, getId } = run;
  const getWrites = (phone = '') => getStoredValues(history, phone, 'no plan');
  const copies = Object.values(PHONES).map((phone) => ({ phone, plans: getWrites(phone).at(-1) ?? [] }));
  const isAgreed = new Set(copies.map(({ plans }) => plans.join())).size === 1;
  const reasons: Reasons = {
    ...getRegisterReasons(run),
    '* hadn’t seen *, but “* *” can’t show that.': (author, unseen, winner) => {
      const plans = getWrites(getId(`${author}’s phone`)).flat();
      return !plans.slice(0, plans.indexOf(winner)).includes(unseen);
    },
    'One number always picks a winner, so it can’t show a conflict.': params.merge !== 'siblings',
    'The old plan had already arrived, so the new plan got a higher number.':
      params.merge !== 'siblings' && isAgreed && !getTexts('A').includes('v1'),
    'These phones never drop a plan.': params.merge === 'keep all',
    'The numbers are equal, so the phones keep these plans.':
      params.merge === 'keep ties' && isAgreed && Number(copies[0]?.plans.length) > 1,
    'These phones send each update only once.': params.resendUs === 0,
    'An update hasn’t arrived yet, so its phone keeps sending it.': params.resendUs !== 0 && !isAgreed,
    'Each version has a count that the others lack, so the phones keep them all.':
      isAgreed && Number(copies[0]?.plans.length) > 1,
    'The new version has every count of the old ones, so it dominates them.':
      params.merge === 'siblings' && isAgreed && copies[0]?.plans.length === 1,
  };
  return [
    reasons,
    ...copies.map(({ phone, plans }) => {
      const texts = getTexts(phone);
      const lost = texts[texts.indexOf('lost') - 1] ?? '';
      if (copies.some((copy) => copy.plans.includes(lost))) return `${lost} isn’t lost`;
      const isFull = plans.length > 2 && (lost !== '' || texts.includes('missed'));
      return (
        !isFull &&
        plans.some((plan) => plan !== 'no plan' && !texts.includes(plan)) &&
        `${phone} hides a plan`
      );
    }),
    run.result.text.startsWith('All phones') && !isAgreed && 'the phones disagree',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) => {
  const plans = texts.filter(
    (text, i) => /^(pizza|sushi)$/.test(text) && /^[ABCv]\d/.test(texts[i + 1] ?? ''),
  );
  return label === (plans.length > 0 ? `has ${plans.join(', ')}` : '');
};
