/**
 * A register kept by several replicas, under a policy that says who may answer: one leader, a majority, or
 * whoever is asked. Three kinds: `register` is read and written, `bank` has compare-and-set as well, and
 * `bankAndFeed` keeps an account and a feed, each under a policy of its own.
 */

import type { Protocol } from '#/sim';
import { clientEnds } from '../by-role';
import type { ProtocolModule } from '../module';
import type { Teller } from '../telling';
import { clientOf } from './client';
import {
  answered,
  everyOperationAnswered,
  isUp,
  nobodyOverdraws,
  noOperationAnswered,
  noOperationRefused,
  replicasAgree,
  valuesWith,
} from './judge';
import { comparesAt, type Kind } from './kind';
import { callsOfAccount, callsOfEditors, changeOf } from './lanes';
import { replicaOf } from './replica';
import { paidFrom, seen } from './tell';
import { listed, planned } from './tell-edits';
import { waits } from './tell-waits';
import { token, tokenOf } from './token';
import { textOf } from './words';

/** The operations of a kind, under each of its keys. */
const knows = (kind: Kind) => (f: string, key: string) => {
  if (kind.keys && !kind.keys.includes(key)) return false;
  if (kind.edit) return f === 'read' || f === kind.edit;
  return f === 'read' || f === 'write' || (f === 'cas' && comparesAt(kind, key));
};

/** `idle`: what people see of a client that hasn't asked for anything; its replica where left out. */
const protocolOf = (name: string, kind: Kind, idle?: string): Protocol => ({
  name,
  roles: {
    client: clientOf(knows(kind), idle ?? (kind.edit && '')),
    replica: replicaOf(kind),
  },
  // A crash may cut a handler short, and the disk is kept; a lost disk is beyond every policy here.
  assumes: [
    ...(['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'rule'] as const),
    ...(['crash', 'restart', 'pause', 'resume', 'slow'] as const),
  ],
  params: {
    ...(kind.keys
      ? Object.fromEntries(kind.keys.map((key) => [`${key}Policy`, 'leader']))
      : { policy: 'leader' }),
    followerReads: false,
    writeBack: true,
    merge: 'last writer wins',
    versions: 'counter',
    timeoutUs: 600_000,
    giveUpUs: 250_000,
    resendUs: 200_000,
  },
});

/** Of all three kinds. */
const leavesOut: ProtocolModule['leavesOut'] = [
  'There is no failover and no election: when the first replica is down or cut off, what only it may decide waits.',
  'The replicas are always the same ones, and a client asks its own replica and no other.',
  'No disk is lost: a lost one breaks every policy here.',
  'Nothing is deleted, and nothing is merged by what it means, as a counter or a set could be.',
];

const policies = ['leader', 'majority', 'available'];
const choices: ProtocolModule['choices'] = {
  policy: policies,
  merge: ['last writer wins', 'siblings'],
  versions: ['counter', 'wall clock', 'one per replica'],
};

const plain: Kind = { initial: 0, compares: false };
const comparing = { initial: 100, compares: true, called: 'balance' } satisfies Kind;
/** A history has one initial value for all keys, so the feed, too, begins with 100. */
const shared = { initial: 100, compares: ['account'], keys: ['account', 'feed'] } satisfies Kind;

export const register: ProtocolModule = {
  protocol: protocolOf('register', plain),
  token,
  observers: { answered, ends: clientEnds, values: valuesWith(plain.initial) },
  laneWords: { change: changeOf(plain) },
  tellers: { seen },
  properties: {
    'every operation answered': everyOperationAnswered,
    'replicas agree': replicasAgree(plain.initial),
  },
  leavesOut,
  choices,
  history: { object: 'register', initial: plain.initial },
};

export const bank: ProtocolModule = {
  protocol: protocolOf('bank', comparing),
  token,
  observers: { answered, ends: clientEnds, values: valuesWith(comparing.initial) },
  laneWords: { change: changeOf(comparing), call: callsOfAccount },
  tellers: { paid: paidFrom(comparing.initial) },
  properties: {
    'every operation answered': everyOperationAnswered,
    'no call ends in an error': noOperationRefused,
    'replicas agree': replicasAgree(comparing.initial),
    'nobody overdraws': nobodyOverdraws(comparing.initial),
  },
  leavesOut,
  choices,
  history: { object: 'cas-register', initial: comparing.initial },
};

/** What copies hold that people edit: no register, since what is written depends on what is there. */
const editedBy = (protocol: Protocol, kind: Kind, tellers: Record<string, Teller>): ProtocolModule => ({
  protocol: { ...protocol, params: { ...protocol.params, policy: 'available' } },
  token: tokenOf(kind),
  observers: { answered, ends: clientEnds, values: valuesWith(kind.initial, textOf(kind)) },
  laneWords: { change: changeOf(kind), call: callsOfEditors },
  tellers,
  properties: {
    'every operation answered': everyOperationAnswered,
    'replicas agree': replicasAgree(kind.initial),
  },
  leavesOut,
  // A majority has no edits: two of them could build on the same version.
  choices: { ...choices, policy: ['leader', 'available'] },
});

const sign: Kind = { initial: '$10', compares: false };
const priced = protocolOf('price', sign, '');

/** A register whose reads and writes wait for as many copies as somebody says. */
export const price: ProtocolModule = {
  ...register,
  protocol: { ...priced, params: { ...priced.params, policy: 'quorum', writeCopies: 1, readCopies: 1 } },
  observers: { answered, ends: clientEnds, values: valuesWith(sign.initial) },
  laneWords: { change: changeOf(sign) },
  tellers: { waits },
  properties: {
    'every operation answered': everyOperationAnswered,
    'replicas agree': replicasAgree(sign.initial),
  },
  choices: { ...choices, policy: ['quorum'] },
  least: { writeCopies: 1, readCopies: 1 },
  history: { object: 'register', initial: sign.initial },
};

const list = { initial: 'flour', compares: false, edit: 'add' } satisfies Kind;
const plan = { initial: 'no plan', compares: false, edit: 'choose', versioned: true } satisfies Kind;

export const shoppingList = editedBy(protocolOf('shopping-list', list), list, {
  listed: listed(list.initial),
});
export const dinnerPlan = editedBy(protocolOf('dinner-plan', plan), plan, { planned: planned(plan.initial) });

export const bankAndFeed: ProtocolModule = {
  protocol: protocolOf('bank-and-feed', shared),
  token,
  observers: { answered, ends: clientEnds, values: valuesWith(shared.initial) },
  laneWords: { change: changeOf(shared), call: callsOfAccount },
  properties: {
    'every operation answered': everyOperationAnswered,
    'no operation answered': noOperationAnswered,
    'replicas agree': replicasAgree(shared.initial),
    'nobody overdraws': nobodyOverdraws(shared.initial, shared.compares),
    ...Object.fromEntries(shared.keys.map((key) => [`the ${key} is up`, isUp(key)])),
  },
  leavesOut,
  choices: {
    ...Object.fromEntries(shared.keys.map((key) => [`${key}Policy`, policies])),
    merge: choices.merge as readonly string[],
    versions: choices.versions as readonly string[],
  },
  history: { object: 'cas-register', initial: shared.initial, keys: shared.keys },
};
