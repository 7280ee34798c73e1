import { claim, run } from '#/author';
import { border, take } from '#/protocols/register/systems/cash-machines';
import type { Authored, Claim } from '#/scenarios';
import * as world from './worlds';
import { asked, look } from './worlds';

type Row = Extract<Authored<Claim>, { kind: 'matrix' }>['rows'][number];

const account = { alice: [take, look], bob: [look, take] };

const family = (
  [
    ['Only A', 'leader', {}, [false, true]],
    ['Only A, but any replica answers reads', 'leader', { followerReads: true }, [false, false]],
    ['A majority', 'majority', {}, [false, true]],
    ['Any replica, which keeps the newer value', 'available', {}, [true, false]],
    ['Any replica, which keeps both values', 'available', { merge: 'siblings' }, [true, false]],
  ] as const
).map(
  ([label, policy, params, holds]): Row => ({
    label,
    variant: asked(policy, account, params),
    holds: [...holds],
  }),
);

const twice = { alice: [take], bob: [take] };

export default [
  claim.run('paid-twice', world.anyReplica, {
    text: 'If any replica may approve, a cut of 1 s is enough to pay out 120 of 100.',
    checks: [
      run.answers('alice-withdraws', true),
      run.answers('bob-withdraws', true),
      run.counts('paid', 120),
      run.breaks('nobody overdraws'),
      run.breaks('linearizable'),
    ],
  }),
  claim.run('majority-is-linearizable', world.byMajority, {
    text: 'If a majority must approve, Alice gets 60, Bob gets an error, and the account stays correct.',
    checks: [
      run.answers('alice-withdraws', true),
      run.ends('bob-withdraws', 'unknown'),
      run.counts('paid', 60),
      run.keeps('linearizable'),
    ],
  }),
  claim.indistinguishable('cannot-know', {
    text: 'During the cut, B can’t tell whether Alice has taken out 60: both runs look the same to it.',
    node: 'B',
    left: world.neverRepaired,
    right: world.neverRepairedBobAlone,
    differ: run.counts('paid', 120),
  }),
  claim.matrix('not-both', {
    text: 'We tried five policies with B cut off. None of them answers every request and is always consistent.',
    properties: ['every operation answered', 'linearizable'],
    rows: family,
    haveAll: [],
    bounds: { cut: border },
  }),
  claim.matrix('whole-network', {
    text: 'Without a cut, a majority answers both withdrawals and is always consistent.',
    properties: ['every operation answered', 'linearizable'],
    rows: [
      { label: 'A majority', variant: asked('majority', twice), holds: [true, true] },
      { label: 'Any replica', variant: asked('available', twice), holds: [true, false] },
    ],
    haveAll: ['A majority'],
  }),
];
