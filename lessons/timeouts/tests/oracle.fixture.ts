import checkServed from '#/course/results/cascade-oracle.fixture';
import type { Reasons } from '#/course/results/check-reason.fixture';
import { createCauseCheck } from '#/course/results/common-reasons.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { getTexts } = run;
  const hasQueue = getTexts('database').some((text) => text.includes(', oldest'));
  const isBehind = run.params.slowdown !== 1 && run.isIncomplete;
  const isCause = createCauseCheck(run, {
    'the slow database couldn’t keep up': isBehind,
  });
  const reasons: Reasons = {
    '*. Also, *.': isCause,
    'The slow database couldn’t keep up.': isBehind,
    'Requests wait so long in the queue that answers come after the caller gave up.': hasQueue,
  };
  return [reasons, ...checkServed(run)];
};

export default oracle;
