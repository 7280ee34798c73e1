import checkServed from '#/course/results/cascade-oracle.fixture';
import type { Reasons } from '#/course/results/check-reason.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { getTexts } = run;
  const hasQueue = getTexts('database').some((text) => text.startsWith('oldest'));
  const reasons: Reasons = {
    'Requests wait so long in the queue that answers come after the caller gave up.': hasQueue,
  };
  return [reasons, ...checkServed(run)];
};

export default oracle;
