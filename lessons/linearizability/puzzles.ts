import { anyOf, crash, definePuzzles, goal, invoke, ms, not, now, run, say } from '#/course/author';
import scenario from './scenario';

const write = { id: 'alice-writes', at: 0, node: 'alice', op: { f: 'write', value: 1 } };
const withBobAt = (at: number) => [write, { id: 'bob-reads', at, node: 'bob', op: { f: 'read' } }];
const aliceReads = { id: 'alice-reads', label: 'Let Alice read', commands: [invoke('alice', 'read')] };

const isConfirmed = run.endsWith('alice-writes', 'ok');
const isBroken = run.violates('linearizable');
const staleRead = {
  when: [run.counts('stale', { atLeast: 1 })],
  decidedBy: [
    { type: 'sent', kind: 'replicate' },
    { type: 'delivered', kind: 'read', to: 'B' },
  ],
  text: 'Bob read B’s old 0 after the 1 was “done”',
  status: 'violated',
} as const;

const isLampOn = now.node('A', { durable: { register: { cells: { '': { versions: [{ value: 1 }] } } } } });
const isAliceDone = run.has({ type: 'completed', node: 'alice', outcome: 'ok' });
const isBobDone = run.has({ type: 'completed', node: 'bob', outcome: 'ok' });
const hasAliceGivenUp = now.node('alice', { state: { unknown: 2 } });
const hasAliceTimedOut = run.has({ type: 'completed', node: 'alice', outcome: 'unknown' });

export default definePuzzles(
  {
    kind: 'defend',
    id: 'act-as-one-copy',
    title: 'Make two copies act as one',
    rules:
      'Alice writes to server A, and Bob reads B’s copy. After her “done”, he must never read the old value, even if we delay messages. Writes must also work while B is down. Choose one change.',
    concept: 'Reading from the leader',
    hints: ['B can’t tell a late update from no update. Which replica always has every write?'],
    scenario: { ...scenario, stop: { atUs: 200 * ms }, playbackUsPerSecond: 35 * ms },
    variant: { workload: withBobAt(60 * ms), params: { timeoutUs: 0, peerTimeoutUs: 0, resendUs: 0 } },
    choices: [
      {
        label: 'What do you change?',
        options: [
          {
            id: 'both',
            label: 'Reads and writes wait for both copies',
            variant: { params: { policy: 'majority' } },
          },
          {
            id: 'pause',
            label: 'Bob waits 100 ms before every read',
            variant: { workload: withBobAt(160 * ms) },
          },
          {
            id: 'leader',
            label: 'B passes each of Bob’s reads on to A',
            variant: { knobs: { reads: 'leader' } },
          },
          {
            id: 'resend',
            label: 'A repeats updates until B confirms',
            variant: { params: { resendUs: 40 * ms } },
          },
        ],
      },
    ],
    trials: [
      {
        title: 'The lab attacks',
        network: {
          holds: ['write', 'read', 'answer', 'forward', 'replicate', 'query', 'value', 'store', 'stored'],
          keepsLatest: ['replicate'],
          untilUs: 160 * ms,
        },
        failures: [
          say(
            'Bob read 0 after Alice’s write had ended. The network can delay the repeated update too.',
            isBroken,
            not(now.params({ resendUs: 0 })),
          ),
          say(
            'Bob read 0 after Alice’s write had ended. An update can take longer than any pause.',
            isBroken,
          ),
        ],
        outcomes: [staleRead, { when: [not(isBroken)], text: 'Two copies answer like one', status: 'ok' }],
        success: 'The lab tried every order and loss of the messages for one write and one read.',
      },
      {
        title: 'B is down',
        variant: {
          workload: [{ ...write, at: 30 * ms }],
          script: [{ at: 10 * ms, command: crash('B') }],
          params: { peerTimeoutUs: 100 * ms },
        },
        failures: [
          say(
            'Alice got an error. If a write needs both copies, one crash stops all writes.',
            not(isConfirmed),
          ),
        ],
        outcomes: [
          {
            when: [not(isConfirmed)],
            text: 'B is down, so Alice’s write fails',
            status: 'degraded',
            reaction: { person: 'Alice', mood: 'annoyed', says: 'An error? But A is running!' },
          },
          {
            when: [isConfirmed],
            text: 'B is down, and the write still works',
            status: 'ok',
            reaction: { person: 'Alice', mood: 'pleased', says: 'The lamp is on.' },
          },
        ],
        success: 'A confirms Alice’s write without B.',
      },
    ],
    explanation:
      'Every operation now takes effect at one moment, when it reaches A. The price: Bob waits longer, and gets no value if B can’t reach A. And if another replica can take over, A must first make sure that it is still the leader.',
  },
  {
    kind: 'break',
    id: 'back-to-zero',
    title: 'Make the value go from 1 back to 0',
    rules:
      'Alice is changing 0 to 1 on server A, which copies it to B. Make one read return 1, and a later read 0, without her getting “done” in time. You deliver the messages. Alice can read once from A when she stops waiting, and Bob once from B.',
    concept: 'Linearizability',
    hints: [
      'A timeout doesn’t undo a write. Can A have the 1 although Alice never gets “done”?',
      'Keep the 1 on A and the 0 on B, and let Alice time out. Who must read first?',
    ],
    scenario,
    variant: { workload: [write], params: { timeoutUs: 100 * ms, resendUs: 0 } },
    network: {
      holds: ['write', 'replicate', { kind: 'answer', to: 'alice' }],
      untilUs: 150 * ms,
      actions: [aliceReads, { id: 'bob-reads', label: 'Let Bob read', commands: [invoke('bob', 'read')] }],
    },
    goals: [
      goal(
        'Read 1, then 0, without “done”',
        'No 1 and then 0 without “done”',
        isBroken,
        run.counts('stale', 0),
      ),
    ],
    explanations: [
      say(
        'Alice’s write timed out, so each read alone is allowed. But her 1 proved that the write had happened, and Bob then read 0. A single copy can’t do that. To find this bug, you must check the order of all operations together.',
      ),
    ],
    deadEnds: [
      say(
        'Alice got “done”, so a later 0 is an ordinary stale read. Can you do it with a write that never ends?',
        isConfirmed,
      ),
      say(
        'Bob read too early. His read must start after Alice has received a 1.',
        run.has({ type: 'invoked', node: 'bob' }),
      ),
      say('Both copies say 1, so no later read can return 0.', run.has({ type: 'persisted', node: 'B' })),
      say('Alice read too early: her write hasn’t reached A, so her only read returns 0.'),
    ],
    outcomes: [
      staleRead,
      {
        when: [isBroken],
        decidedBy: [
          { type: 'sent', kind: 'replicate' },
          { type: 'delivered', kind: 'read', to: 'B' },
        ],
        text: 'Alice read A’s new 1, then Bob B’s old 0',
        status: 'violated',
      },
      {
        when: [not(isBroken)],
        text: 'No read went back from 1 to 0',
        status: 'ok',
        reaction: { person: 'Bob', mood: 'calm', says: 'It looks like one lamp.' },
      },
    ],
    fix: { variant: { knobs: { reads: 'leader' } } },
  },
  {
    kind: 'break',
    id: 'lamp-back-on',
    title: 'Turn the lamp on after Bob’s “off”',
    rules:
      'Alice writes 1 to turn a lamp on. Server A skips her older request after a newer one. Get the lamp on again after Bob writes 0. You deliver the writes. Alice can retry after a <Term>timeout</Term>. Bob can write once the lamp is on, and Alice has “done” or two timeouts.',
    concept: 'A delayed retry',
    hints: ['A timeout ends Alice’s wait. Does it end her request?'],
    scenario,
    variant: {
      workload: [write],
      knobs: { reads: 'leader' },
      params: { timeoutUs: 100 * ms, peerTimeoutUs: 0, resendUs: 0 },
    },
    network: {
      holds: ['write'],
      untilUs: 200 * ms,
      actions: [
        {
          id: 'retry',
          label: 'Let Alice retry',
          commands: [invoke('alice', 'write', 1)],
          when: [hasAliceTimedOut],
        },
        {
          id: 'switch-off',
          label: 'Let Bob switch off',
          commands: [invoke('bob', 'write', 0)],
          when: [isLampOn, anyOf(isAliceDone, hasAliceGivenUp)],
        },
      ],
    },
    goals: [
      goal('Bob gets “done”', 'Bob didn’t get “done”', isBobDone),
      goal('Then the lamp is on', 'The lamp didn’t come back on', isBobDone, isLampOn),
    ],
    outcomes: [
      {
        when: [isBobDone, isLampOn],
        decidedBy: [{ type: 'delivered', kind: 'write', from: 'alice' }],
        text: 'Alice’s late retry put the lamp back on',
        status: 'violated',
        reaction: { person: 'Bob', mood: 'annoyed', says: 'But I switched it off!' },
      },
      { when: [isBobDone], text: 'Bob wrote last, and the lamp is off', status: 'ok' },
      { when: [isLampOn], text: 'Bob’s “off” hasn’t been confirmed', status: 'degraded' },
      { when: [not(isLampOn)], text: 'The lamp is off', status: 'ok' },
    ],
    explanations: [
      say(
        'A timeout doesn’t cancel a request. Alice’s retry arrived after Bob’s write, and A took it for a new write. Repeating “write 1” is harmless only if no other write comes between. With one idempotency key on both requests, A could skip the retry.',
      ),
    ],
    deadEnds: [
      say('Alice got “done” in time, so she never retries.', isAliceDone, not(hasAliceTimedOut)),
      say(
        'A has applied the retry. From now on, it skips Alice’s older request.',
        now.waiting({ kind: 'write', from: 'alice' }),
      ),
      say('No request of Alice’s is left to arrive after Bob’s write.'),
    ],
  },
);
