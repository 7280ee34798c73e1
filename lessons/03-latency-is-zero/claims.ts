import { claim, numbers, run } from '#/author';
import * as world from './worlds';

const ms = (is: number) => run.counts('ms', is);

export default [
  claim.run('next-door', world.nextDoor, {
    text: 'Next door to the server, 12 requests take 61 ms.',
    checks: [ms(61), run.counts('trips', 12)],
  }),
  claim.run('fast-server', world.fastServer, {
    text: 'With a server that is 10 times faster, Nora waits 2,046 ms instead of 2,100 ms.',
    checks: [ms(2046)],
  }),
  claim.run('no-work', world.noWork, {
    text: 'If the server needed no time at all, Nora would still wait 2,040 ms.',
    checks: [ms(2040)],
  }),
  claim.run('one-request', world.oneRequest, {
    text: 'One request for the whole menu takes 230 ms.',
    checks: [ms(230), run.counts('trips', 1)],
  }),
  claim.run('together', world.together, {
    text: 'Twelve requests at the same time take 175 ms.',
    checks: [ms(175)],
  }),
  claim.sweep('never-faster', {
    text: 'Nothing you can set brings a dish to Sydney in less than 170 ms.',
    knobs: { dishes: [1, 12, 30], work: [0, 0.5, 5], way: ['one by one', 'together', 'in one request'] },
    checks: numbers({ ms: { atLeast: 170 } }),
  }),
];
