/** The protocols, loaded by name, each in a chunk of its own. */

import type { ProtocolModule } from './module';

export type { Gauge } from './gauge';
export type { LaneWords } from './lane-words';
export type { MergedLog } from './merged';
export type { Meter, NewMeter, Readings } from './metering';
export type { Mutant, Property, ProtocolModule } from './module';
export type { HeldMachine, Statechart, StateGraph, Way } from './statechart';
export {
  type LoadSoFar,
  type Moment,
  type Outcome,
  type Reading,
  type Teller,
  type Tone,
  tones,
} from './telling';

const loaders: Readonly<Record<string, () => Promise<ProtocolModule>>> = {
  ask: () => import('./failure-detector').then((m) => m.ask),
  bank: () => import('./register').then((m) => m.bank),
  'bank-and-feed': () => import('./register').then((m) => m.bankAndFeed),
  cascade: () => import('./cascade').then((m) => m.cascade),
  chat: () => import('./ordered-broadcast/chat').then((m) => m.chat),
  checkout: () => import('./checkout').then((m) => m.checkout),
  'clock-store': () => import('./time').then((m) => m.clockStore),
  comments: () => import('./orders/comments').then((m) => m.comments),
  'dinner-plan': () => import('./register').then((m) => m.dinnerPlan),
  generals: () => import('./generals').then((m) => m.generals),
  lease: () => import('./lease').then((m) => m.lease),
  menu: () => import('./round-trips').then((m) => m.menu),
  news: () => import('./live-updates').then((m) => m.news),
  ntp: () => import('./time').then((m) => m.ntp),
  orders: () => import('./orders').then((m) => m.orders),
  paxos: () => import('./paxos').then((m) => m.paxos),
  payments: () => import('./orders/payments').then((m) => m.payments),
  posts: () => import('./ordered-broadcast').then((m) => m.posts),
  price: () => import('./register').then((m) => m.price),
  raft: () => import('./raft').then((m) => m.raft),
  register: () => import('./register').then((m) => m.register),
  relay: () => import('./logical-clocks').then((m) => m.relay),
  rpc: () => import('./rpc').then((m) => m.rpc),
  saga: () => import('./saga').then((m) => m.saga),
  service: () => import('./service').then((m) => m.service),
  'shared-list': () => import('./or-set').then((m) => m.sharedList),
  'shopping-list': () => import('./register').then((m) => m.shoppingList),
  'two-phase-commit': () => import('./two-phase-commit').then((m) => m.twoPhaseCommit),
};

export const protocolNames: readonly string[] = Object.keys(loaders);

/** Where the mistakes that can be built into a protocol are large, and a page that only runs it can do without them. */
const withoutMistakes: typeof loaders = {
  raft: () => import('./raft/itself').then((m) => m.itself),
};

/** `only`: to run it, and not to search for its mistakes. Throws a sentence when there is no such protocol. */
export function loadProtocol(name: string, only?: 'to run'): Promise<ProtocolModule> {
  const from = only && Object.hasOwn(withoutMistakes, name) ? withoutMistakes : loaders;
  const load = Object.hasOwn(from, name) ? from[name] : undefined;
  if (!load) return Promise.reject(new Error(`There is no protocol called ${name}.`));
  return load();
}
