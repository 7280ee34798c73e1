import { claim, numbers } from '#/author';
import * as world from './worlds';

export default [
  claim.run('kept-30', world.moved, {
    text: 'If phones keep an address for 30 s, 32 orders go wrong, with 6 look-ups.',
    checks: numbers({ wrong: 32, lookUps: 6 }),
  }),
  claim.run('kept-5', world.keptShortly, {
    text: 'If phones keep an address for 5 s, 5 orders go wrong, with 26 look-ups.',
    checks: numbers({ wrong: 5, lookUps: 26 }),
  }),
  claim.run('kept-0', world.keptNothing, {
    text: 'If phones keep nothing, no order goes wrong, with 77 look-ups.',
    checks: numbers({ wrong: 0, lookUps: 77 }),
  }),
  claim.sweep('never-longer', {
    text: 'Whenever the phones start, no order goes wrong later than 30 s after the move.',
    variant: world.anyStart,
    knobs: { 'address-kept': [30] },
    seeds: 40,
    checks: numbers({ wrong: { atLeast: 1 }, last: { atMost: 30 } }),
  }),
  claim.sweep('overlap-is-enough', {
    text: 'If the old kitchen stays open for 30 s, no order goes wrong, whenever the phones start.',
    variant: world.anyStart,
    knobs: { 'stays-open': [30] },
    seeds: 40,
    checks: numbers({ wrong: 0 }),
  }),
];
