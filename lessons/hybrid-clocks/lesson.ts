import { answer, ask, claim, exhibit, numbers, option, possibility } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.survives('whatever-fails', {
    text: 'Messages get lost, late or copied, and clocks jump. A line still has a later timestamp than its cause.',
    variant: variants.hybrid,
    properties: ['an effect has the later timestamp'],
    schedules: 200,
    seed: 20,
  }),
  claim.sweep('close-to-the-clock', {
    text: 'If no two clocks are more than 200 ms apart, no timestamp is more than 200 ms ahead of its server’s clock.',
    variant: variants.hybrid,
    knobs: { 'payment-clock': [-200, -150, -100, -50, 0, 50, 100, 150, 200] },
    checks: numbers({ ahead: { atMost: 200 } }),
  }),
];

/** Asserts how many log lines of Shop, Payment and the kitchen are in the backup. */
const expectBackupLines = (shop: number, payment: number, kitchen: number) =>
  numbers({ 'saved of shop': shop, 'saved of payment': payment, 'saved of kitchen': kitchen });

export const quiz = [
  ask.predict(
    'fast-clock',
    'A backup with a fast clock',
    variants.withBackupAt(1200, variants.withClock(200, 'clock')),
    {
      situation:
        'A pizza is ordered at 1,100 ms, paid at 1,140 ms and baked at 1,180 ms. Only Payment’s clock is wrong: 200 ms fast.',
      question: 'With wall-clock timestamps, what is in a backup as of 1,200 ms?',
      pauseBefore: { type: 'delivered', to: 'payment' },
      section: '“As of 1,000 ms” is a different moment on each server',
      hints: [
        'What does each server’s own clock show when it stamps its line?',
        'Payment’s clock shows 1,340 ms. That is too late for the backup.',
      ],
      reason:
        'A fast wall clock leaves a cause out of the backup. A hybrid clock would leave its effects out too.',
      options: [
        option('all', 'All three steps', expectBackupLines(1, 1, 1))
          .because(
            'All three steps have happened by 1,200 ms. But Payment’s line says 1,340 ms, and the kitchen uses only its own clock.',
          )
          .rightIf('Payment’s clock is right', variants.withBackupAt(1200, variants.withClock(0, 'clock'))),
        option('ordered', 'Only the order', expectBackupLines(1, 0, 0))
          .because(
            'A wall clock ignores Payment’s 1,340 ms. The kitchen stamps its line with its own 1,180 ms, which is in the backup.',
          )
          .rightIf('timestamps are hybrid', variants.withBackupAt(1200, variants.withClock(200))),
        option('unpaid', 'Order and baking', expectBackupLines(1, 0, 1)).because(
          'Payment’s line has the timestamp 1,340 ms. So the backup has the effect without its cause.',
        ),
      ],
      twin: {
        difference: 'Shop has the fast clock, and Payment’s is right',
        situation:
          'A pizza is ordered at 1,100 ms, paid at 1,140 ms and baked at 1,180 ms. Only Shop’s clock is wrong: 200 ms fast.',
        question: 'With wall-clock timestamps, what is in a backup as of 1,200 ms?',
        variant: variants.fastShop,
        changes: ['payment-clock', 'script'],
        pauseBefore: { type: 'invoked' },
        options: [
          option('all', 'All three steps', expectBackupLines(1, 1, 1)),
          option('nothing', 'None of the three steps', expectBackupLines(0, 0, 0)),
          option('unordered', 'Payment and baking', expectBackupLines(0, 1, 1)),
          option('unpaid', 'Order and baking', expectBackupLines(1, 0, 1)),
        ],
        key: 'unordered',
        because:
          'Shop stamps the order with 1,300 ms, too late for the backup. The other two servers use only their own clocks.',
      },
    },
  ),
  ask.fillClocks('stamp-events', 'Stamp each event', {
    question:
      'Give each event its hybrid timestamp, written as time + counter. Sending and receiving count as events. “Wall” is the server’s wall clock.',
    section: 'Take the later time, and add a counter',
    hints: [
      'Compare the wall clock with the latest timestamp that the server has given out or received.',
      'If the wall clock is later, use it with a counter of 0. Otherwise, add 1 to that timestamp’s counter.',
    ],
    reason: 'The counter is needed only until the wall clock passes the largest known time.',
    clock: 'hlc',
    nodes: ['A', 'B'],
    events: [
      { id: 'p', node: 'A', kind: 'send', message: 'm', wallMs: 100 },
      { id: 'q', node: 'B', kind: 'receive', message: 'm', wallMs: 80 },
      { id: 'r', node: 'B', kind: 'local', wallMs: 90 },
      { id: 's', node: 'B', kind: 'send', message: 'n', wallMs: 120 },
      { id: 't', node: 'A', kind: 'receive', message: 'n', wallMs: 145 },
    ],
    prefilled: ['p'],
  }),
  ask.breakingPoint(
    'pulled-out',
    'How fast may one clock be?',
    (fastMs) => variants.withBackupAt(1240, variants.withClock(fastMs)),
    {
      situation:
        'All servers use hybrid clocks. A pizza is ordered at 1,100 ms, paid at 1,140 ms and baked at 1,180 ms. The backup has all steps stamped up to 1,240 ms. Only Payment’s clock is wrong: it is fast.',
      question: 'What is the smallest error at which the backup lacks “baked”?',
      section: 'One fast clock pulls the others ahead',
      hints: ['Which time does Payment’s message bring to Kitchen? Does that time advance on the way?'],
      reason:
        '“Baked” is stamped after “paid”, whose time is 1,140 ms plus the error. With an error of over 100 ms, both steps are stamped too late.',
      label: 'Payment’s clock is fast by',
      unit: 'ms',
      from: 0,
      to: 480,
      step: 30,
      key: 120,
      mistakes: { 'starts from the time of “baked”': 60, 'starts from the time of the order': 140 },
      formerlyRight: [90, 150],
      safe: {
        text: 'The backup has all three steps',
        checks: expectBackupLines(1, 1, 1),
        because:
          'With that error, “paid” is stamped before 1,240 ms. Kitchen takes the later of that time and its own 1,180 ms, and both are early enough.',
      },
      broken: {
        text: 'The backup has only the order',
        checks: expectBackupLines(1, 0, 0),
        because:
          'A smaller error is enough. Kitchen’s own clock is right, but “baked” must get a later timestamp than “paid”.',
      },
    },
  ),
  ask.transfer('future-timestamps', 'Timestamps from the future', {
    situation:
      'The servers use hybrid clocks (time + counter), and accept any timestamp. B’s wall clock is right. After the log ends, A’s clock is corrected.',
    question: 'Which timestamp does B give to its next write, at 12:05:00?',
    exhibit: exhibit.log('Server B, with its wall clock', [
      '12:00:00 write      12:00:00 + 0',
      '12:00:01 A sends    13:00:01 + 0',
      '12:00:01 received   13:00:01 + 1',
      '12:00:02 write      13:00:01 + 2',
    ]),
    section: 'One fast clock pulls the others ahead',
    hints: ['Which is larger at 12:05:00: B’s wall clock, or the latest timestamp that B knows?'],
    reason:
      'A hybrid clock never goes back. One fast clock pulls the others ahead, and they only count until their own clocks catch up.',
    options: [
      answer('counts', '13:00:01 + 3').right(
        'B’s clock is still before its latest timestamp. So B keeps that time and counts, for almost an hour more.',
      ),
      answer('wall', '12:05:00 + 0').wrong(
        'With 12:05:00, this write would sort before B’s earlier write. Correcting A’s clock doesn’t take back its timestamps.',
      ),
      answer('offset', '13:05:00 + 0').wrong(
        'B doesn’t adopt A’s offset. It remembers only the largest time that it has seen.',
      ),
      answer('wall-counts', '12:05:00 + 3').wrong(
        'The time is compared first. A larger counter wouldn’t put this write after the one at 13:00:01.',
      ),
    ],
  }),
  ask.possibilities('nightly-snapshot', 'What a hybrid snapshot promises', {
    replaces: ['snapshot-guarantees'],
    question: 'All servers use hybrid clocks, and their wall clocks may differ by 200 ms.',
    exhibit: exhibit.proposal('Proposal: a nightly snapshot', [
      'At 01:00, when all earlier writes have arrived, we export every record with a hybrid timestamp up to midnight.',
      'The shop tells Shipping about each order in a message that carries the timestamp. Support keeps its notes on a third server, which exchanges no messages with the others.',
    ]),
    section: 'Take the later time, and add a counter',
    hints: ['Along which ways does a timestamp travel? Is a hybrid timestamp the real time?'],
    reason:
      'Hybrid timestamps put causes before effects, along messages that carry them. They are only close to the real time.',
    items: [
      possibility('shipment', 'If the export has a shipment, must it have that shipment’s order?').yes(
        'The message carried the order’s timestamp, so the shipment’s timestamp is later.',
      ),
      possibility('note', 'If the export has a note, must it have every order placed before that note?').no(
        'No message connects the note with the other servers. With a slow clock, it can get an earlier timestamp than an order placed just before it.',
      ),
      possibility('real-time', 'Must the export have every record written before midnight in real time?').no(
        'A server with a fast clock stamps a record from just before midnight with a time after midnight.',
      ),
    ],
  }),
];
