import { claim } from '#/author';
import { afterwards, answered } from './measures';
import * as world from './worlds';

export default [
  claim.sweep('busy-for-nobody', {
    text: 'From 6 s on, the database is busy at least 99 % of the time, and no user gets an answer.',
    knobs: {},
    seeds: 5,
    checks: [
      answered(afterwards, { atMost: 0 }),
      { measure: 'saturation', node: 'database', ...afterwards, atLeast: 0.99 },
    ],
  }),
  claim.sweep('no-timeout-helps', {
    text: 'Whether the web server waits 0.1 s, 5 s or something between, no user gets an answer from 6 s on.',
    knobs: { 'web-timeout': [0.1, 0.2, 0.3, 0.5, 0.8, 1, 2, 5] },
    checks: [answered(afterwards, { atMost: 0 })],
  }),
  claim.sweep('time-left', {
    text: 'With the time left in each request, at least 24 users per second get an answer.',
    variant: world.timeLeft,
    knobs: {},
    seeds: 5,
    checks: [answered(afterwards, { atLeast: 24 })],
  }),
  claim.sweep('time-to-finish', {
    text: 'If the database also starts work that can’t end in time, at most 18 users per second get an answer.',
    variant: world.noTimeToFinish,
    knobs: {},
    seeds: 5,
    checks: [answered(afterwards, { atMost: 18 })],
  }),
];
