import { ask, maybe, option, run } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'A crash in the middle of a booking', world.crashed, {
  question:
    'All three storage servers have stored “Ann”. Her server crashes before it hears that. Then Bob’s server wants the same seat. Who gets it?',
  hints: [
    'What do the storage servers know, although Ann’s server is gone?',
    'Bob’s server first asks them what they have stored.',
    'They say “Ann”. A server that finds a name doesn’t write its own.',
  ],
  reason: 'What a majority has stored stays, even if nobody has heard of it yet.',
  options: [
    option('bob', 'Bob. Nobody has confirmed Ann’s booking.', [run.answers('bob-books', 'Bob')])
      .because('Ann’s server got no reply, but her name is stored. Bob’s server finds it there.', 'M1')
      .rightIf('Bob’s server asks before “Ann” is stored', world.bobEarly),
    option('ann', 'Ann.', [run.answers('bob-books', 'Ann')]).because(
      'Bob’s server finds “Ann”, finishes her booking, and tells Bob that the seat is taken.',
    ),
    option('nobody', 'Nobody. The seat stays blocked until Ann’s server is back.', [
      run.ends('bob-books', 'open'),
    ])
      .because('Ann’s server holds no lock. Any other server can finish what it began.', 'M63')
      .rightIf('two storage servers crash as well', world.twoDown),
  ],
});

export default [
  ask.diagnose('is-it-taken', 'What Bob’s server can know', world.twoStored, {
    question:
      'You are Bob’s server. S1 has stored nothing. S2 has stored “Ann”. You can’t reach S3. What may have happened?',
    hints: [
      'You don’t know what S3 has stored.',
      'Did Ann’s server get its replies? You can’t see that either.',
      'Only one of the four doesn’t fit: in it, S2 has nothing.',
    ],
    reason:
      'Perhaps the seat is Ann’s, and perhaps it isn’t yet. You can’t know, so you write “Ann”. That is right in every case.',
    node: 'bob',
    worlds: [
      maybe('only-one', 'Only S2 has stored “Ann”. The seat was still free.', world.oneStored).because(
        'One of three isn’t a majority. But from your side, it looks the same.',
      ),
      maybe('two', 'S2 and S3 have stored “Ann”, and her server crashed.', world.twoStored).because(
        'Then the seat is Ann’s, and nobody knows it.',
      ),
      maybe(
        'told',
        'S2 and S3 have stored “Ann”, and Ann was told that she has the seat.',
        world.annWasTold,
      ).because('If you wrote “Bob” now, two people would have the same seat.'),
      maybe('none', 'No storage server has stored “Ann”.', world.noneStored).because(
        'Then S2 would have nothing to report.',
      ),
    ],
  }),
  ask.order('overtaken', 'Two servers want one seat', world.overtaken, {
    question:
      'Nothing fails. Ann’s server asks first, and Bob’s server asks 50 ms later. Put these events in an order that can happen.',
    hints: [
      'S2 has to answer both questions. When does it refuse something?',
      'With each answer, S2 promises to refuse older attempts.',
      'S2 answers Ann’s server, then Bob’s. After that, it refuses Ann’s attempt 1.',
    ],
    events: [
      {
        id: 'first',
        text: 'S2 promises Ann’s server to refuse attempts below 1.',
        when: { type: 'persisted', node: 'S2', key: 'promised' },
      },
      {
        id: 'second',
        text: 'S2 promises Bob’s server to refuse attempts below 2.',
        when: { type: 'persisted', node: 'S2', key: 'promised', nth: 2 },
      },
      {
        id: 'refused',
        text: 'S2 refuses to store “Ann”.',
        when: { type: 'sent', from: 'S2', to: 'ann', kind: 'refusal' },
      },
      { id: 'stored', text: 'S2 stores “Bob”.', when: { type: 'persisted', node: 'S2', key: 'accepted' } },
      {
        id: 'learned',
        text: 'Ann’s server asks again, and finds “Bob”.',
        when: { type: 'delivered', from: 'S2', to: 'ann', kind: 'promise', nth: 2 },
      },
    ],
    reason: 'Ann’s server was first to ask, but Bob’s newer attempt made S2 refuse the older one.',
  }),
  ask.adversary('bob-wins', 'Getting the seat for Bob', world.crashed, {
    question:
      'You are the network. Let Bob get the seat, although one storage server has stored “Ann”. Only lose messages.',
    hints: [
      'How many storage servers may have “Ann”, so that the seat is still free?',
      'Only one. And Bob’s server must get its first two answers from the others.',
      'When Ann’s server asks S1 and S2 to store “Ann”, drag these two messages off their links.',
    ],
    reason: 'One copy of three isn’t a majority. If Bob’s server doesn’t see that copy, “Bob” wins.',
    goal: [run.has({ type: 'persisted', key: 'accepted', holding: 'Ann' }), run.answers('bob-books', 'Bob')],
    solution: world.onlyLast,
    decoys: [world.onlyFirst, world.twoHaveIt],
  }),
];
