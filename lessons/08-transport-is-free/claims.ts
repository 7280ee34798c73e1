import { claim, numbers, run } from '#/author';
import * as world from './worlds';

export default [
  claim.run('not-yet', world.asksEverySecond, {
    text: 'Of 60 answers, 3 bring news. All 60 together cost $108 per million customers.',
    checks: numbers({ messages: 60, news: 3, dollars: 108, late: 0.9 }),
  }),
  claim.run('ask-less', world.asksEvery(10), {
    text: 'If the phone asks every 10 s, the bill is $10.80, and a change can wait for almost 9 s.',
    checks: numbers({ dollars: 10.8, late: 8.9 }),
  }),
  claim.run('told', world.told, {
    text: 'If the tracker sends only changes, the bill is $5.40, and Nora knows after 0.1 s.',
    checks: numbers({ messages: 3, dollars: 5.4, late: 0.1 }),
  }),
  claim.run('lost', world.toldLastLost, {
    text: 'If the last change gets lost and the phone never asks, Nora doesn’t learn that the pizza is there.',
    checks: [run.counts('news', 2), run.breaks('news is shown within 5 s')],
  }),
  claim.run('both', world.toldAndAsksLastLost, {
    text: 'If the phone also asks every 5 s, and answers are small, Nora knows in time, for $7.56.',
    checks: [run.counts('news', 3), run.counts('dollars', 7.56), run.keeps('news is shown within 5 s')],
  }),
];
