import { claim, numbers } from '#/author';
import * as world from './worlds';

const row = (label: string, tells: string, recognises: boolean, holds: [boolean, boolean, boolean]) => ({
  label,
  variant: { knobs: { tells, recognises } },
  holds,
});

export default [
  claim.matrix('three-designs', {
    text: 'The shop crashes. If it has an outbox, and the warehouse ignores repeats, every order still gets exactly one parcel.',
    properties: ['every order has a parcel', 'every parcel has an order', 'no order has two parcels'],
    rows: [
      row('save, then tell', 'after saving', false, [false, true, true]),
      row('tell, then save', 'before saving', false, [true, false, true]),
      row('outbox', 'outbox', false, [true, true, false]),
      row('outbox, repeats ignored', 'outbox', true, [true, true, true]),
    ],
    haveAll: ['outbox, repeats ignored'],
  }),
  claim.always('two-crashes-and-a-loss', {
    text: 'With an outbox, every order gets a parcel, even after two crashes and a lost message.',
    property: 'every order has a parcel',
    holds: true,
    params: { tells: 'outbox', recognises: true },
    bounds: { maxLost: 1, maxCrashes: 2 },
  }),
  claim.run('one-missing', world.savesFirst, {
    text: 'The shop crashes after it has saved an order. It has four orders in the end, and the warehouse sends three parcels.',
    checks: numbers({ paid: 4, parcels: 3 }),
  }),
  claim.run('one-too-many', world.tellsFirst, {
    text: 'If the shop tells the warehouse first, the same crash sends a parcel for which the shop has no order.',
    checks: numbers({ paid: 3, parcels: 4 }),
  }),
];
