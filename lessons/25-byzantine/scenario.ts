/** Three servers of a bank have to agree whether to pay, and the one that gives the order lies to one of the others. */

import payOrNot from '#/catalogue/generals/scenarios/pay-or-not';
import { adapt, ms, set, type World } from '#/course/author';

export default adapt(payOrNot, { name: 'byzantine' });

// A decides to pay, and there are three servers, unless a world says otherwise.
const lies = (toWhom: string, more: World['knobs'] = {}): World => ({ knobs: { 'a-lies': toWhom, ...more } });

/** A tells B to pay, and C not to. */
export const aLies: World = {};
export const honest = lies('nobody');
/** A tells both to pay, and C tells B the opposite. */
export const cLies = lies('nobody', { 'c-lies': 'C to B' });
const noPayment: World['workload'] = [
  { id: 'order', at: 5 * ms, node: 'A', op: { f: 'order', value: 'don’t pay' } },
];
/** A tells both not to pay, and B tells C the opposite. */
export const bLies: World = {
  ...honest,
  workload: noPayment,
  script: [{ at: 0, command: set('lieutenantLies', 'B to C') }],
};
/** A lies to C, and C turns the lie into the truth again. */
export const bothLie = lies('C', { 'c-lies': 'C to B' });

const four = { fourth: true };
export const fourHonest = lies('nobody', four);
export const fourNoPayment: World = { ...fourHonest, workload: noPayment };
export const fourALiesToC = lies('C', four);
export const fourALiesToD = lies('D', four);
export const fourCLies = lies('nobody', { ...four, 'c-lies': 'C to B' });
export const twoLiars = lies('D', { ...four, 'c-lies': 'C to B' });
export const twoLiarsAgree = lies('C', { ...four, 'c-lies': 'C to B' });

const signed = { signed: true };
export const signedALies = lies('C', signed);
export const signedCLies = lies('nobody', { ...signed, 'c-lies': 'C to B' });

/** If the answers differ, nobody pays. */
const careful = { 'in-doubt': 'don’t pay' };
export const carefulCLies = lies('nobody', { ...careful, 'c-lies': 'C to B' });
