import {
  anyOf,
  bothWays,
  breaks,
  cut,
  definePuzzles,
  goal,
  heal,
  keyMoment,
  not,
  now,
  run,
  say,
  sayTiming,
  second,
  sliderChoice,
  used,
} from '#/course/author';
import { createReport } from '#/protocols/live-updates/scenarios/transport-is-free';
import {
  answer,
  hasNoNews,
  isExpensive,
  missesPush,
  phoneGets,
  pushesAtOnce,
  shows,
  trackerKnows,
  waitsForPoll,
} from './conditions';
import scenario, { shop } from './scenario';
import timeline from './timeline';

/** Longer than the run. */
const NEVER_SECONDS = 600;
const onlyPolls = now.params({ delivery: 'poll' });
const bill = { number: 'dollars', label: 'Bill in $', atMost: 20 };
const usualWait = { number: 'late', label: 'Wait', unit: 's', atMost: 2 };
const longestWait = { ...usualWait, atMost: 10 };
const unseen = { number: 'unseen', label: 'News unseen', atMost: 0 };
const phoneLinks = bothWays('phone', 'tracker');

export default definePuzzles(
  {
    kind: 'live',
    id: 'pay-for-nothing',
    title: 'Make the shop pay for nothing',
    situation:
      'Nora’s phone asks a shop’s tracker where her pizza is. The shop pays for every byte that the tracker sends. The bill is for a million such customers.',
    rules: 'Raise the bill above $50 while Nora gets no news.',
    concept: 'The cost of polling',
    hints: [
      'You need two changes. Where does news come from, and what makes the tracker send an answer?',
      'Stop the courier’s reports, and let the phone ask more often.',
    ],
    scenario: shop,
    healthy: 'The phone asks every 5 s, and Nora gets all three of the courier’s reports.',
    slider: 'poll-interval',
    timeline,
    settleUs: 11 * second,
    goal: [isExpensive, hasNoNews],
    solution: ['crash courier', 'slider 1'],
    outcomes: [
      {
        when: [hasNoNews],
        text: '{price}, and no news',
        status: 'degraded',
        reaction: { person: 'Nora', mood: 'annoyed', says: 'Where’s my pizza?' },
      },
      { when: [not(run.hasStatus('ok'))], text: '{price}, and Nora got news', status: 'degraded' },
      { when: [not(hasNoNews)], text: '{price}, and Nora got news', status: 'ok' },
    ],
    explanations: [
      {
        ...say(
          'The tracker sent {messages} answers. Nora learned nothing from them, but each was on the bill.',
        ),
        keyMoment: keyMoment(
          { after: answer(28) },
          'One more answer takes the bill above $50. Still no news.',
          isExpensive,
          hasNoNews,
        ),
      },
    ],
    misses: [
      say(
        'The crashed tracker sent no answers, and the shop pays only for what it sends.',
        run.counts('messages', 0),
        run.has({ type: 'dropped', kind: 'question', reason: 'receiver down' }),
      ),
      say(
        'No question reached the tracker, so it sent nothing that the shop must pay for.',
        run.counts('messages', 0),
      ),
      say(
        '$50 takes 28 answers, and the tracker sent only {messages}. A question that you stop costs nothing.',
        hasNoNews,
        anyOf(run.has({ type: 'dropped', kind: 'question' }), used('crash phone')),
      ),
      say(
        'Nora got no news, but $50 takes 28 answers, and the tracker sent {messages}. What would make it send more?',
        hasNoNews,
      ),
      sayTiming(
        'The bill is high enough, but the courier reported before or after your crash.',
        isExpensive,
        used('crash courier'),
      ),
      say('The bill is high enough, but {news} of the courier’s reports still reached Nora.', isExpensive),
      say(
        'Your delay stopped no report, and a slow answer costs the same $1.80. How can you get more answers?',
        used('delay'),
        run.counts('news', 3),
        not(used('slider')),
      ),
      say(
        'The phone simply asked again after the loss, and got all 3 reports. Can you stop them earlier?',
        run.counts('news', 3),
        run.inOrder({ type: 'dropped' }, phoneGets('at the door')),
        not(anyOf(used('slider'), used('crash'))),
      ),
      say(
        'Nora must get no report, but she got {news}. And $50 takes 28 answers, but the tracker sent only {messages}.',
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'cheap-and-fresh',
    title: 'Make the news cheap and quick',
    situation:
      'A courier reports to a tracker three times in a minute. Each message from the tracker to Nora adds $1.80 to the bill. In the second test, her phone is offline for a second.',
    rules: 'Get each report to Nora within 2 s, for at most $20. If she is briefly offline, you have 10 s.',
    concept: 'Push for speed, poll to repair',
    hints: [
      'Who knows first that there is news? And who can find out that a message never arrived?',
      'Let the tracker send each change, and spend the rest of the $20 on questions.',
    ],
    scenario,
    timeline,
    choices: [
      sliderChoice('Phone asks', [1, 2, 5, 10, 15, 30, NEVER_SECONDS], 1, (seconds) => [
        seconds === NEVER_SECONDS ? 'never' : `every ${seconds} s`,
        { params: { pollIntervalUs: seconds * second } },
      ]),
      {
        label: 'Tracker',
        options: [
          { id: 'answers', label: 'Only answers', variant: {} },
          { id: 'pushes', label: 'Also sends news', variant: { knobs: { delivery: 'both' } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Normal',
        limits: [bill, usualWait],
        outcomes: [
          {
            when: [not(hasNoNews), anyOf(breaks(bill), breaks(usualWait))],
            text: '{price}, and news within {late} s',
            status: 'degraded',
          },
        ],
        failures: [
          say('The phone never asks, and the tracker only answers. One of them must speak first.', hasNoNews),
          say(
            'The tracker sent {messages} messages, and only {news} of them had news. The shop pays for them all.',
            breaks(bill),
          ),
          say(
            'That is cheap enough. But the tracker had the news long before the phone’s next question.',
            breaks(usualWait),
          ),
        ],
        success: 'The tracker sent each change at once, so no news had to wait for a question.',
        keyMoments: [
          keyMoment(
            { after: answer(11) },
            'Yet another answer leaves, and the shop pays for each one.',
            now.waiting('answer'),
          ),
          waitsForPoll('on its way'),
          pushesAtOnce,
        ],
      },
      {
        title: 'Briefly offline',
        variant: {
          script: [
            { at: 48.5 * second, command: cut(phoneLinks) },
            { at: 49.5 * second, command: heal(phoneLinks) },
          ],
        },
        limits: [longestWait, unseen],
        outcomes: [
          {
            when: [breaks(longestWait), run.counts('unseen', 0)],
            text: 'Nora waited {late} s for news',
            status: 'degraded',
          },
        ],
        failures: [
          say(
            'The phone learns of a change only when it asks, and it didn’t ask in time.',
            breaks(longestWait),
            onlyPolls,
          ),
          say('“At the door” was lost. The phone can’t notice that, and it never asks.', breaks(unseen)),
          say(
            '“At the door” was lost. The phone got it when it next asked, but that was too late.',
            breaks(longestWait),
          ),
        ],
        success: 'When the phone was back online, its next question fetched “at the door”.',
        keyMoments: [missesPush, waitsForPoll('at the door')],
      },
    ],
    outcomes: [
      {
        when: [run.counts('unseen', { atLeast: 1 })],
        text: 'The pizza gets cold',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'waiting', says: 'Still not here?' },
      },
      { when: [run.counts('unseen', 0)], text: '{price}, and news within {late} s', status: 'ok' },
    ],
    explanation:
      'Sending each change at once is quick and cheap, but a lost change looks like no news. A rare question finds out what the phone has missed.',
  },
  {
    kind: 'break',
    id: 'undo-the-push',
    replaces: ['cheap-live-map'],
    title: 'Leave the courier at the door',
    situation:
      'A courier will report “on its way”, “nearby” and “at the door”. The tracker pushes each report to Nora’s phone, which also polls (“news?”). The phone shows what arrived last.',
    rules:
      'Make Nora see “on its way” when the courier is at the door. <Term name="push">Pushes</Term> arrive at once. The <Term name="polling">poll</Term> and its answer wait for your tap.',
    concept: 'A poll races with a push',
    hints: [
      'Pushes arrive at once, but you decide when the poll and its answer arrive.',
      'An answer says what the tracker knew when the poll arrived. Is that still true when the answer arrives?',
    ],
    scenario,
    variant: {
      knobs: { delivery: 'both', 'poll-interval': 30 },
      params: { ignoresOlderUpdates: false },
      workload: [
        createReport(0, 'picked up'),
        createReport(32 * second, 'on its way'),
        createReport(34 * second, 'nearby'),
        createReport(36 * second, 'at the door'),
      ],
    },
    network: { holds: ['question', 'answer'], untilUs: 40 * second, opening: ['wait'] },
    goals: [
      goal('The courier is at the door', 'The courier isn’t at the door', trackerKnows('at the door')),
      goal('Nora sees “on its way”', 'Nora doesn’t see “on its way”', shows('on its way')),
    ],
    explanations: [
      say(
        'The poll’s old answer arrived after a newer push, and replaced it until the next poll. Push and poll are two channels, with no order between them. Keep both, but number the updates, and let the phone ignore any that is older than what it shows.',
      ),
    ],
    deadEnds: [
      say('The tracker already knows “nearby”, so no answer will say “on its way”.', now.waiting('question')),
      say('The answer has arrived, and the next push will replace it.', not(now.waiting('answer'))),
      say('The tracker answered “picked up”, and an answer doesn’t change while it travels.'),
    ],
    outcomes: [
      {
        when: [run.hasFacts({ isOverwritten: true }), shows('on its way')],
        decidedBy: [{ type: 'delivered', kind: 'answer' }],
        text: 'An old answer replaced “at the door”',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'waiting', says: 'I’ll wait upstairs.' },
      },
      {
        when: [run.hasFacts({ isOverwritten: true })],
        decidedBy: [{ type: 'delivered', kind: 'answer' }],
        text: 'An old status is back, but not “on its way”',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'annoyed', says: 'Going back?' },
      },
      {
        when: [shows('at the door')],
        text: 'The newest status arrived last',
        status: 'ok',
        reaction: { person: 'Nora', mood: 'pleased', says: 'At the door? Coming!' },
      },
      { when: [not(trackerKnows('at the door'))], text: 'The courier isn’t at the door yet', status: 'ok' },
    ],
    fix: { variant: { params: { ignoresOlderUpdates: true } } },
  },
);
