/** What the puzzles and the timeline ask about a run. */

import { anyOf, keyMoment, not, now, run } from '#/course/author';
import { ROUTER_PUBLIC_KEY } from '#/protocols/orders/scenarios/network-is-secure';

export const routerKey = {
  type: 'sent',
  from: 'router',
  contains: ROUTER_PUBLIC_KEY,
} as const;
export const orderArrives = { type: 'delivered', kind: 'order', to: 'kitchen' } as const;
export const forwardedOrder = { type: 'sent', kind: 'order', from: 'router' } as const;

export const isForged = run.counts('pizzas', { atLeast: 2 });
export const isRejected = run.counts('rejected', 1);
export const bakesOne = run.counts('pizzas', 1);
export const bakesNothing = run.counts('pizzas', 0);
export const hasArrived = run.has(orderArrives);
export const hasForgottenKey = [
  hasArrived,
  bakesNothing,
  not(isRejected),
  run.has({ type: 'restarted', node: 'kitchen' }),
];
/** A router may begin to pose as Sam after it has passed the order on. */
export const flipsBit = [
  not(now.params({ flippedBit: 0 })),
  anyOf(now.params({ attack: 'flip' }), run.inOrder(forwardedOrder, { type: 'command', verb: 'set' })),
];

const lacksNorasKey = now.node('router', { state: { appKeys: { 'phone 1': null } } });

export const flipsWithoutKey = keyMoment(
  { after: orderArrives },
  'The router has no secret key, but the bit that it flipped reaches Sam.',
  lacksNorasKey,
  ...flipsBit,
);
export const findsWrongMac = keyMoment(
  { after: orderArrives },
  'The MAC is wrong, and the router can’t fix it without secret A.',
  isRejected,
  now.params({ usesMac: true }),
);
export const encryptsForRouter = keyMoment(
  { before: { ...orderArrives, to: 'router' } },
  'Nora encrypts with secret B, which the router has too.',
  not(lacksNorasKey),
);
export const offersFalseKey = keyMoment(
  { before: { type: 'delivered', kind: 'certificate', to: 'phone' } },
  'Nora expects Sam’s public key, but this one is the router’s.',
  run.has({ ...routerKey, kind: 'certificate' }),
);

export const forged = {
  when: [isForged],
  text: 'Sam baked {pizzas} pizzas',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'annoyed' },
} as const;
