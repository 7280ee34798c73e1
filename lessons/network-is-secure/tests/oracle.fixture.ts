import type { Reasons } from '#/course/results/check-reason.fixture';
import { getOrderReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { findOrders } from '#/course/results/order-history.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts, getEffects } = run;
  const pizzas = findOrders(history, 'ledger').reduce((sum, { amount }) => sum + amount, 0);
  const isStolen = findOrders(history, 'card read').length > 0;
  const isDiscarded = findOrders(history, 'order discarded').length > 0;
  const countGlyphs = (node: string, glyph: string) =>
    run.marks.filter((mark) => mark.type === 'glyph' && mark.node === node && mark.glyph === glyph).length;
  const reasons: Reasons = {
    'Nora’s phone crashed before it had a confirmation.': run.hasCrashed('phone'),
    ...getOrderReasons(run),
    'Nora’s phone didn’t check the certificate, so it trusted your key.':
      isStolen && !params.checksCertificate,
    'Without a MAC, Sam can’t tell that a bit was flipped.': !params.usesMac && params.attack === 'flip',
    'Without a MAC, Sam took the changed copy for a new order.':
      !params.usesMac && params.attack === 'copy with another number' && pizzas > 0,
    'After your change, the order had no valid amount.': !params.usesMac && isDiscarded,
    'The order wasn’t encrypted.': !params.encrypts,
    'Your key isn’t the one in Sam’s certificate.':
      params.checksCertificate === true && params.attack === 'impersonate',
    'Without the key, you can’t compute the MAC that fits your change.':
      params.usesMac === true && isDiscarded,
    'Sam bakes each message ID only once, so an exact copy does no harm.':
      params.attack === 'copy' && getEffects('ledger').length <= getEffects('order placed').length,
  };
  return [
    reasons,
    run.checkNumbers({ pizzas }),
    run.checkViolation('the card number stays secret', isStolen),
    getTexts('router').some((text) => text.endsWith('stolen')) !== isStolen &&
      'the router is wrong about the card',
    countGlyphs('router', 'lock') > 0 && (!params.encrypts || isStolen) && 'a readable order has a lock',
    countGlyphs('router', 'card') > 0 !== isStolen && 'the card is with the wrong party',
    countGlyphs('kitchen', 'pizza') !== Math.min(9, pizzas) && 'Sam shows the wrong number of pizzas',
    getTexts('kitchen').includes('Wrong MAC') && !(isDiscarded && params.usesMac) && 'no MAC was wrong',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) =>
  Boolean(label) === texts.some((text) => text.startsWith('secret '));
