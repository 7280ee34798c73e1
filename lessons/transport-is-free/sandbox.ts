import { anyOf, defineSandbox, not, now, run, say, second, used } from '#/course/author';
import { shop } from './scenario';
import timeline from './timeline';

const isConditional = now.params({ hasConditionalPolls: true });
const isPushing = now.params({ delivery: 'both' });
const hasGoneBack = run.hasFacts({ wasOverwritten: true });
const isExpensive = run.counts('dollars', { atLeast: 50 });
const hasNoReport = run.has({ type: 'persisted', key: 'latest' }, 0);
const isUnseen = run.counts('unseen', { atLeast: 1 });
const isLate = run.counts('late', { atLeast: 2.1 });
const getsAllNews = run.counts('news', 3);
const losesPush = run.has({ type: 'dropped', kind: 'change' });
const isPushedAtOnce = [isPushing, getsAllNews, run.counts('late', { atMost: 5 })];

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
    { id: 'conditional', label: '304 for no news', off: { params: { hasConditionalPolls: false } } },
    { id: 'push', label: 'Push each change', off: { knobs: { delivery: 'poll' } } },
    { id: 'numbers', label: 'Ignore older updates', off: { params: { ignoresOlderUpdates: false } } },
  ],
  outcomes: [
    {
      when: [hasGoneBack],
      text: 'An old status came back',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'annoyed', says: 'Going back?' },
    },
    { when: [isExpensive], text: 'The bill is over $50', status: 'violated' },
    { when: [hasNoReport, not(isUnseen)], text: 'The bill stays under $50', status: 'ok' },
    { when: [hasNoReport], text: 'Under $50, but no news', status: 'degraded' },
    {
      when: [isUnseen],
      text: 'Nora lacks the last report',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'waiting', says: 'Still not here?' },
    },
    { when: [not(getsAllNews)], text: 'Nora got {news} of 3 reports', status: 'degraded' },
    { when: [isLate], text: 'News came {late} s late', status: 'degraded' },
    { when: [getsAllNews], text: 'News came within {late} s', status: 'ok' },
  ],
  reasons: [
    say('An older update arrived after a newer one, and the phone showed what came last.', hasGoneBack),
    say(
      'Each of the tracker’s {messages} messages was a whole page of 20 kB, with or without news.',
      isExpensive,
      not(isConditional),
    ),
    say('The tracker sent nothing, so there is nothing to pay.', hasNoReport, run.counts('messages', 0)),
    say(
      'The tracker had no report, and said so {messages} times. But each “304” has only 0.5 kB instead of 20 kB.',
      hasNoReport,
      isConditional,
    ),
    say('The tracker had no report, but sent its whole page {messages} times.', hasNoReport),
    say(
      'A push was lost, and the phone couldn’t notice. A later poll fetched that report.',
      losesPush,
      getsAllNews,
    ),
    say(
      'Without push, each report waits at the tracker until the phone’s next question.',
      not(isPushing),
      getsAllNews,
      anyOf(run.counts('late', { atMost: 5 }), run.has({ type: 'command' }, 0)),
    ),
    say(
      'No news waited for a poll, but a push can’t make a slow link faster.',
      ...isPushedAtOnce,
      isLate,
      not(used('crash')),
    ),
    say(
      'Each report was pushed as soon as the tracker had it, so no news waited for a poll.',
      ...isPushedAtOnce,
    ),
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
      id: 'sandbox-2',
      text: 'Make Nora’s phone go back to an older status.',
      when: [hasGoneBack],
      hint: 'Keep only push on. Delay Nora’s link by 6 s, and end the delay at 47 s, so that the last push overtakes an answer.',
      solution: ['off numbers', 'off conditional', 'delay phone tracker 6000ms from 0ms to 47000ms'],
    },
  ],
});
