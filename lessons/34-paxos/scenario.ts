/** Two servers want the same seat for two people. One crashes before it hears that it got the seat. */

import paxos from '#/catalogue/paxos/scenarios/paxos';
import { adapt, crash, cut, drop, message, ms, type ScriptItem, type World, ways } from '#/course/author';

export default adapt(paxos, { name: 'one-seat' });

/** No message gets from one of these to the other. */
const apart = (server: string, storage: string): ScriptItem => ({
  at: 0,
  command: cut(ways(server, storage)),
});
/** The message in which Ann's server asks to store “Ann” is dragged off its link. */
const neverStored = (...storage: string[]): ScriptItem[] =>
  storage.map((to) => ({ at: 170 * ms, command: drop(message('ann', to, 'accept')) }));
const dies = (node: string): ScriptItem => ({ at: 300 * ms, command: crash(node) });

export const crashed: World = {};
export const bobEarly: World = { knobs: { 'bob-starts': 100 } };
export const twoDown: World = { script: [dies('S1'), dies('S2')] };
export const withoutAsking: World = { knobs: { asks: 'writes-without-asking' } };

/** Each server reaches only two of the three, and S2 is the one that both reach. */
export const oneInCommon: World = { script: [apart('ann', 'S3'), apart('bob', 'S1')] };

/** Nobody crashes. Bob's server begins while Ann's is still asking. */
const race = (ms: number, wait = 0): World => ({ knobs: { crashes: false, 'bob-starts': ms, wait } });
export const calm: World = { knobs: { crashes: false } };
export const overtaken = race(50);
export const endless = race(120);
export const inTime = race(200);
export const randomWaits = race(120, 200);

/** Bob's server hears from S1 and S2 only. What S3 has, it can't know. */
const blind = (...missing: string[]): World => ({ script: [apart('bob', 'S3'), ...neverStored(...missing)] });
export const twoStored = blind('S1');
export const oneStored = blind('S1', 'S3');
export const noneStored = blind('S1', 'S2', 'S3');
export const annWasTold: World = { ...blind('S1'), knobs: { crashes: false } };

/** One storage server has “Ann”. Whether Bob's server hears from it decides. */
export const onlyLast: World = { script: neverStored('S1', 'S2') };
export const onlyFirst: World = { script: neverStored('S2', 'S3') };
export const twoHaveIt: World = { script: neverStored('S1') };
