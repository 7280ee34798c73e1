import { adapt, defineSandbox, ms, not, now, run, say } from '#/course/author';
import { bobReads, isBobDone, isBroken, isConfirmed, staleOutcome } from './conditions';
import scenario from './scenario';
import timeline from './timeline';

const forwards = now.params({ policy: 'leader' });
const hasEnded = (node: string, observation: 'error' | 'timeout') =>
  run.has({ type: 'completed', node, observation });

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
  switches: [{ id: 'forward', label: 'B forwards reads to A', off: { knobs: { reads: 'available' } } }],
  outcomes: [
    staleOutcome,
    {
      when: [not(isBobDone)],
      text: 'Bob got no value',
      status: 'degraded',
      reaction: { person: 'Bob', mood: 'annoyed', says: 'Is it on or not?' },
    },
    {
      when: [not(isConfirmed)],
      text: 'Alice never heard “done”',
      status: 'degraded',
      reaction: { person: 'Alice', mood: 'waiting', says: 'Did it work?' },
    },
    { when: [bobReads(0)], text: 'Bob’s 0 is allowed', status: 'ok' },
    { when: [bobReads(1)], text: 'Bob read 1', status: 'ok' },
  ],
  reasons: [
    say('B answered from its own copy, which didn’t have Alice’s write.', isBroken),
    say(
      'B got no reply from A in time, so it sent an error instead of a guess. That is still linearizable.',
      hasEnded('bob', 'error'),
    ),
    say(
      'B was down when Bob’s read arrived, and he can ask no other server.',
      run.has({ type: 'dropped', from: 'bob', reason: 'receiver down' }),
    ),
    say(
      'No answer reached him in time. Linearizability forbids wrong answers, but it allows silence.',
      hasEnded('bob', 'timeout'),
    ),
    say('Bob crashed before he had an answer.', not(isBobDone), run.has({ type: 'crashed', node: 'bob' })),
    say('Her write hadn’t ended when Bob asked, so his 0 is allowed.', bobReads(0), not(isConfirmed)),
    say(
      'Alice’s write hadn’t ended when he asked, so his read may come first, even on a single lamp.',
      bobReads(0),
    ),
    say(
      'Bob still read her 1. A write without an answer may take effect, even on a single lamp.',
      not(isConfirmed),
    ),
    say(
      'B asked A, which had the write, so B’s own copy didn’t matter. Bob waited for that round trip.',
      forwards,
    ),
    say('The update reached B before Bob’s read did. This time, he was lucky.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'While B forwards reads, make Bob read 0 and Alice hear “done”.',
      when: [forwards, bobReads(0), isConfirmed],
      hint: 'Alice starts first, but must she reach A first? Slow down her link.',
      solution: ['delay alice A 100ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Make Alice give up on her write, and let Bob read her 1.',
      when: [hasEnded('alice', 'timeout'), bobReads(1)],
      hint: 'Let her write reach A. Which message can you stop after that?',
      solution: ['drop answer 1 A>alice'],
    },
  ],
});
