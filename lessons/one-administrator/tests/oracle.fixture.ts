import type { Reasons } from '#/course/results/check-reason.fixture';
import { getOrderReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { findOrders } from '#/course/results/order-history.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, marks, getTexts, getEffects, hasEffect } = run;
  const pizzas = findOrders(history, 'ledger');
  const lost = pizzas.filter(({ to }) => to === null).length;
  const stickers = marks.filter((mark) => 'text' in mark && mark.text === '?').length;
  const hasDroppedAddress = getEffects<{ address: boolean }>('reads').some(({ value }) => !value.address);
  const reasons: Reasons = {
    ...getOrderReasons(run),
    'Sam read both names until the last old order had arrived.': lost === 0,
    'Sam couldn’t read the field name that those orders used.': lost > 0,
    'An app wrote “deliverTo” before Sam could read it.': lost > 0 && hasEffect('field'),
    '“deliverTo” came too early for Sam, and “address” too late.':
      lost > 1 && hasEffect('field') && hasDroppedAddress,
    'An old order was still on its way when Sam stopped reading “address”.': lost > 0 && hasDroppedAddress,
    'An app still wrote “address” after Sam had stopped reading it.': lost > 0 && hasDroppedAddress,
  };
  return [
    reasons,
    run.checkNumbers({ lost, pizzas: pizzas.length }),
    pizzas.length <= 16 && stickers !== lost && `${stickers} pizzas are marked, but ${lost} have no address`,
    ...view.nodes.map(
      ({ id, role, durable }) =>
        role === 'app' &&
        !getTexts(id).includes(String(durable.field ?? 'address')) &&
        `${id} shows the wrong field`,
    ),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) => {
  const fields = texts.filter((text) => text === 'address' || text === 'deliverTo');
  return label === (fields.length > 1 ? 'both' : fields[0]);
};
