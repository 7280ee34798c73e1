import { findFalseBlame, findOrders } from '../order-history.fixture';
import type { SceneOracle } from '../scene-oracle.fixture';

const oracle: SceneOracle = ({ history, view, summary, result: { why }, marks, getTexts }) => {
  const pizzas = findOrders(history, 'ledger');
  const lost = pizzas.filter(({ to }) => to === null).length;
  const stickers = marks.filter((mark) => 'text' in mark && mark.text === '?').length;
  return [
    summary !== (pizzas.length > 0 ? `${lost} of ${pizzas.length} without address` : 'no pizza baked') &&
      `the tile “${summary}” miscounts`,
    pizzas.length <= 16 && stickers !== lost && `${stickers} pizzas are marked, but ${lost} have no address`,
    ...view.nodes.map(
      ({ id, role, durable }) =>
        role === 'app' &&
        !getTexts(id).includes(String(durable.field ?? 'address')) &&
        `${id} shows the wrong field`,
    ),
    /“address”|“deliverTo”/.test(why ?? '') && lost === 0 && 'explains an address that is not missing',
    /read both names/.test(why ?? '') && lost > 0 && 'denies a missing address',
    findFalseBlame(history, why),
  ];
};

export default oracle;
