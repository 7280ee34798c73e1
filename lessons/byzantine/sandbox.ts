import {
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  sayTiming,
  used,
} from '#/course/author';
import {
  decides,
  decision,
  hack,
  hasLied,
  isDisobeyed,
  isMessageMissing,
  isSplit,
  isUndecided,
  outvotesA,
  tellsTwoStories,
  twoBalances,
} from './conditions';
import scenario, { honest } from './scenario';
import { timelineWithD } from './timeline';

const hasFour = now.params({ hasFourthServer: true });
const paysNothing = run.counts('paying', 0);
const allPay = [not(isUndecided), run.hasFacts({ hasRefuser: false })];
const hasCHeardLie = allOf(hasLied, run.has({ type: 'sent', kind: 'report', from: 'C' }));
/** A server that withholds an order is one faulty server too, which four would survive. */
const isSplitByA = [isSplit, not(hasFour), anyOf(hasCHeardLie, not(disturbed('report')))];
const isUntested = [...allPay, not(hasLied), not(isMessageMissing)];
const hasTooFewLeft = run.hasFacts({ isUndecidedTolerated: false });
const refusesAtDeadline = (node: string) => [
  decides(node, false),
  run.has({ type: 'timer fired', name: 'wait for reports', node }),
];

/** Returns a reason for each of these servers, for the runs in which silence has made it refuse. */
const explainRefusal = (
  nodes: readonly string[],
  getText: (node: string) => string,
  ...when: Parameters<typeof allOf>
) =>
  nodes.map((node) => ({
    ...say(getText(node), isSplit, ...refusesAtDeadline(node), ...when),
    keyMoment: keyMoment(
      { after: decision(node) },
      `The deadline passes, and ${node} counts “none” as “don’t”.`,
      ...refusesAtDeadline(node),
    ),
  }));

export default defineSandbox({
  replays: 'split-the-bank',
  attack: ['action'],
  rules: 'Try to split the honest servers.',
  healthy: 'B, C and D each hear “pay” three times, and all of them pay.',
  scenario,
  variant: { knobs: { ...honest.knobs, 'fourth-server': true } },
  slider: 'loss',
  action: hack,
  settleUs: 200 * ms,
  timeline: timelineWithD,
  switches: [
    {
      id: 'fourth',
      label: 'A fourth server votes',
      off: { knobs: { 'fourth-server': false } },
      attack: ['off fourth', 'action from 2ms'],
      round: {
        goal: 'Server D is left out. Make B and C disagree.',
        start: ['off fourth', 'action from 20ms'],
        prompt: 'Once it is hacked, A lies to C. Drag “Hack A” to a time at which that matters.',
        misses: [
          say(
            'Server A would lie to C now, but it has already sent “pay” to both servers. Hack it earlier.',
            not(hasLied),
            ...allPay,
          ),
        ],
        breaks: [
          {
            ...say(
              'B and C each had one “pay” and one “don’t”. In that tie, each obeyed A, so B paid and C didn’t.',
              hasCHeardLie,
              not(isMessageMissing),
              decides('B', true),
              decides('C', false),
            ),
            keyMoment: tellsTwoStories,
          },
        ],
        cures: [
          {
            ...say(
              'D’s report broke the tie. B, C and D each counted “pay” twice and “don’t” once, so all three paid.',
              ...allPay,
              hasLied,
              not(isMessageMissing),
            ),
            keyMoment: outvotesA,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Honest servers that decide all agree',
    keptIf: not(isSplit),
    failures: [{ ...say('Honest servers disagreed'), reaction: twoBalances }],
  },
  price: {
    text: 'Every honest server pays',
    covers: ['an honest order is followed'],
    keptIf: allOf(...allPay),
    failures: [
      say('A server refused to pay', isSplit),
      say('No server paid', paysNothing, not(hasTooFewLeft)),
      say('A server never decided'),
    ],
  },
  reasons: [
    {
      ...say(
        'With three servers, nothing outvotes the lie. B and C obeyed the different orders that they got.',
        ...isSplitByA,
        hasCHeardLie,
      ),
      keyMoment: tellsTwoStories,
    },
    ...explainRefusal(
      ['B', 'C'],
      (node) =>
        `${node} got no order in time, which counts as “don’t”. With three servers, nothing outvotes that.`,
      ...isSplitByA,
    ),
    ...explainRefusal(
      ['B', 'C', 'D'],
      (node) =>
        `${node} counted A’s lie as one “don’t”, and a missing version as another. Four servers cover only one fault.`,
      hasFour,
      hasCHeardLie,
      not(disturbed({ kind: 'report', from: 'C' })),
    ),
    ...explainRefusal(
      ['B', 'C', 'D'],
      (node) =>
        `${node} counted silence as “don’t”, and refused. The vote is safe only if honest messages arrive in time.`,
    ),
    say(
      'Crashes left at most one copy to decide, so no two decisions differ. The vote doesn’t cover that.',
      hasTooFewLeft,
    ),
    say(
      'Too many versions were missing, and counted as “don’t”. The vote covers one faulty server, not a bad network.',
      isDisobeyed,
    ),
    sayTiming(
      'Your hack began after A had sent its orders, so no server lied. Let it begin earlier.',
      ...isUntested,
      used('action'),
    ),
    say(
      'Every version arrived, and said “pay”, so there was nothing to outvote. Try hacking A.',
      ...isUntested,
    ),
    say(
      'No order came from A in time, and silence counts as “don’t”. The payment fails, but the copies agree.',
      run.hasFacts({ isOrderUnheard: true }),
    ),
    say(
      'Missing versions count as “don’t”, so too few said “pay”. The payment fails, but no two decisions differ.',
      paysNothing,
      hasFour,
    ),
    say(
      'By luck, A’s “pay” didn’t reach B in time, so B refused, like C. Three servers can’t outvote a lie.',
      paysNothing,
      hasLied,
    ),
    say(
      'One server crashed before it decided. The other two each still had two versions that say “pay”.',
      isUndecided,
      not(paysNothing),
    ),
    {
      ...say(
        'B, C and D each counted “pay” twice and “don’t” once. They outvoted the lie without finding the liar.',
        ...allPay,
        hasLied,
        not(isMessageMissing),
      ),
      keyMoment: outvotesA,
    },
    say(
      'A version missed its deadline, and counted as “don’t”. Each server still had two that say “pay”.',
      ...allPay,
      hasFour,
    ),
    say(
      'Luckily, A was honest: a report missed its deadline, so a server had a tie, and obeyed A.',
      ...allPay,
    ),
  ],
});
