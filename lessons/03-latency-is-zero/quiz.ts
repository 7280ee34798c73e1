import { ask, numbers, option, run } from '#/author';
import * as world from './worlds';

const waits = (ms: number) => numbers({ ms });

export const bet = ask.predict('bet', 'The menu in Sydney', world.sydney, {
  question:
    'Next door to the server, the menu took 61 ms. A signal needs 85 ms from Sydney to London. How long does the menu take in Sydney?',
  hints: [
    'How many requests does the phone send?',
    'The phone asks for the next dish only when it has the one before.',
    'Each dish takes 85 ms there, 5 ms of work, and 85 ms back. There are 12 dishes.',
  ],
  reason: 'Requests that wait for each other add up their round trips.',
  options: [
    option('same', '0.06 s, as before. The server does the same work.', waits(61))
      .because(
        'The server does the same work, but now each request and each answer travels for 85 ms.',
        'M26',
      )
      .rightIf('Nora is 10 km from the server', world.nextDoor),
    option('once', '0.23 s: the work, and one trip there and back.', waits(230))
      .because('The phone makes that trip for every dish, so it makes it 12 times.', 'M27')
      .rightIf('the phone asks for everything in one request', world.oneRequest),
    option('each', '2.1 s: one trip there and back for each dish.', waits(2100)).because(
      'Each of the 12 dishes takes 175 ms, and each waits for the one before.',
    ),
  ],
});

export default [
  ask.predict('fast-server-next-door', 'A faster server next door', world.fastServerNextDoor, {
    question:
      'Nora is back in London, next door to the server. There, the menu takes 61 ms. You make the server 10 times faster. How long does the menu take now?',
    hints: [
      'What takes up the 61 ms, the work or the way?',
      'Over 10 km, a message takes 0.05 ms.',
      'The server works 12 times 0.5 ms now. The way adds about 1 ms in all.',
    ],
    reason: 'First find out what takes the time. Then make that part faster.',
    options: [
      option('seven', '7 ms', waits(7)).because(
        'Next door, almost all of the time is work, and the work is now 10 times faster.',
      ),
      option(
        'hardly',
        'About 60 ms. A faster server hardly helps.',
        numbers({ ms: { atLeast: 55, atMost: 65 } }),
      )
        .because('That was so in Sydney, where almost all of the time was travel. Next door it is work.')
        .rightIf('the server stays as it is', world.nextDoor),
    ],
  }),
  ask.order('two-dishes', 'Two dishes, one by one', world.twoDishes, {
    question: 'Nora’s phone loads two dishes, one by one. Put the events in order.',
    hints: [
      'What does the phone wait for before it asks again?',
      'The second request leaves when the first answer has arrived.',
      'Ask, receive, answer, arrive. Then the same again.',
    ],
    reason: 'The second request can’t leave before the first answer has arrived. That is what makes it slow.',
    events: [
      { id: 'ask-1', text: 'The phone asks for dish 1', when: { type: 'sent', kind: 'request', nth: 1 } },
      { id: 'send-1', text: 'The server sends dish 1', when: { type: 'sent', kind: 'answer', nth: 1 } },
      { id: 'get-1', text: 'Dish 1 arrives', when: { type: 'delivered', kind: 'answer', nth: 1 } },
      { id: 'ask-2', text: 'The phone asks for dish 2', when: { type: 'sent', kind: 'request', nth: 2 } },
      { id: 'send-2', text: 'The server sends dish 2', when: { type: 'sent', kind: 'answer', nth: 2 } },
    ],
  }),
  ask.tune('one-second', 'A menu in one second', world.sydney, {
    question:
      'Nora is in Sydney, and her phone has to ask one by one. She waits for at most one second. How many dishes can the menu have?',
    hints: [
      'How long does one dish take in Sydney?',
      'Each dish takes 175 ms, and they add up.',
      'Divide 1,000 ms by 175 ms.',
    ],
    knobs: ['dishes'],
    must: {
      'Nora waits at most 1 s': run.counts('ms', { atMost: 1000 }),
      'the menu has as many dishes as possible': run.counts('dishes', { atLeast: 5 }),
    },
    solution: { dishes: 5 },
    decoys: [
      { knobs: { dishes: 6 }, because: 'Six dishes take 1,050 ms.' },
      { knobs: { dishes: 4 }, because: 'Four dishes take 700 ms. There is time for one more.' },
    ],
    reason: 'Far from the server, you can afford only a few round trips. Count them.',
  }),
];
