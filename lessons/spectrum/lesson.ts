import { answer, ask, exhibit, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

const annIsAnswered = { type: 'completed', op: 'ann-writes', outcome: 'ok' } as const;
const cemIsAnswered = { type: 'completed', op: 'cem-looks', outcome: 'ok' } as const;

export const quiz = [
  ask.predict('read-during-cut', 'A read during a partition', variants.sequentialCutOff, {
    situation:
      'The chat is sequentially consistent: Bob’s server numbers every write. Reads don’t go through it. Cem’s server is cut off. Ann and Bob write, and later Cem reads.',
    question: 'What does he get?',
    pauseBefore: { type: 'invoked', op: 'cem-looks' },
    section: 'Choose a model for the chat',
    hints: ['Does this model allow a stale read? If not, what must Cem’s server do before it answers?'],
    reason: 'Sequential consistency lets a replica answer reads from an old copy. Linearizability doesn’t.',
    options: [
      option('fresh', 'The chat with the new messages', run.returns('cem-looks', 'Sushi?Pizza?OK.'))
        .because(
          'No model gets messages across a cut. A server can only wait or answer from its old copy, and this model allows old answers.',
        )
        .rightIf('Cem’s server isn’t cut off', variants.sequentialFast),
      option('stale', 'An empty chat, which is out of date', run.returns('cem-looks', null)).because(
        'Cem’s server answers from its own copy. It is late, but it shows no other order.',
      ),
      option('nothing', 'No answer during the cut', run.has(cemIsAnswered, 0))
        .because(
          'Only writes need a number. A read must wait only if the model forbids stale reads, and this model allows them.',
        )
        .rightIf('the chat is linearizable', variants.linearizableCutOff),
    ],
    twin: {
      difference: 'Bob’s server is cut off instead',
      variant: variants.sequencerCutOff,
      situation:
        'The chat is sequentially consistent, and Bob’s server numbers the messages. That server is cut off from the others. Ann and Bob write, and later Cem reads.',
      question: 'Do Ann and Cem get an answer?',
      pauseBefore: { type: 'invoked', op: 'ann-writes' },
      options: [
        option('both', 'Both Ann and Cem', [run.has(annIsAnswered), run.has(cemIsAnswered)]),
        option('writer', 'Only Ann, who writes', [run.has(annIsAnswered), run.has(cemIsAnswered, 0)]),
        option('reader', 'Only Cem, who reads', [run.has(annIsAnswered, 0), run.has(cemIsAnswered)]),
        option('neither', 'Neither of them', [run.has(annIsAnswered, 0), run.has(cemIsAnswered, 0)]),
      ],
      key: 'reader',
      because:
        'Ann’s write needs a number from Bob’s server, so it waits. Cem’s server answers from its own copy, which is still empty.',
    },
  }),
  ask.transfer('crossed-notes', 'Two writers read the note', {
    situation:
      'A shared note starts empty, and each write replaces its text. Each operation ends before the next starts.',
    question: 'What is the strongest model that allows this history?',
    exhibit: exhibit.log('All operations, in real order', [
      'Ann writes "Pizza?"',
      'Bob writes "Sushi?"',
      'Ann reads  "Sushi?"',
      'Bob reads  "Pizza?"',
    ]),
    section: 'A stronger model forbids more',
    isScale: true,
    hints: [
      'In which order does Ann see the two writes? And Bob?',
      'Had either writer seen the other’s text before writing?',
    ],
    reason:
      'Causal consistency lets clients see concurrent writes in different orders. The stronger models don’t.',
    options: [
      answer('linearizable', 'Linearizability').wrong(
        'With one copy, both reads would return the last write, “Sushi?”.',
      ),
      answer('sequential', 'Sequential consistency').wrong(
        'Ann’s read puts Bob’s write last, and Bob’s read puts Ann’s write last. No single order does both.',
      ),
      answer('causal', 'Causal consistency').right(
        'Neither had read the other’s text before writing, so each may see the writes in a different order.',
      ),
      answer('none', 'None of these').wrong(
        'Ann wrote earlier by the clock, but not every model orders writes by the clock, or in the same way for everybody.',
      ),
    ],
  }),
  ask.transfer('last-coupon', 'A coupon that is used twice', {
    situation:
      'The store is linearizable, and no call fails. Now and then, two customers both get the discount from a coupon that is valid once.',
    question: 'Which change fixes it?',
    exhibit: exhibit.code('coupon.ts', [
      'const coupon = await store.get(code);',
      'if (coupon.used) return reject();',
      'await store.set(code, { used: true });',
      'giveDiscount();',
    ]),
    section: 'Is the strongest model enough?',
    hints: ['Two requests both run line 1 before either runs line 3. Is either read stale?'],
    reason:
      'Even the strongest consistency model covers single operations. A check and a change that belong together must be one operation.',
    options: [
      answer('atomic', 'Check and set `used` in one atomic operation.').right(
        'The store then orders the two attempts, and only the first finds the coupon unused.',
      ),
      answer('leader', 'Send the read to the leader.').wrong(
        'Reading from the leader doesn’t help, because the reads are already fresh. The coupon really is unused when both requests read it.',
      ),
      answer('all-copies', 'Let the write wait for every copy.').wrong(
        'Waiting for every copy doesn’t help: both requests have passed the check before either write starts.',
      ),
      answer('reread', 'Read `used` again just before the write.').wrong(
        'A second read only makes the gap shorter. Both requests can still pass the second check before either writes.',
      ),
    ],
  }),
  ask.transfer('empty-note', 'A note that is still empty', {
    situation:
      'A shared note starts empty, and each write replaces its text. Each operation ends before the next starts.',
    question: 'What is the strongest model that allows this history?',
    exhibit: exhibit.log('All operations, in real order', [
      'Ann writes "Pizza?"',
      'Bob reads  "Pizza?"',
      'Cem reads  ""',
    ]),
    section: 'A stronger model forbids more',
    isScale: true,
    hints: ['Is there one order that explains all answers, if times don’t matter?'],
    reason:
      'This stale read breaks only linearizability. If Ann had missed her own write, it would break the weaker models too.',
    options: [
      answer('linearizable', 'Linearizability').wrong(
        'Linearizability forbids the empty note, because Ann’s write had ended before Cem looked.',
      ),
      answer('sequential', 'Sequential consistency').right(
        'One order fits: Cem reads, Ann writes, Bob reads.',
      ),
      answer('causal', 'Causal consistency').wrong(
        'Causal consistency allows this history, but so does a stronger model.',
      ),
      answer('none', 'None of these').wrong('Cem’s read is stale, but not every model forbids that.'),
    ],
  }),
  ask.transfer('offline-comments', 'A model for comments in two regions', {
    situation: 'Users always stay with the server in their own region.',
    question: 'Which model meets all three requirements?',
    exhibit: exhibit.proposal('Requirements: comments on documents', [
      'Both regions accept and show new comments, even while the link between them is down.',
      'A reply is never shown without the comment that it replies to.',
      'Unrelated comments may appear in any order.',
    ]),
    section: 'Choose a model for the chat',
    hints: ['Which models need an answer from another server before a write is done?'],
    reason:
      'Causal consistency is about the strongest model that every server can provide during a partition.',
    options: [
      answer('linearizable', 'Linearizability').wrong(
        'With linearizability, the regions would have to behave like one copy, so at least one must stop accepting comments during the cut.',
      ),
      answer('sequential', 'Sequential consistency').wrong(
        'During the cut, each region would show its own comment without the other’s. Sequential consistency needs one order that explains both, and there is none.',
      ),
      answer('causal', 'Causal consistency').right(
        'Each region accepts comments at once, and holds a reply back until its cause is there.',
      ),
      answer('eventual', 'Eventual consistency').wrong(
        'With eventual consistency, both regions keep working, but nothing stops a reply from appearing first.',
      ),
    ],
  }),
  ask.breakingPoint('far-from-sequencer', 'A reader far from the sequencer', variants.withSequencerDelay, {
    situation:
      'The chat is sequentially consistent: Bob’s server numbers each message, and sends it on. Ann writes “Pizza?” at 15 ms, and her server is 30 ms from both others. Cem reads his server’s copy at 80 ms.',
    question: 'What is the smallest Bob-to-Cem delay at which his read is stale?',
    section: 'Agreeing on one order means waiting',
    hints: ['Which way does “Pizza?” take to Cem’s server? Does his read wait for it?'],
    reason:
      '“Pizza?” gets its number at 45 ms, which leaves 35 ms to reach Cem. This model makes writes wait, but lets a read be stale.',
    label: 'Bob-to-Cem delay',
    unit: 'ms',
    from: 10,
    to: 200,
    step: 10,
    key: 40,
    mistakes: { 'forgets the way to Bob': 65 },
    formerlyRight: [30, 50],
    safe: {
      text: 'Cem reads “Pizza?”',
      checks: [run.returns('cem-looks', 'Pizza?')],
      because: 'With that delay, the numbered message reaches Cem’s server before he reads.',
    },
    broken: {
      text: 'Cem reads an empty chat',
      checks: [
        run.returns('cem-looks', null),
        run.inOrder(annIsAnswered, { type: 'invoked', op: 'cem-looks' }),
      ],
      because:
        'A shorter delay is enough: “Pizza?” must first travel to Bob’s server, and Cem’s read doesn’t wait.',
    },
  }),
];
