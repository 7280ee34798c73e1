import type { Reasons } from '#/course/results/check-reason.fixture';
import { getRegisterReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { getCalls, getStoredValues } from '#/course/results/register-history.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts } = run;
  const writes = ['K', 'S'].map((phone) => getStoredValues(history, phone, 'flour'));
  const [kim = [], sam = []] = writes.map((lists) => [...new Set(lists.at(-1))].sort());
  const saved = getCalls(history).flatMap(({ f, value, result: answer }) =>
    f === 'add' && answer ? value : [],
  );
  const lost = [...new Set(saved)].filter((item) => !kim.includes(item) && !sam.includes(item));
  const lostMarks = [...getTexts('K'), ...getTexts('S')].filter((text) => text === 'lost');
  const reasons: Reasons = {
    ...getRegisterReasons(run),
    '(Kim|Sam)’s list won by its timestamp, and it had no *.': (item) =>
      lost.includes(item) && writes.flat(2).includes(item),
    'The change got an older timestamp than the list that it changed.': lost.some(
      (item) => !writes.flat(2).includes(item),
    ),
    'A union keeps every item of both lists.': params.merge === 'siblings' && lost.length === 0,
    'The last writer had already seen the other items.': params.merge !== 'siblings' && lost.length === 0,
  };
  return [
    reasons,
    !kim.every((item) => getTexts('K').includes(item)) && 'Kim’s phone hides an item',
    !sam.every((item) => getTexts('S').includes(item)) && 'Sam’s phone hides an item',
    lostMarks.length !== lost.length && `${lostMarks.length} items are drawn as lost`,
    run.checkNumbers({ lostCount: lost.length }),
    run.result.text.startsWith('Both lists') && kim.join() !== sam.join() && 'the lists differ',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) => {
  const index = texts.indexOf('cheese');
  const isMissing = index < 0 || ['lost', 'not saved'].includes(texts[index + 1] ?? '');
  return label === (isMissing ? 'no cheese' : 'has cheese');
};
