import { claim, numbers } from '#/author';
import * as world from './worlds';

export default [
  claim.sweep('always-once', {
    text: 'In 100 runs with different losses, all 10 comments end as “sent”, and your friends see each once.',
    variant: world.tenRecognised,
    knobs: { memory: ['with the work'] },
    seeds: 100,
    checks: numbers({ sent: 10, shown: 10, twice: 0 }),
  }),
  claim.reachable('beside-not-sent', {
    text: 'When your phone says “not sent”, your friends may see the comment anyway. If you sent it again, perhaps twice.',
    outcomes: {
      'not sent, 0 shown': world.commentDropped,
      'not sent, 1 shown': world.answerDropped,
      'not sent, 2 shown': world.twoAnswersLost,
      'sent, 1 shown': world.allWell,
      'sent, 2 shown': world.triedAgain,
    },
  }),
  claim.run('four-in-ten', world.thousandComments, {
    text: 'Of 1,000 comments, about half are marked “not sent”. Friends see about 4 in 10 of those.',
    checks: numbers({ unsent: { atLeast: 470, atMost: 550 }, wrong: { atLeast: 170, atMost: 250 } }),
  }),
  claim.run('tried-again', world.triedAgain, {
    text: 'The phone says “not sent”, you send the comment again, and your friends see it twice.',
    checks: [{ observed: 'sent, 2 shown' }],
  }),
];
