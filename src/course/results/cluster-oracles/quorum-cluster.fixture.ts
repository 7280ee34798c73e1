import type { Reasons } from '../check-reason.fixture';
import { getRegisterReasons } from '../common-reasons.fixture';
import { getStaleReads, getStoredValues } from '../register-history.fixture';
import type { SceneOracle } from '../scene-oracle.fixture';

const INITIAL_VALUE = '0';
const MAX_SHOWN_LENGTH = 7;

const oracle: SceneOracle = (run) => {
  const { history, view, getTexts, isIncomplete } = run;
  const hasStaleRead = getStaleReads(history, INITIAL_VALUE).length > 0;
  const reasons: Reasons = {
    ...getRegisterReasons(run),
    'No write had ended when the read began, so the old value is allowed.': !hasStaleRead,
  };
  const replicaErrors = view.nodes
    .filter(({ role }) => role === 'replica')
    .map(({ id }) => {
      const [stored = ''] = getStoredValues(history, id, INITIAL_VALUE).at(-1) ?? [];
      const text = stored.length > MAX_SHOWN_LENGTH ? `${stored.slice(0, MAX_SHOWN_LENGTH - 1)}…` : stored;
      return !getTexts(id).includes(text) && `${id} doesn’t show ${stored}`;
    });
  return [
    reasons,
    ...replicaErrors,
    run.result.status === 'ok' &&
      !run.result.isNeutral &&
      (hasStaleRead || isIncomplete) &&
      'the result hides a failure',
  ];
};

export default oracle;
