import {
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
  hasNoNews,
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
const hasGoneBack = run.hasFacts({ wasOverwritten: true });
const hasNoReport = run.has({ type: 'persisted', key: 'latest' }, 0);
const isUnseen = run.counts('unseen', { atLeast: 1 });
const isLate = run.counts('late', { atLeast: 2.1 });
const getsAllNews = run.counts('news', 3);
const hasAllReports = run.has({ type: 'persisted', key: 'latest' }, 3);
const isSilent = run.counts('messages', 0);
const isPollDisturbed = anyOf(...['question', 'answer', 'not modified'].map(disturbed));
const isUntested = [
  getsAllNews,
  isPushing,
  isConditional,
  not(anyOf(used('slider'), isPollDisturbed, disturbed('change'))),
];

export default defineSandbox({
  replays: 'pay-for-nothing',
  attack: ['crash courier', 'slider 1'],
  rules: 'Try to raise the bill above $50 now, or to mislead Nora.',
  healthy: 'Each report is pushed at once, and a poll without news gets only a short “304”.',
  scenario: shop,
  variant: { knobs: { delivery: 'both' }, params: { hasConditionalPolls: true } },
  slider: 'poll-interval',
  timeline,
  settleUs: 11 * second,
  switches: [
    {
      id: 'conditional',
      label: '304 for no news',
      off: { params: { hasConditionalPolls: false } },
      attack: ['off conditional', 'crash courier', 'slider 1'],
    },
    {
      id: 'push',
      label: 'Push each change',
      off: { knobs: { delivery: 'poll' } },
      attack: ['off push', 'slider 10'],
      isAboutPrice: true,
    },
    {
      id: 'numbers',
      label: 'Ignore older updates',
      off: { params: { ignoresOlderUpdates: false } },
      attack: [
        'off numbers',
        'slider 9',
        'cut phone tracker from 8000ms to 13000ms',
        'delay phone tracker 6000ms from 17000ms to 26000ms',
      ],
    },
  ],
  outcomes: [
    {
      when: [hasGoneBack],
      text: 'An old status came back',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'annoyed', says: 'Going back?' },
    },
    {
      when: [isExpensive],
      text: 'The bill is {price}',
      status: 'violated',
      limit: 'A 304 helps only once the phone has the latest page.',
    },
    {
      when: [hasNoNews, anyOf(isUnseen, isSilent)],
      text: '{price}, but Nora got no news',
      status: 'uncovered',
    },
    {
      when: [isUnseen],
      text: 'Nora is still waiting for news',
      status: 'uncovered',
      reaction: { person: 'Nora', mood: 'waiting', says: 'Still not here?' },
    },
    { when: [not(hasNoReport), not(getsAllNews)], text: 'Nora got {news} of 3 reports', status: 'uncovered' },
    { when: isUntested, text: '{price}, and news within {late} s', status: 'untested' },
    { when: [getsAllNews, isLate], text: 'News came {late} s late', status: 'degraded' },
    { when: [not(isConditional)], text: 'The bill is {price}', status: 'degraded' },
    { when: [hasNoReport], text: 'The bill is only {price}', status: 'ok' },
    { when: [getsAllNews], text: '{price}, and news within {late} s', status: 'ok' },
  ],
  reasons: [
    {
      ...say('A newer update overtook an older answer, and the phone showed what came last.', hasGoneBack),
      keyMoment: keyMoment(
        { after: phoneGets('nearby') },
        'Nora sees “nearby”, but an older answer is still coming.',
        shows('nearby'),
        now.waiting('answer'),
        not(run.has({ type: 'sent', kind: 'answer', contains: 'nearby' })),
      ),
    },
    {
      ...say(
        'Each of the tracker’s {messages} messages was a whole page of 20 kB, with or without news.',
        isExpensive,
        not(isConditional),
      ),
      keyMoment: keyMoment(
        { after: answer(25) },
        'Yet another poll gets the whole page, for $1.80.',
        run.has(answer(25)),
      ),
    },
    {
      ...say(
        'The phone gets a 304 only if it has the latest page. Until that page arrived, each poll fetched it again.',
        isExpensive,
      ),
      keyMoment: keyMoment(
        { after: answer(4) },
        'The phone is behind, so poll after poll gets the whole page.',
        run.has(answer(4)),
      ),
    },
    say(
      'The tracker sent nothing, so there is nothing to pay. The fixes need a tracker that can reach Nora.',
      isSilent,
    ),
    say(
      'Each “no news” was a cheap 304. But no report reached the tracker, and the fixes don’t repeat lost reports.',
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
        'The tracker had no news, so each answer was a “304” of only 0.5 kB, instead of 20 kB.',
        hasNoReport,
        isConditional,
      ),
      keyMoment: keyMoment(
        { after: { type: 'sent', kind: 'not modified' } },
        'There is no news, so the tracker sends only a tiny “304”.',
        hasNoReport,
      ),
    },
    say(
      'The tracker had no news, but each answer was a whole page. More polls would cost more.',
      hasNoReport,
    ),
    say(
      'The tracker has the last report, but Nora doesn’t. Pushes and polls help only if they get through.',
      isUnseen,
    ),
    say(
      'The courier was down, and didn’t send every report. The fixes only pass on what the tracker knows.',
      not(hasAllReports),
    ),
    say(
      'A newer report replaced one that hadn’t reached Nora. A poll brings only the latest status.',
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
        'Without push, each report waits at the tracker until a poll gets through.',
        not(isPushing),
        anyOf(isLate, isConditional),
      ),
      keyMoment: waitsForPoll('on its way'),
    },
    say(
      'Each report was pushed at once, but a push can’t make a slow link faster.',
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
        'Each report was pushed at once, so Nora didn’t need the polls. A “304” costs less than 5 cents.',
      ),
      keyMoment: pushesAtOnce,
    },
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With push on, make Nora wait 9 s for news by losing one push.',
      when: [
        isPushing,
        losesPush,
        getsAllNews,
        run.has({ type: 'dropped' }, 1),
        run.counts('late', { atLeast: 9 }),
      ],
      hint: 'Let the courier report again. The next poll repairs a lost push, so poll rarely, and lose a push just after a poll.',
      solution: ['slider 10', 'cut phone tracker from 11000ms to 15000ms'],
    },
    {
      id: 'bill-despite-304',
      text: 'With every fix on, raise the bill above $50.',
      when: [isExpensive, not(used('off'))],
      hint: 'A poll gets the whole page if the phone lacks the latest report. Let many polls leave before each report reaches Nora.',
      solution: ['slider 1', 'delay phone tracker 6000ms'],
    },
  ],
});
