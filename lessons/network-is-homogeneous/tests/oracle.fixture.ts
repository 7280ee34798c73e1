import type { Reasons } from '#/course/results/check-reason.fixture';
import { getOrderReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { findOrders, getOrderKey } from '#/course/results/order-history.fixture';
import { isAbout } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts, getEffects } = run;
  const baked = findOrders(history, 'ledger').map(getOrderKey);
  const alarms = findOrders(history, 'status changed').filter(
    (change) => change.status === 'timed-out' && baked.includes(getOrderKey(change)),
  );
  const countAlarms = (app: string | undefined) => alarms.filter(({ from }) => from === app).length;
  const getShownAlarms = (app: string) =>
    Number.parseInt(getTexts(app).find((text) => text.includes('false alarm')) ?? '0', 10);
  // An app that loses its disk uses its order numbers again.
  const hasUniqueKeys = !history.some((item) => item.type === 'crashed' && item.disk === 'lost');
  const hasStatus = (app: string, status: string) =>
    findOrders(history, 'status changed').some((change) => change.from === app && change.status === status);
  const isWait = (app: string, wait: string) =>
    getEffects('order placed', app).some((order) =>
      getEffects('status changed', app).some(({ at }) => isAbout(wait, at - order.at)),
    );
  const reasons: Reasons = {
    'The *’s app restarted, and forgot what it had measured.': (app) =>
      params.timeoutMode === 'adaptive' && run.hasCrashed(app),
    ...getOrderReasons(run),
    'Sam baked a pizza for the *, but its confirmation never arrived.': (app) => countAlarms(app) > 0,
    'An answer to the * took *, but its app gave up after *.': (app, answer, wait) =>
      countAlarms(app) > 0 && isWait(app, answer) && isWait(app, wait),
    'No answer reached the * in time, so its app had little to measure.': (app) =>
      params.timeoutMode === 'adaptive' && !hasStatus(app, 'confirmed'),
    'Each app measures its own link. The *’s last answer took *.': (app, wait) =>
      params.timeoutMode === 'adaptive' && isWait(app, wait),
    'All apps share one timeout. The *’s last answer took *.': (app, wait) =>
      params.timeoutMode === 'fixed' && isWait(app, wait),
  };
  return [
    reasons,
    hasUniqueKeys && run.checkNumbers({ alarms: alarms.length }),
    ...['office', 'train', 'ferry'].map(
      (app) => hasUniqueKeys && getShownAlarms(app) !== countAlarms(app) && `the ${app} miscounts`,
    ),
    !getTexts('kitchen').some((text) => text.startsWith(`${baked.length} pizza`)) && 'Sam miscounts',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label }) => !label;
