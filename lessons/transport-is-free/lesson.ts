import { answer, ask, claim, exhibit, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.run('rare-polls', variants.withPollInterval(10), {
    text: 'Polling every 10 s costs $10.80, and Nora waits up to 9.6 s.',
    checks: [run.counts('dollars', 10.8), run.counts('late', 9.6)],
  }),
  claim.run('push-alone', variants.push, {
    text: 'Push costs $5.40, and takes 0.8 s.',
    checks: [run.counts('dollars', 5.4), run.counts('late', 0.8)],
  }),
];

const pushArrives = (message: number) => run.has({ type: 'delivered', kind: 'change', message });
const pushIsLost = (message: number) => run.has({ type: 'dropped', kind: 'change', message });

export const quiz = [
  ask.predict('lost-push', 'One of three pushes is lost', variants.secondChangeLost, {
    situation:
      'The tracker pushes each status once: “on its way”, “nearby”, “at the door”. Nora’s phone shows what it last got, and never polls. The second push is lost.',
    question: 'What does Nora see in the end?',
    section: 'Push for speed, and poll to repair',
    hints: ['Does any message reach the phone after the lost one?'],
    reason: 'With push alone, only the next change repairs a lost push, and there may be no next change.',
    pauseBefore: { type: 'dropped', kind: 'change' },
    isScale: true,
    options: [
      option('on-its-way', '“On its way”', [pushIsLost(2), pushIsLost(3)])
        .because(
          'The phone doesn’t wait for a missing push. It doesn’t even know of it, and shows the next status that arrives.',
        )
        .rightIf('the third push is lost too', variants.lastTwoChangesLost),
      option('nearby', '“Nearby”', [pushArrives(2), pushIsLost(3)])
        .because(
          'A lost push is never sent again, so Nora never saw “nearby”. The next push brought the newest status.',
        )
        .rightIf('the third push is lost instead', variants.changeLost),
      option('door', '“At the door”', pushArrives(3)).because(
        'The phone was out of date for 20 s without knowing it. Then the next push replaced the status.',
      ),
    ],
    twin: {
      difference: 'the first push is lost instead',
      variant: variants.firstChangeLost,
      situation:
        'The tracker pushes three statuses, each once. Nora’s phone shows what it last got, and never polls. The first push is lost.',
      question: 'Which statuses does Nora get to see?',
      options: [
        option('none', 'None of them', run.counts('news', 0)),
        option('first-two', 'The first two', [run.counts('news', 2), pushArrives(1), pushArrives(2)]),
        option('last-two', 'The last two', [run.counts('news', 2), pushArrives(2), pushArrives(3)]),
        option('all', 'All three', run.counts('news', 3)),
      ],
      key: 'last-two',
      because:
        'The tracker never sent the lost status again, and the phone didn’t wait for it. Each later push arrived as usual.',
    },
  }),
  ask.transfer('missed-webhook', 'An order that stays unpaid', {
    situation:
      'A payment provider pushes each status change to your shop, and gives up after three attempts. You can also ask it for a payment’s status.',
    question: 'Which change repairs such orders cheaply, however long the shop was down?',
    exhibit: exhibit.log('Merged log', [
      '14:00 shop      order 81: awaiting payment',
      '14:01 shop      down',
      '14:02 provider  push "81 paid": failed',
      '14:04 provider  push "81 paid": failed',
      '14:08 provider  push "81 paid": gave up',
      '14:20 shop      up',
      '18:00 shop      order 81: awaiting payment',
    ]),
    section: 'Push for speed, and poll to repair',
    hints: ['To the shop, how does a lost push differ from a customer who hasn’t paid?'],
    reason: 'Push for speed, and poll rarely to repair what push has missed.',
    options: [
      answer('reconcile', 'Ask about the open orders every 10 minutes.').right(
        'The shop finds the missed change soon after it is back, with few requests.',
      ),
      answer('poll-all', 'Ask about every order once per second.').wrong(
        'Asking every second finds the change, but you pay for a huge number of answers that say nothing new.',
      ),
      answer('more-attempts', 'Have the provider make six attempts instead of three.').wrong(
        'Six attempts cover a longer outage, but not every outage. After the last attempt, the shop still hears nothing.',
      ),
      answer('cancel', 'Cancel orders that get no push within an hour.').wrong(
        'Silence doesn’t mean unpaid. This customer has paid, and would lose the order.',
      ),
    ],
  }),
  ask.breakingPoint('busy-courier', 'A courier with more to report', variants.withReports, {
    situation:
      'Polling every 10 s costs the shop $10.80 per minute. To save money, the tracker now pushes each report, and the phone polls only every 30 s. A push costs as much as an answer.',
    question: 'What is the smallest number of reports per minute that makes the bill higher than before?',
    section: 'Push for speed, and poll to repair',
    hints: ['How many messages did the tracker send per minute? Which does it send now?'],
    reason:
      'The old bill paid for 6 answers. That now pays for 2 answers and 4 pushes. Push saves money only while changes are rare.',
    label: 'Reports per minute',
    unit: '',
    from: 1,
    to: 8,
    step: 1,
    key: 5,
    mistakes: { 'forgets the polls': 6 },
    safe: {
      text: 'The bill is at most $10.80',
      checks: [run.counts('dollars', { atMost: 10.8 })],
      because: 'Those pushes and the 2 answers are still no more than the 6 answers of before.',
    },
    broken: {
      text: 'The bill is over $10.80',
      checks: [run.counts('dollars', { atLeast: 10.9 })],
      because: 'Fewer reports are enough: the shop pays for each push, and still for 2 answers per minute.',
    },
  }),
  ask.transfer('flag-polling', 'The bill for feature flags', {
    situation:
      'You pay for each byte that the flag server sends. The file changes about twice per day. Servers must have a change within 15 s, even if a single message gets lost.',
    question: 'Which change saves the most and still meets that goal?',
    exhibit: exhibit.config('flags-client.yaml', [
      'servers: 2000',
      'poll_every: 5s',
      'reply: the whole file  # 500 kB',
      'compress: false        # would be 100 kB',
    ]),
    section: 'Push for speed, and poll to repair',
    hints: ['How many of the replies contain something new?'],
    reason:
      'Make “nothing has changed” cheap to say. Then you can still ask often enough to repair a lost message.',
    options: [
      answer('not-modified', 'Reply “not modified” if the file is unchanged.').right(
        'Almost every reply shrinks to a few headers, and the next poll still repairs a lost reply.',
      ),
      answer('compress', 'Compress the file in each reply.').wrong(
        'Compression saves 80 %, but you still send 40 MB per second. You can save much more.',
      ),
      answer('slower', 'Poll every 10 minutes instead.').wrong(
        'Polling so rarely is cheap, but a change can take 10 minutes to arrive.',
      ),
      answer('push', 'Push each change once, and stop polling.').wrong(
        'Push alone is cheap, but a server that misses the message keeps the old flags until the next change.',
      ),
    ],
  }),
];
