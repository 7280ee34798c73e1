import { claim, numbers, run } from '#/author';
import * as world from './worlds';

export default [
  claim.run('three-declared', world.threeFaults, {
    text: 'The monitor declares three servers dead, and two of them are alive.',
    checks: numbers({ servers: 3, wrong: 2 }),
  }),
  claim.indistinguishable('crash-or-freeze', {
    text: 'The monitor can’t tell a crashed server from a frozen server: it sees exactly the same.',
    node: 'monitor',
    left: world.crashed,
    right: world.frozen,
    differ: run.counts('dead', 1),
  }),
  claim.indistinguishable('crash-or-cable', {
    text: 'The monitor can’t tell a crashed server from an unplugged server.',
    node: 'monitor',
    left: world.crashed,
    right: world.unplugged,
    differ: run.counts('dead', 1),
  }),
  claim.run('patience', world.patient, {
    text: 'If the monitor waits for 10 missed answers, it declares only A dead, after 4.9 s of silence.',
    checks: numbers({ servers: 1, wrong: 0, after: 4.9 }),
  }),
];
