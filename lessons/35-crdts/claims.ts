import { claim, run } from '#/author';
import * as world from './worlds';

export default [
  claim.matrix('only-changes', {
    text: 'With each rule, both phones show the same list in the end. If they keep all changes, nothing gets lost, and nothing comes back.',
    properties: ['the lists agree', 'nothing added gets lost', 'nothing deleted comes back'],
    rows: [
      { label: 'latest list', variant: world.latest, holds: [true, false, false] },
      { label: 'both lists', variant: world.joined, holds: [true, true, false] },
      { label: 'all changes', variant: world.remembered, holds: [true, true, true] },
    ],
    haveAll: ['all changes'],
    // Kim makes two changes, so that either list can be the latest.
    bounds: {
      maxCrashes: 0,
      workload: [
        { at: 0, node: 'kim', op: { f: 'remove', value: 'cheese' } },
        { at: 0, node: 'kim', op: { f: 'add', value: 'oil' } },
        { at: 0, node: 'sam', op: { f: 'add', value: 'ham' } },
      ],
    },
  }),
  claim.run('cheese-is-back', world.latest, {
    text: 'Kim deletes the cheese, and in the end it is on both lists.',
    checks: [{ observed: 'kim cheese, ham; sam cheese, ham' }, run.counts('items back', 1)],
  }),
  claim.sweep('both-kept', {
    text: 'If the phones remember changes, both lists say ham, however long they are offline.',
    knobs: { merge: ['observed-remove set'], offline: [0, 1, 3, 6], sam: [0.6, 2, 5] },
    checks: [{ observed: 'kim ham; sam ham' }],
  }),
];
