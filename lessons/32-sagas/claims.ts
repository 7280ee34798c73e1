import { claim } from '#/author';
import * as world from './worlds';

const careful = { fails: true, remembers: true };
const row = (label: string, knobs: Record<string, boolean>, holds: [boolean, boolean]) => ({
  label,
  variant: { knobs: { ...careful, ...knobs } },
  holds,
});

export default [
  claim.always('late-is-enough', {
    text: 'If the airline forgets cancelled trips, one late request is enough: Nora’s trip is cancelled, and her flight is booked.',
    property: 'all or nothing',
    holds: false,
    params: { compensates: true },
    bounds: { maxLost: 0, maxCrashes: 0 },
  }),
  claim.matrix('all-three', {
    text: 'With undo, a log, and an airline that remembers cancelled trips, Nora never keeps half a trip. If one is missing, she can.',
    properties: ['all or nothing', 'the customer is told the truth'],
    rows: [
      row('no undo', { fails: false }, [false, false]),
      row('airline forgets', { remembers: false }, [false, false]),
      row('no log', { log: false }, [false, true]),
      row('all three', {}, [true, true]),
    ],
    haveAll: ['all three'],
  }),
  claim.run('no-hotel', world.stops, {
    text: 'The hotel is full, and Nora has a flight but no hotel.',
    checks: [{ observed: 'told left halfway, flight booked' }],
  }),
  claim.run('undone', world.undoes, {
    text: 'If the site undoes its steps, Nora has neither.',
    checks: [{ observed: 'told cancelled, nothing booked' }],
  }),
];
