import { claim, run } from '#/author';
import * as world from './worlds';

const split = run.breaks('honest servers agree');

export default [
  claim.indistinguishable('b-cannot-tell', {
    text: 'To B, both runs look the same: A lies, or C lies.',
    node: 'B',
    left: world.aLies,
    right: world.cLies,
    differ: split,
  }),
  claim.indistinguishable('c-cannot-tell', {
    text: 'To C, it looks the same whether A lies or B lies.',
    node: 'C',
    left: world.aLies,
    right: world.bLies,
    differ: split,
  }),
  claim.run('careful-rule', world.carefulCLies, {
    text: 'If servers don’t pay when in doubt, one lie from C is enough to stop a payment that A has ordered.',
    checks: [run.breaks('an honest order is followed')],
  }),
  claim.matrix('four-are-enough', {
    text: 'With four servers, or with signatures, one liar can’t divide the honest servers.',
    properties: ['honest servers agree', 'an honest order is followed'],
    rows: [
      { label: 'three servers, A lies', variant: world.aLies, holds: [false, true] },
      { label: 'four servers, A lies to C', variant: world.fourALiesToC, holds: [true, true] },
      { label: 'four servers, A lies to D', variant: world.fourALiesToD, holds: [true, true] },
      { label: 'four servers, C lies', variant: world.fourCLies, holds: [true, true] },
      { label: 'signatures, A lies', variant: world.signedALies, holds: [true, true] },
      { label: 'signatures, C lies', variant: world.signedCLies, holds: [true, true] },
    ],
    haveAll: [
      'four servers, A lies to C',
      'four servers, A lies to D',
      'four servers, C lies',
      'signatures, A lies',
      'signatures, C lies',
    ],
  }),
];
