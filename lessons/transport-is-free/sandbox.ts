import {
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  not,
  now,
  run,
  say,
  second,
  used,
} from '#/course/author';
import {
  answer,
  goesBack,
  hasGoneBack,
  isExpensive,
  losesPush,
  missesPush,
  phoneGets,
  pushesAtOnce,
  shows,
  waitsForPoll,
} from './conditions';
import { shop } from './scenario';
import timeline from './timeline';

const isConditional = now.params({ hasConditionalPolls: true });
const isPushing = now.params({ delivery: 'both' });
const hasNoReport = run.has({ type: 'persisted', key: 'latest' }, 0);
const isUnseen = run.counts('unseen', { atLeast: 1 });
const isLate = run.counts('late', { atLeast: 2.1 });
const getsAllNews = run.counts('news', 3);
const sendsAllReports = run.has({ type: 'sent', kind: 'report' }, 3);
const isInformed = allOf(getsAllNews, not(isLate));
const isSilent = run.counts('messages', 0);
const isPollDisturbed = anyOf(...['question', 'answer', 'not modified'].map(disturbed));
/** At these intervals, one minute costs under $50, even if every answer is a whole page. */
const pollsRarely = not(anyOf(...[1, 2].map((seconds) => now.params({ pollIntervalUs: seconds * second }))));
const isUntested = [
  not(isLate),
  getsAllNews,
  isPushing,
  isConditional,
  not(anyOf(used('slider'), isPollDisturbed, disturbed('change'))),
];

const latePush = { ...phoneGets('on its way'), kind: 'change' };
const showsOldStatus = keyMoment(
  { after: goesBack },
  'A late update arrives, and Nora sees an old status again.',
  hasGoneBack,
);
const sendsNotModified = keyMoment(
  { after: { type: 'sent', kind: 'not modified' } },
  'There is no news, so the tracker sends only a tiny “304”.',
  hasNoReport,
);

export default defineSandbox({
  replays: 'pay-for-nothing',
  attack: ['crash courier', 'slider 1'],
  rules: 'Try to raise the bill above $50, or make a status go back.',
  healthy: 'Each report is pushed at once, and a poll without news gets only a short “304”.',
  scenario: shop,
  variant: { knobs: { delivery: 'both' }, params: { hasConditionalPolls: true } },
  slider: 'poll-interval',
  timeline,
  settleUs: 11 * second,
  switches: [
    {
      id: 'push',
      label: 'Push each change',
      off: { knobs: { delivery: 'poll' } },
      attack: ['off push', 'slider 10'],
      round: {
        goal: 'The tracker now only answers polls. Make Nora’s news at least 8 s late.',
        start: ['off push', 'slider 1'],
        prompt: 'Polls cost money. Drag the slider to make the phone ask less often.',
        harm: [run.counts('late', { atLeast: 8 })],
        misses: [
          say(
            'Each report waited for the next poll, but news was at most {late} s late. Let the phone ask less often.',
            getsAllNews,
          ),
        ],
        breaks: [
          {
            ...say(
              'The tracker had the news, but had to wait for the next poll. Fewer polls cost less, but Nora knows later.',
              not(isPushing),
            ),
            keyMoment: waitsForPoll('on its way'),
          },
        ],
        cures: [
          {
            ...say(
              'The tracker sent each report without being asked. News took only {late} s, although the phone polled just as rarely.',
              isInformed,
              run.has({ type: 'sent', kind: 'change' }, 3),
            ),
            keyMoment: pushesAtOnce,
          },
        ],
      },
    },
    {
      id: 'conditional',
      label: '304 for no news',
      off: { params: { hasConditionalPolls: false } },
      attack: ['off conditional', 'slider 1'],
      round: {
        goal: 'Every poll gets the whole page again, even if nothing has changed.',
        prompt: 'The phone asks every second, but the courier has only 3 reports. Watch the bill.',
        cures: [
          {
            ...say(
              'Each poll without news got a “304” of 0.5 kB, instead of a page of 20 kB. So the bill was only {price}.',
              run.has({ type: 'sent', kind: 'not modified' }),
              isConditional,
            ),
            keyMoment: sendsNotModified,
          },
        ],
      },
    },
    {
      id: 'numbers',
      label: 'Ignore older updates',
      off: { params: { ignoresOlderUpdates: false } },
      attack: ['off numbers', 'late change 1 tracker>phone 22000ms'],
      round: {
        goal: 'The phone shows whichever update came last. Make Nora’s status go back.',
        start: ['off numbers', 'late change 1 tracker>phone 1000ms'],
        prompt: 'The first push, “on its way”, is a little late. Drag the head of its arrow to the right.',
        timeline: {
          ...timeline,
          marks: [
            {
              on: latePush,
              label: 'ignores it',
              when: [run.inOrder(phoneGets('nearby'), latePush), not(hasGoneBack)],
            },
            ...timeline.marks,
          ],
        },
        misses: [
          say(
            'The news was late, but Nora had no newer status to lose. Can this push arrive after “nearby”?',
            run.inOrder(latePush, phoneGets('nearby')),
          ),
        ],
        breaks: [
          {
            ...say(
              '“Nearby” overtook your late push. The phone showed what came last, so Nora saw “on its way” again.',
              run.inOrder(phoneGets('nearby'), latePush),
            ),
            keyMoment: showsOldStatus,
          },
        ],
        cures: [
          {
            ...say(
              'The late push had a lower number than “nearby”, so the phone ignored it. A poll had brought that news, {late} s late.',
              run.inOrder(phoneGets('nearby'), latePush),
              getsAllNews,
            ),
            keyMoment: keyMoment(
              { after: latePush },
              'The old push has arrived, but Nora keeps her newer status.',
              anyOf(shows('nearby'), shows('at the door')),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'At most $50, and no status goes back',
    keptIf: not(anyOf(hasGoneBack, isExpensive)),
    failures: [
      {
        ...say('An old status came back', hasGoneBack),
        reaction: { person: 'Nora', mood: 'annoyed', says: 'Going back?' },
      },
      say('The bill was {price}'),
    ],
  },
  price: {
    text: 'Nora sees all 3 reports within 2 s',
    covers: ['the latest report is shown'],
    keptIf: isInformed,
    failures: [say('Nora got {news} of 3 reports', not(getsAllNews)), say('News came {late} s late')],
  },
  reasons: [
    {
      ...say(
        'The restarted phone had forgotten the newer status, so it showed an older update that came late.',
        hasGoneBack,
        run.has(goesBack, 0),
      ),
      unreached:
        'The sample lacks it: late change 1 tracker>phone 26000ms, crash phone from 33000ms to 34000ms.',
    },
    ...[
      say(
        'News was held up on its way to Nora. An older update arrived after a newer one, and the phone showed what came last.',
        hasGoneBack,
        not(isInformed),
      ),
      say('A newer update overtook an older one, and the phone showed what came last.', hasGoneBack),
    ].map((reason) => ({
      ...reason,
      keyMoment: showsOldStatus,
    })),
    {
      ...say(
        'Your fault held things up, so the run lasted over a minute. The phone kept polling, and each answer is on the bill.',
        isExpensive,
        pollsRarely,
      ),
      unreached: 'The sample lacks it: off conditional, slider 3, late change 3 tracker>phone 60000ms.',
    },
    ...[
      say(
        'No report reached the tracker, but each of its {messages} answers was still a whole page of 20 kB.',
        hasNoReport,
      ),
      say(
        'Each of the tracker’s {messages} messages was a whole page of 20 kB. Still, a report was missed, or had to wait.',
        not(isInformed),
      ),
      say('Each of the tracker’s {messages} messages was a whole page of 20 kB, with or without news.'),
    ].map(({ text, when }) => ({
      ...say(text, isExpensive, not(isConditional), ...when),
      keyMoment: keyMoment(
        { after: answer(25) },
        'Yet another poll gets the whole page, for $1.80.',
        run.has(answer(25)),
      ),
    })),
    {
      ...say(
        'The phone gets a 304 only if it has the latest page. Until that page arrived, each poll fetched it again.',
        isExpensive,
      ),
      unreached: 'The sample lacks it: slider 1, delay phone tracker 6000ms.',
      keyMoment: keyMoment(
        { after: answer(4) },
        'The phone is behind, so poll after poll gets the whole page.',
        run.has(answer(4)),
      ),
    },
    say('The tracker sent nothing, so there is nothing to pay, and Nora hears nothing.', isSilent),
    say(
      'Each “no news” was a cheap 304. But no report reached the tracker, and nothing repeats lost reports.',
      hasNoReport,
      isUnseen,
      isConditional,
    ),
    say(
      'A report never reached the tracker. Polls repair only what is lost between the tracker and Nora.',
      run.has({ type: 'dropped', kind: 'report' }),
    ),
    {
      ...say(
        'The courier sent no report, so each answer was a “304” of only 0.5 kB, instead of 20 kB.',
        hasNoReport,
        isConditional,
      ),
      keyMoment: sendsNotModified,
    },
    say(
      'The courier sent no report, but each answer was a whole page. More polls would cost more.',
      hasNoReport,
    ),
    say(
      'The tracker has the last report, but Nora doesn’t. Pushes and polls help only if they get through.',
      isUnseen,
    ),
    say('The courier was down, and didn’t send every report.', not(sendsAllReports)),
    say(
      'A newer report replaced one that hadn’t reached Nora yet. The tracker keeps only the latest status.',
      not(getsAllNews),
    ),
    say(
      'No push or poll was lost or delayed. Try losing a push, or let the phone ask more often.',
      ...isUntested,
    ),
    {
      ...say('A push was lost, and the phone couldn’t notice. A later poll fetched that report.', losesPush),
      keyMoment: missesPush,
    },
    {
      ...say(
        'Without push, each report waits at the tracker until a poll gets through. Any delay comes on top of that.',
        not(isPushing),
        anyOf(isLate, isConditional),
      ),
      keyMoment: waitsForPoll('on its way'),
    },
    say(
      'Each report was pushed at once, but a push can’t make a slow message faster.',
      isLate,
      anyOf(disturbed('change'), disturbed('report'), not(run.has({ type: 'crashed', node: 'courier' }))),
    ),
    say('The courier was down, and reported late. The tracker then pushed the news at once.', isLate),
    say(
      'Without 304s, each of the tracker’s {messages} messages was a whole page. More polls would cost more.',
      not(isConditional),
    ),
    {
      ...say(
        'Each report was pushed at once. A poll without news gets only a “304”, which costs less than 5 cents.',
      ),
      keyMoment: pushesAtOnce,
    },
  ],
});
