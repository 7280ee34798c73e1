/** Three bank servers must agree whether to pay. The one that gives the order lies to one of the others. */

import { bothWays, constantLatency, ms, set, type Variant } from '#/course/author';

export { default } from '#/protocols/generals/scenarios/byzantine';

// Makes A lie to `target`. By default there are three servers, and A decides to pay.
const withLieTo = (target: string, knobs: Variant['knobs'] = {}): Variant => ({
  knobs: { 'a-lies': target, ...knobs },
});

const orderNotToPay = [{ id: 'order', at: 5 * ms, node: 'A', op: { f: 'order', value: 'don’t pay' } }];

/** A tells B to pay and tells C not to. */
export const aLies: Variant = {};
export const honest = withLieTo('nobody');
/** A tells both to pay, and C relays the opposite to B. */
export const cLies = withLieTo('nobody', { 'c-lies': 'C to B' });
/** A tells both not to pay, and C relays the opposite to B. */
export const cInventsPayment: Variant = { ...cLies, workload: orderNotToPay };

const fourServers = { 'fourth-server': true };
export const fourALiesToC = withLieTo('C', fourServers);
export const fourALiesToD = withLieTo('D', fourServers);
export const fourCLies = withLieTo('nobody', { ...fourServers, 'c-lies': 'C to B' });
export const twoLiars = withLieTo('D', { ...fourServers, 'c-lies': 'C to B' });
export const bothLieToD = withLieTo('D', { ...fourServers, 'c-lies': 'C to D' });
/** A tells only D to pay, and B tells C that it was told to pay too. */
export const twoLiarsSayPay: Variant = {
  ...fourALiesToD,
  workload: orderNotToPay,
  script: [{ at: 0, command: set('lieutenantLies', 'B to C') }],
};

const signedMessages = { signed: true };
export const signedALies = withLieTo('C', signedMessages);
export const signedCLies = withLieTo('nobody', { ...signedMessages, 'c-lies': 'C to B' });

/** Orders must arrive by 30 ms, and reports by 60 ms. */
export const withDelayBetweenBAndD = (delayMs: number): Variant => ({
  ...fourALiesToC,
  params: { roundUs: 30 * ms },
  rules: bothWays('B', 'D').map((link) => ({ ...link, rules: constantLatency(delayMs * ms) })),
});
