import {
  adapt,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  used,
} from '#/course/author';
import { bobReads, isBobDone, isBroken, isConfirmed, readsStaleCopy, staleOutcome } from './conditions';
import scenario from './scenario';
import timeline from './timeline';

const forwards = now.params({ policy: 'leader' });
const hasEnded = (node: string, observation: 'error' | 'timeout') =>
  run.has({ type: 'completed', node, observation });
const relayedAnswer = { kind: 'answer', from: 'A', to: 'B' };
const error = { type: 'sent', kind: 'rejection' } as const;
const isAOn = run.has({ type: 'persisted', node: 'A' });
const isSlowed = anyOf(used('slider'), disturbed('forward'), disturbed(relayedAnswer));
const isUntested = [bobReads(1), not(isSlowed), not(disturbed('replicate'))];
const answersFromA = keyMoment(
  { after: { type: 'sent', ...relayedAnswer } },
  'B has asked A, which is on and answers 1.',
  isAOn,
);

export default defineSandbox({
  replays: 'expose-the-copy',
  attack: ['slider 80'],
  rules: 'Try to prove that there are two lamps now.',
  healthy: 'B passes Bob’s read on to A. Bob gets 1, and waits 80 ms instead of 40 ms.',
  scenario: adapt(scenario, { knobs: { latency: { label: 'A–B delay' } } }),
  variant: {
    knobs: { latency: 20, reads: 'leader' },
    params: { timeoutUs: 300 * ms, peerTimeoutUs: 125 * ms, resendUs: 0 },
  },
  slider: 'latency',
  settleUs: 800 * ms,
  timeline: { ...timeline, untilUs: 280 * ms },
  switches: [
    {
      id: 'forward',
      label: 'B forwards reads to A',
      off: { knobs: { reads: 'available' } },
      attack: ['off forward', 'slider 80'],
    },
  ],
  outcomes: [
    staleOutcome,
    {
      when: [not(isBobDone), not(hasEnded('bob', 'error'))],
      text: 'Nothing stale, but no answer',
      status: 'uncovered',
      reaction: { person: 'Bob', mood: 'annoyed', says: 'Is it on or not?' },
    },
    {
      when: [isBobDone, not(isConfirmed)],
      text: 'Nothing stale, but no “done”',
      status: 'uncovered',
      reaction: { person: 'Alice', mood: 'waiting', says: 'Did it work?' },
    },
    { when: isUntested, text: 'Bob read 1', status: 'untested' },
    {
      when: [hasEnded('bob', 'error')],
      text: 'Bob got an error',
      status: 'degraded',
      reaction: { person: 'Bob', mood: 'annoyed', says: 'Is it on or not?' },
    },
    { when: [forwards, isSlowed], text: 'Bob waited longer', status: 'degraded' },
    { when: [bobReads(0)], text: 'Bob’s 0 is allowed', status: 'ok' },
    { when: [bobReads(1)], text: 'Bob read 1', status: 'ok' },
  ],
  reasons: [
    {
      ...say('B answered from its own copy, which didn’t have Alice’s write.', isBroken),
      keyMoment: readsStaleCopy,
    },
    {
      ...say(
        'B got no reply from A in time, so it refused to guess. That is still linearizable.',
        hasEnded('bob', 'error'),
      ),
      keyMoment: keyMoment(
        { after: error },
        'B has no reply from A, so it sends Bob an error.',
        run.has(error),
      ),
    },
    say(
      'B was down when Bob’s read arrived. The fix prevents stale answers, but not silence.',
      run.has({ type: 'dropped', from: 'bob', reason: 'receiver down' }),
    ),
    say(
      'Bob gave up waiting. The fix prevents stale answers, but not silence, which linearizability allows.',
      hasEnded('bob', 'timeout'),
    ),
    say(
      'Bob crashed before he had an answer. The fix prevents stale answers, but not crashes.',
      not(isBobDone),
      run.has({ type: 'crashed', node: 'bob' }),
    ),
    say(
      'Alice’s write never reached A, so Bob’s 0 is right. The fix covers reads, but not lost writes.',
      bobReads(0),
      not(isAOn),
    ),
    say(
      'The fix doesn’t get Alice her answer. Until she has it, even a single lamp could give Bob 0.',
      bobReads(0),
      not(isConfirmed),
    ),
    {
      ...say(
        'Alice’s write hadn’t ended when Bob asked, so his read may come first, even on a single lamp.',
        bobReads(0),
        forwards,
      ),
      keyMoment: keyMoment(
        { after: { type: 'sent', ...relayedAnswer } },
        'Bob’s read has reached A first, so A answers 0.',
        not(isAOn),
      ),
    },
    say('B’s copy said 0. Luckily, Alice’s write hadn’t ended when Bob asked.', bobReads(0)),
    {
      ...say(
        'The fix doesn’t get Alice her answer. Bob still read her 1, which can happen on a single lamp too.',
        not(isConfirmed),
      ),
      keyMoment: keyMoment(
        { after: { type: 'completed', node: 'bob' } },
        'Bob has read Alice’s 1, but she hasn’t heard “done”.',
        bobReads(1),
        not(isConfirmed),
      ),
    },
    say(
      'No fault hit a message between A and B. Try delaying or dropping Alice’s write, its update or its “done”.',
      ...isUntested,
    ),
    {
      ...say('B asked A, which had the write, so B’s own copy didn’t matter.', forwards),
      keyMoment: answersFromA,
    },
    say('The update reached B before Bob’s read did. This time, he was lucky.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With the fix on, give Bob 0 and Alice “done”.',
      when: [forwards, bobReads(0), isConfirmed],
      hint: 'Alice starts first, but must she reach A first? Slow down her link.',
      solution: ['delay alice A 100ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Make Alice give up, but let Bob read her 1.',
      when: [hasEnded('alice', 'timeout'), bobReads(1)],
      hint: 'Let her write reach A. Which message can you stop after that?',
      solution: ['drop answer 1 A>alice'],
    },
  ],
});
