import { answer, ask, claim, exhibit, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.survives('whatever-fails', {
    text: 'Messages get lost, late or copied, and clocks jump. A line still has a larger Lamport timestamp than its cause.',
    properties: ['Lamport timestamps follow causes'],
    schedules: 200,
    seed: 18,
  }),
  // If Payment stamped first, its only line would get a 1, like the order that caused it.
  claim.run('maximum-before-stamp', variants.tacoLost, {
    text: 'To receive, first set your counter to the message’s timestamp, if that is larger.',
    checks: [
      run.has({ type: 'persisted', node: 'payment', key: 'log' }, 1),
      run.counts('number of payment', 2),
      run.satisfies('Lamport timestamps follow causes'),
    ],
  }),
];

const paymentEndsAt = (counter: number) => run.counts('number of payment', counter);
const kitchenEndsAt = (counter: number) => run.counts('number of kitchen', counter);

export const quiz = [
  ask.predict('lost-order', 'Counting after a lost message', variants.pizzaLost, {
    situation:
      'Shop sends a pizza order with timestamp 1, then a taco order with 2. The pizza order is lost. Payment starts at 0, and logs each order that arrives.',
    question: 'What is the last timestamp in Payment’s log?',
    section: 'Add 1 to the largest number that you have seen',
    pauseBefore: { type: 'delivered', to: 'payment' },
    hints: [
      'A new line must sort after the line that caused it, and after its server’s earlier lines.',
      'Payment is at 0, and the taco order brings a 2.',
    ],
    reason: 'A new line gets the largest timestamp that its server has seen, plus 1.',
    isScale: true,
    options: [
      option('one', '1', paymentEndsAt(1))
        .because(
          'It is Payment’s first line, but Payment takes the larger of its own 0 and the message’s 2, and then adds 1.',
        )
        .neverRight('Every order brings at least a 1, and Payment adds 1.'),
      option('two', '2', paymentEndsAt(2))
        .because(
          'Payment takes the larger of its own 0 and the message’s 2. Then it adds 1, so that “paid” sorts after “ordered”.',
        )
        .rightIf('the taco order is lost instead', variants.tacoLost),
      option('three', '3', paymentEndsAt(3)).because(
        'Payment jumps from 0 to the message’s 2, and adds 1. It doesn’t wait for the missing order.',
      ),
      option('four', '4', paymentEndsAt(4))
        .because(
          'Only one order arrives. Payment takes the larger of its own 0 and the message’s 2, and adds 1 once.',
        )
        .rightIf('the pizza order arrives late instead', variants.pizzaLate),
    ],
    twin: {
      difference: 'the pizza is late, and the taco is lost after Payment',
      situation:
        'Payment gets a taco with timestamp 2, then a pizza with 1. It logs each and passes it on, but only the pizza reaches Kitchen. Both servers start at 0.',
      question: 'Which timestamp does Kitchen log?',
      variant: variants.pizzaLateTacoLost,
      pauseBefore: { type: 'delivered', to: 'payment', nth: 2 },
      isScale: true,
      options: [
        option('one', '1', kitchenEndsAt(1)),
        option('two', '2', kitchenEndsAt(2)),
        option('five', '5', kitchenEndsAt(5)),
        option('six', '6', kitchenEndsAt(6)),
      ],
      key: 'five',
      because:
        'Payment logs the taco with 3, and the pizza with 4. Kitchen jumps from 0 to that 4, and adds 1.',
    },
  }),
  ask.breakingPoint('faster-network', 'A network that gets faster', variants.withFastNetwork, {
    situation:
      'Orders go from Shop to Payment to Kitchen. Each logs an order and passes it on immediately. Wall clocks sort the log. Payment’s is 30 ms fast, and Kitchen’s 15 ms slow. You make the network faster.',
    question: 'What is the largest delay at which the log puts an effect before its cause?',
    section: 'A merged log can put an effect before its cause',
    hints: ['How far apart are the two wrong clocks? How much time passes between their lines?'],
    reason:
      'Payment’s clock is 45 ms ahead of Kitchen’s, and “cooked” follows one message later. A faster network needs better clocks, or a counter.',
    label: 'Delay of each message',
    unit: 'ms',
    from: 200,
    to: 10,
    step: 10,
    key: 40,
    mistakes: { 'counts two messages': 22.5, 'forgets the slow clock': 30 },
    formerlyRight: [30, 50],
    safe: {
      text: '“Paid” is listed before “cooked”',
      checks: [run.counts('misplaced', 0)],
      because:
        'With that delay, the message to Kitchen takes more than 45 ms, so “cooked” still gets the later time.',
    },
    broken: {
      text: '“Cooked” is listed before “paid”',
      checks: [run.counts('misplaced of kitchen', { atLeast: 1 })],
      because:
        'The log is wrong with a longer delay too: only one message travels between “paid” and “cooked”.',
    },
  }),
  ask.transfer('reply-timestamp', 'The timestamp of the next line', {
    situation:
      'Both servers use Lamport clocks that count only log lines. Right after its last line, `api` sends its counter to `mail`, which then logs “mail queued”.',
    question: 'Which timestamp does that line get?',
    exhibit: exhibit.log('Both logs so far', [
      'server  Lamport  wall clock  line',
      'api     11       09:00:05    form checked',
      'api     12       09:00:06    user created',
      'mail     4       09:00:08    cache cleared',
    ]),
    section: 'Add 1 to the largest number that you have seen',
    hints: ['The new line must sort after its cause, and after the earlier lines of `mail`.'],
    reason: 'The receiver takes the larger of the two counters, and adds 1. Wall clocks play no part.',
    isScale: true,
    options: [
      answer('own', '5').wrong('Then “mail queued” would sort before “user created”, which caused it.'),
      answer('copy', '12').wrong('Then cause and effect would tie, and could be sorted either way.'),
      answer('max', '13').right('The larger of 4 and 12 is 12, and the new line adds 1.'),
    ],
  }),
  ask.fillClocks('stamp-events', 'Stamp each event', {
    question:
      'Give each event its Lamport timestamp. Every counter starts at 0. Sends and receives count too.',
    section: 'Add 1 to the largest number that you have seen',
    hints: [
      'A receiver takes the larger of its own counter and the message’s timestamp. Then every event adds 1.',
    ],
    reason:
      'A receive comes after both its send and the receiver’s previous event. So an old message never turns a counter back.',
    clock: 'lamport',
    nodes: ['Bob', 'Ann', 'Cem'],
    events: [
      { id: 'p', node: 'Ann', kind: 'send', message: 'm' },
      { id: 'q', node: 'Ann', kind: 'local' },
      { id: 'r', node: 'Ann', kind: 'send', message: 'n' },
      { id: 's', node: 'Bob', kind: 'receive', message: 'n' },
      { id: 't', node: 'Cem', kind: 'send', message: 'o' },
      { id: 'u', node: 'Bob', kind: 'receive', message: 'o' },
      { id: 'v', node: 'Cem', kind: 'receive', message: 'm' },
    ],
    prefilled: ['p', 'q', 'r', 't'],
  }),
  ask.transfer('incident-log', 'What an incident log proves', {
    situation:
      'The numbers are Lamport timestamps, and servers affect each other only through messages that carry them. You see only these lines.',
    question: 'What do the timestamps prove?',
    exhibit: exhibit.log('incident.log', ['17  config  limits reloaded', '42  api     out of memory']),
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
  ask.transfer('receive-rule', 'Reviewing a Lamport clock', {
    situation:
      'With this code, a line about a received message sometimes sorts above the line that caused it.',
    question: 'What must `onMessage` do before it calls `log`?',
    exhibit: exhibit.code('logger.ts', [
      'let counter = 0;',
      'function log(text) {',
      '  counter += 1;',
      '  write(counter, text);',
      '}',
      'function send(to, body) {',
      '  log("sent " + body);',
      '  post(to, { body, n: counter });',
      '}',
      'function onMessage(m) {',
      '  log("received " + m.body);',
      '}',
    ]),
    section: 'Add 1 to the largest number that you have seen',
    hints: [
      'The next line must come after the sender’s lines, and after this server’s own lines. Try counters of 3 and 9, both ways round.',
    ],
    reason:
      'On receiving, take the larger of your counter and the message’s timestamp. The next event adds 1 to that.',
    options: [
      answer('max', '`counter = max(counter, m.n)`').right(
        'The next line gets a larger timestamp than the sender’s lines and than this server’s own.',
      ),
      answer('copy', '`counter = m.n`').wrong(
        'A message with a small timestamp would set the counter back. New lines would sort above this server’s older lines.',
      ),
      answer('increment', '`counter = counter + 1`').wrong(
        'That ignores the sender’s timestamp. A quiet server still has a smaller counter than a busy one.',
      ),
      answer('clock', '`counter = max(counter, Date.now())`').wrong(
        'The order would depend on wall clocks again. A receiver with a slow clock still sorts above the sender.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('two-messages', 'A worker’s next three events', {
  situation: 'A worker has a Lamport clock, and each line of its log is one event.',
  question: 'Which timestamp does the last line get?',
  exhibit: exhibit.log('worker.log', [
    '14  job started',
    ' ?  received a message with timestamp 21',
    ' ?  received a message with timestamp 9',
    ' ?  job finished',
  ]),
  section: 'Add 1 to the largest number that you have seen',
  hints: [
    'Stamp one line at a time. Each must sort after the line above it, and after the message that caused it.',
  ],
  reason: 'A receive gets the larger of the two counters, plus 1. Any other event adds 1.',
  isScale: true,
  options: [
    answer('received', '11').wrong(
      'That lets the message with timestamp 9 set the counter back. A Lamport clock only grows.',
    ),
    answer('own', '17').wrong('That ignores the messages. A line would sort before the send that caused it.'),
    answer('no-step', '22').wrong(
      'Receiving is an event too, so it needs a timestamp larger than both counters.',
    ),
    answer('rule', '24').right('The three lines get 22, 23 and 24.'),
    answer('twice', '26').wrong('That adds 1 twice for each message, but each line is only one event.'),
  ],
});
