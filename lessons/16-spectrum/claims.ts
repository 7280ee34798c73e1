import { claim, run } from '#/author';
import * as world from './worlds';

export default [
  claim.matrix('steps', {
    text: 'Each step down allows one more surprise, in all possible runs of this small chat.',
    properties: [...world.PROMISES],
    rows: [
      { label: 'One copy', variant: { params: { order: 'one copy' } }, holds: [true, true, true] },
      { label: 'One order', variant: { params: { order: 'by the first' } }, holds: [false, true, true] },
      { label: 'Causes first', variant: { params: { order: 'causes first' } }, holds: [false, false, true] },
      { label: 'No promise', variant: { params: { order: 'as it arrives' } }, holds: [false, false, false] },
    ],
    haveAll: ['One copy'],
  }),
  claim.run('one-copy', world.oneCopy, {
    text: 'With one copy, Cem waits for 180 ms, and the run is linearizable.',
    checks: [run.counts('surprises', 0), run.counts('waited', 180), run.keeps('linearizable')],
  }),
  claim.run('one-order', world.oneOrder, {
    text: 'With one order, Cem sees an old chat at once. The run is sequentially consistent, but not linearizable.',
    checks: [run.counts('waited', 0), run.breaks('linearizable'), run.keeps('sequential')],
  }),
  claim.run('causes-first', world.causesFirst, {
    text: 'If only causes come first, no single order fits what everybody saw.',
    checks: [run.breaks('sequential'), run.keeps('no answer comes alone')],
  }),
  claim.run('luck', world.noneFast, {
    text: 'With fast messages, nobody sees an answer alone, although nothing is promised.',
    checks: [run.keeps('no answer comes alone')],
  }),
];
