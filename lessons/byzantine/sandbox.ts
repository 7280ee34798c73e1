import { defineSandbox, ms, not, now, run, say } from '#/course/author';
import {
  hack,
  hasLied,
  isDisobeyed,
  isMessageMissing,
  isSplit,
  isUndecided,
  twoBalances,
} from './conditions';
import scenario, { honest } from './scenario';
import { timelineWithD } from './timeline';

const hasFour = now.params({ hasFourthServer: true });
const paysNothing = run.counts('paying', 0);
const allPay = [not(isUndecided), run.hasFacts({ hasRefuser: false })];

export default defineSandbox({
  replays: 'split-the-bank',
  attack: ['action'],
  rules: 'Try to make the honest servers disagree now.',
  healthy: 'B, C and D each hear “pay” three times, and all of them pay.',
  scenario,
  variant: { knobs: { ...honest.knobs, 'fourth-server': true } },
  slider: 'loss',
  action: hack,
  settleUs: 200 * ms,
  timeline: timelineWithD,
  switches: [{ id: 'fourth', label: 'A fourth server votes', off: { knobs: { 'fourth-server': false } } }],
  outcomes: [
    { when: [isSplit], text: 'Honest servers disagree', status: 'violated', reaction: twoBalances },
    { when: [isDisobeyed], text: 'An honest order was refused', status: 'violated' },
    { when: [isUndecided], text: 'No conflict, but not all decided', status: 'degraded' },
    { when: [paysNothing], text: 'All agree not to pay', status: 'degraded' },
    { when: allPay, text: 'All agree to pay', status: 'ok' },
  ],
  reasons: [
    say(
      'A’s lie was one “don’t”, and a missing message counted as another. Four servers can outvote only one.',
      isSplit,
      hasFour,
      hasLied,
      run.has({ type: 'sent', kind: 'report', from: 'C' }),
    ),
    say(
      'A server missed at least two of its three versions, and silence counts as “don’t”. Late is as bad as lying.',
      isSplit,
      hasFour,
    ),
    say(
      'With three servers, nothing outvotes the lie. B and C each obeyed the order that it got.',
      isSplit,
      hasLied,
      run.has({ type: 'sent', kind: 'report', from: 'C' }),
    ),
    say(
      'B, C and D each counted “pay” twice and “don’t” once. They outvoted the lie without finding the liar.',
      ...allPay,
      hasLied,
      not(isMessageMissing),
    ),
    say(
      'A missing version counts as “don’t”, but each server still had two that say “pay”.',
      ...allPay,
      hasFour,
      isMessageMissing,
    ),
    say('Every version said “pay”, and arrived before its deadline.', ...allPay, not(isMessageMissing)),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Split the four servers with one lie, and exactly one lost message.',
      when: [isSplit, hasFour, hasLied, run.has({ type: 'dropped' }, 1)],
      hint: 'After the hack, each server has only two versions that say “pay”. Drop a report that carries one of them.',
      solution: ['action', 'drop report 1 D>B'],
    },
    {
      id: 'sandbox-2',
      text: 'Split the four servers without any lie.',
      when: [isSplit, hasFour, not(hasLied)],
      hint: 'Silence counts as “don’t”. How many of its three versions must a server miss?',
      solution: ['cut B C', 'cut B D'],
    },
  ],
});
