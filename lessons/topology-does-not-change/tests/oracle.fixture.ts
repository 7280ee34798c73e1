import type { Reasons } from '#/course/results/check-reason.fixture';
import { getOrderReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { findOrders, getOrderKey } from '#/course/results/order-history.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, getTexts, getEffects, hasCrashed, hasLostDisk } = run;
  const misdirected = new Set(findOrders(history, 'order misdirected').map(getOrderKey)).size;
  const baked = findOrders(history, 'ledger').filter(({ node }) => node === 'new').length;
  const listed = view.nodes.find(({ id }) => id === 'book')?.durable.address === 'new' ? 'Oak St' : 'Elm St';
  const isClosed = getTexts('old').includes('Hairdresser');
  const reasons: Reasons = {
    'Phones kept using the old address.': misdirected > 0,
    'Phones kept the old address after the move, and the kitchen there was down.':
      hasCrashed('old') && getEffects('address').length > 0,
    ...getOrderReasons(run),
    '* was down for a while, and placed no orders then.': hasCrashed,
    'The address book lost its disk, and lists the old address.': hasLostDisk('book') && listed === 'Elm St',
    'The address book was down, and a phone without a copy can’t order.': hasCrashed('book'),
    'The address book learned of the move late.':
      Number(getEffects('address')[0]?.at) > Number(getEffects('moved at')[0]?.at),
    'The old kitchen closed while orders for its address were still coming.': misdirected > 0,
    'Nothing tells a phone that its copy of the address is out of date.': misdirected > 0,
    'The old kitchen stayed open until no more orders came.': misdirected === 0,
  };
  const [, total, ...parts] =
    /^(\d+) orders: (\d+) baked, (\d+) not baked(?:, (\d+))?/.exec(run.result.text) ?? [];
  return [
    reasons,
    run.checkNumbers({ misdirected }),
    total !== undefined &&
      (parts.reduce((sum, part) => sum + Number(part ?? 0), 0) !== run.result.requests.total ||
        Number(parts[0]) !== getEffects('ledger').length) &&
      'the orders don’t add up',
    run.marks.filter((mark) => mark.type === 'person' && mark.name === 'Sam').length > 1 && 'shows two Sams',
    isClosed &&
      !getTexts('old').some((text) => text.startsWith(`${misdirected} order`)) &&
      'the hairdresser miscounts',
    isClosed && findOrders(history, 'moved at').length === 0 && 'shows a hairdresser before the move',
    !getTexts('new').some((text) => text.startsWith(`${baked} pizza`)) && 'Oak St miscounts',
    !getTexts('book').some((text) => text.startsWith(`${getEffects('address looked up').length} lookup`)) &&
      'the book miscounts its lookups',
    !getTexts('book').includes(listed) && `the book doesn’t list ${listed}`,
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts, isRunning }) => {
  if (node === 'new') return !label;
  // A crash ends “still open”, and no event tells when the hairdresser then moves in.
  if (!label) return !isRunning || (node === 'old' && texts.includes('Hairdresser'));
  if (label === 'kitchen') return texts.includes('Sam') || texts.includes('Leo');
  return texts.some((text) => text.toLowerCase() === label.toLowerCase());
};
