import {
  answer,
  ask,
  candidate,
  claim,
  defineStory,
  event,
  exhibit,
  ms,
  numbers,
  option,
  step,
} from '#/course/author';
import * as variants from './scenario';

/** Sorted by wall clock, each payment stands above its order. */
export const story = defineStory(variants.byClock, [
  step(
    'A pizza is ordered',
    { type: 'persisted', node: 'shop' },
    { afterUs: 20 * ms, asks: 'Where will “paid” land in the log?' },
  ).caption('Shop logs an order at 600 ms. Payment gets it 40 ms later, but its clock is 200 ms slow.'),
  step(
    'Paid before it was ordered?',
    { type: 'persisted', node: 'payment' },
    { afterUs: 20 * ms, answers: true },
  ).caption(
    'Payment’s clock said 440 ms. The arrow from cause to effect points backwards: paid, then ordered.',
  ),
  step(
    'The counter travels along',
    { type: 'persisted', node: 'payment', nth: 2 },
    { afterUs: 20 * ms },
  ).caption(
    'The taco too. But each order also carries a blue counter. Payment received 2, so it logged 3 and passes that on.',
  ),
  step('The counters got it right', { type: 'persisted', node: 'door' }).caption(
    'Follow any arrow, even a red one: the counter always goes up. What if you sort by counter?',
  ),
]);

export const tasks = [
  {},
  { knobs: { sort: 'number' } },
  { knobs: { 'payment-clock': [100, 500] } },
  {
    knobs: { sort: 'clock', 'payment-clock': [100, 500] },
    commands: [{ verb: 'rule', nodes: ['payment', 'kitchen'] }],
    numbers: { misplaced: [0, 0], effects: [4, 4] },
  },
];

export const claims = [
  claim.survives('whatever-fails', {
    text: 'Messages get lost, late or copied, and clocks jump. A line still has a larger Lamport timestamp than its cause.',
    properties: ['Lamport timestamps follow causes'],
    schedules: 200,
    seed: 18,
  }),
];

const secondOrderLogged = { type: 'persisted', node: 'shop', nth: 2 } as const;
const cookingLogged = { type: 'persisted', node: 'kitchen' } as const;

export const prediction = ask.predict('bet', 'A log line from a slow clock', variants.byClock, {
  question:
    'Shop logs “pizza ordered” at 600 ms. Payment logs “pizza paid” 40 ms later, but its clock is 200 ms slow. The list is sorted by wall clock. Where does the payment appear?',
  section: 'A merged log can put an effect before its cause',
  hints: [
    'Whose clock gives the payment its time?',
    'It is 640 ms when Payment writes its line.',
    'Payment’s clock then reads 440 ms.',
  ],
  reason: 'A merged log shows the order of the clock readings, not the order of the events.',
  options: [
    option('below', 'Below the order', numbers({ misplaced: 0 }))
      .because('It happens later, but Payment’s clock reads only 440 ms.', 'timestamps-give-order')
      .rightIf('Payment’s clock is right', variants.accurateClocks),
    option('above', 'Above the order', numbers({ misplaced: 2 })).because(
      'The payment is logged at 440 ms, and the order at 600 ms.',
    ),
  ],
});

export const quiz = [
  ask.diagnose('what-the-door-knows', 'What the door knows', variants.byLamportTimestamp, {
    question:
      'You are the door. You have just opened, and your line got the Lamport timestamp 1. What may have happened before?',
    section: 'A smaller timestamp doesn’t prove a cause',
    hints: [
      'You know only what messages have told you.',
      'Which of these would have brought you a timestamp?',
      'If a message had reached you, your line would have a larger timestamp.',
    ],
    reason: 'Timestamp 1 says that no message has reached you. It doesn’t say that nothing has happened.',
    node: 'door',
    candidates: [
      candidate('nothing', 'Nothing. Nobody has ordered anything.', variants.doorOnly).possible(
        'You haven’t heard anything, and there was nothing to hear.',
      ),
      candidate(
        'two-pizzas',
        'A pizza and a taco were ordered, and both are cooked.',
        variants.byLamportTimestamp,
      ).possible('Six lines were written, and none of the messages went to you.', 'smaller-lamport-is-cause'),
      candidate('lost', 'The kitchen sent you a message, and it got lost.', variants.unlockLost).possible(
        'A lost message brings you no timestamp.',
      ),
      candidate('arrived', 'The kitchen sent you a message, and it arrived.', variants.unlocked).impossible(
        'Then you would have seen 4, and your line would have timestamp 5.',
      ),
    ],
  }),
  ask.transfer('receive-rule', 'Reviewing a Lamport clock', {
    question:
      'With this code, a line about a received message sometimes sorts above the line that caused it. What must `onMessage` do before it calls `log`?',
    exhibit: exhibit.code('logger.ts', [
      'let counter = 0;',
      'function log(text) {',
      '  counter += 1;',
      '  write(counter, text);',
      '}',
      'function send(to, body) {',
      '  post(to, { body, n: counter });',
      '}',
      'function onMessage(m) {',
      '  log("received " + m.body);',
      '}',
    ]),
    section: 'A cause always has the smaller timestamp',
    hints: [
      'The next line must come after the sender’s lines, and after this server’s own lines. Try counters of 3 and 9, both ways round.',
    ],
    reason:
      'On receiving, take the larger of your counter and the message’s timestamp. Then count on from there.',
    options: [
      answer('max', '`counter = max(counter, m.n)`').right(
        'The next line gets a larger timestamp than the sender’s lines and than this server’s own.',
      ),
      answer('copy', '`counter = m.n`').wrong(
        'A message with a small timestamp would set the counter back. New lines would sort above this server’s older lines.',
      ),
      answer('increment', '`counter = counter + 1`').wrong(
        'That ignores the sender’s timestamp. A quiet server still stays below a busy one.',
      ),
      answer('clock', '`counter = max(counter, Date.now())`').wrong(
        'The order would depend on wall clocks again. A receiver with a slow clock still sorts above the sender.',
      ),
    ],
  }),
  ask.transfer('incident-log', 'What an incident log proves', {
    question:
      'The numbers are Lamport timestamps, and servers affect each other only through messages that carry them. You see only these lines. What do the timestamps prove?',
    exhibit: exhibit.log('incident.log', ['17  config  new limits loaded', '42  api     out of memory']),
    section: 'A smaller timestamp doesn’t prove a cause',
    hints: ['A cause has the smaller timestamp. Does that also work the other way round?'],
    reason:
      'Lamport timestamps can rule a cause out. They can’t prove a cause, or tell you what came first in real time.',
    options: [
      answer('not-reverse', 'The memory error didn’t cause the reload.').right(
        'An effect has a larger timestamp than its cause, and 17 is less than 42.',
      ),
      answer('earlier', 'The reload came earlier in real time.').wrong(
        'A quiet server counts slowly. It may have written 17 long after the API wrote 42.',
      ),
      answer('heard', 'The API had heard of the reload by then.').wrong(
        'The API can reach 42 by counting its own lines, without any message from the config server.',
      ),
      answer('between', 'There were 24 events between the two lines.').wrong(
        'Each server counts for itself. The difference between two servers’ timestamps isn’t a count of events.',
      ),
    ],
  }),
  ask.order('possible-order', 'Five lines without timestamps', variants.byLamportTimestamp, {
    question:
      'You find five lines without timestamps. The pizza is the shop’s first order, and the kitchen cooks only what is paid for. Put the lines in an order that can have happened.',
    section: 'A cause always has the smaller timestamp',
    hints: [
      'Which lines led to which other lines?',
      'A pizza is ordered, then paid for, then cooked. Shop writes its own lines one after the other.',
      'Start with “pizza ordered”. The door may stand anywhere.',
    ],
    events: [
      event('oven-1', cookingLogged, ['paid-1']).label('Kitchen: pizza cooked'),
      event('door', { type: 'persisted', node: 'door' }).label('Door: opened'),
      event('ordered-2', secondOrderLogged, ['ordered-1']).label('Shop: taco ordered'),
      event('paid-1', { type: 'persisted', node: 'payment' }, ['ordered-1']).label('Payment: pizza paid'),
      event('ordered-1', { type: 'persisted', node: 'shop' }).label('Shop: pizza ordered'),
    ],
    reason: 'Several orders are possible. All of them put causes before effects.',
  }),
];
