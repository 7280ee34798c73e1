import { answer, ask, claim, defineStory, drop, exhibit, ms, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** Polling returns sixty replies, of which only three contain an update. */
export const story = defineStory(variants.pollEverySecond, [
  step(
    'The phone asks every second',
    { type: 'sent', kind: 'answer' },
    { afterUs: 200 * ms, asks: 'Three updates alone cost $5.40. What will the minute cost?' },
  ).caption('Every second, the tracker sends its whole page, which says “not yet”.'),
  step('Answer 12 brings news', { type: 'sent', kind: 'answer', nth: 12 }, { afterUs: 200 * ms }).caption(
    'The twelfth answer brings news. It is no bigger than a “not yet”: each answer is the whole page of 20 kB.',
  ),
  step('$108 for three updates', { type: 'delivered', kind: 'answer', nth: 60 }, { answers: true }).caption(
    'Nothing has failed, and the pizza is at the door. But 57 of the 60 answers told Nora nothing new.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. What does one minute cost?' },
  {
    text: 'Set **Updates** to *push*, so that the tracker sends only changes. What happens to the bill?',
    answer: 'It falls to $5.40 per million customers, because the tracker sends only 3 messages.',
    knobs: { delivery: 'push' },
    numbers: { news: [3, 3] },
  },
  {
    text: 'The tracker pushes each change. Drop “at the door” on its way to Nora. Does she ever find out?',
    answer: 'No: the tracker sends each change only once, and her phone never asks.',
    setup: { delivery: 'push' },
    atUs: 48_800 * ms,
    commands: [{ verb: 'drop', nodes: ['phone'] }],
    numbers: { unseen: [1, 3] },
  },
  {
    text: 'That message is lost again. Set **Updates** to *both*. Does the loss still matter, and what does that cost?',
    answer: 'A poll makes up for the loss, but polling every second raises the bill to $113.40.',
    setup: { delivery: 'push' },
    faults: [{ at: 48_800 * ms, command: drop({ from: 'tracker', to: 'phone', kind: 'change', nth: 3 }) }],
    knobs: { delivery: 'both' },
  },
];

export const claims = [
  claim.run('lossy-push', variants.pushOnLossyLink, {
    text: 'With push and 90 % loss, Nora never learns that her pizza is at the door.',
    checks: [run.violates('the latest report is shown')],
  }),
];

export const prediction = ask.predict('whole-bill', 'Sixty answers in a minute', variants.pollEverySecond, {
  replaces: ['bet'],
  question:
    'A phone asks 60 times in a minute. Three answers bring news, and for a million customers those three cost $5.40. What is the whole bill?',
  section: '“Not yet” costs as much as news',
  isScale: true,
  hints: [
    'What does the tracker send when nothing has changed?',
    'It sends the whole page again, with all of its 20 kB.',
    'Sixty answers cost 20 times as much as three.',
  ],
  reason: 'With polling, you pay for every answer, whether or not there is news.',
  options: [
    option('news', '$5.40', run.counts('dollars', 5.4))
      .because('$5.40 covers only the three answers with news. The shop also pays for the other 57.')
      .rightIf('the tracker sends only changes', variants.push),
    option('little-more', 'About $10', run.counts('dollars', 10.8))
      .because('A “not yet” isn’t a small message here: the tracker sends the whole page every time.')
      .rightIf('each answer has only 2 kB', variants.smallAnswers),
    option('all', 'About $100', run.counts('dollars', 108)).because(
      'All 60 answers have 20 kB, so they cost 20 times as much as the three with news.',
    ),
    option('both-ways', 'Over $200', run.counts('dollars', 216))
      .because(
        'The questions don’t double the bill. They are tiny, and the shop pays only for the data that it sends.',
      )
      .rightIf('each answer has 40 kB', variants.largeAnswers),
  ],
});

const pushArrives = (message: number) => run.has({ type: 'delivered', kind: 'change', message });
const pushIsLost = (message: number) => run.has({ type: 'dropped', kind: 'change', message });

export const quiz = [
  ask.predict('lost-push', 'One of three pushes is lost', variants.secondChangeLost, {
    question:
      'The tracker pushes each status once: “on its way”, “nearby”, “at the door”. Nora’s phone shows what it last got, and never polls. The second push is lost. What does it show in the end?',
    section: 'A lost push looks like no news',
    hints: ['Does any message reach the phone after the lost one?'],
    reason: 'With push alone, only the next change repairs a lost update, and there may be no next change.',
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
      question:
        'The tracker pushes three statuses, each once. Nora’s phone shows what it last got, and never polls. The first push is lost. Which statuses does Nora get to see?',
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
    question:
      'A payment provider pushes each status change to your shop, and gives up after three attempts. You can also ask it for a payment’s status. Which change repairs such orders cheaply, however long the shop was down?',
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
  ask.transfer('flag-polling', 'The bill for feature flags', {
    question:
      'You pay for each byte that the flag server sends. The file changes about twice per day. Servers must have a change within 15 s, even if a single message gets lost. Which change saves the most and still meets that goal?',
    exhibit: exhibit.config('flags-client.yaml', [
      'servers: 2000',
      'poll_every: 5s',
      'reply: the whole file  # 500 kB',
      'compress: false        # would be 100 kB',
    ]),
    section: 'Asking less often makes you late',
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
