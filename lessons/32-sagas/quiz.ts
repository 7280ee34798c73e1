import { ask, maybe, option } from '#/author';
import * as world from './worlds';

const has = (observed: string) => [{ observed }];

export const bet = ask.predict('bet', 'A booking stuck in the network', world.late, {
  question:
    'The request for the flight is stuck in the network for 2 s. After 1 s, the site gives up and cancels the flight. Then it tells Nora “cancelled”. What is booked in the end?',
  hints: [
    'Which of the two messages reaches the airline first?',
    'When the cancellation arrives, there is no flight to cancel.',
    'A second later, the airline gets a request for a flight. It looks like any other request.',
  ],
  reason: 'An undo can arrive before the step that it should undo.',
  options: [
    option('nothing', 'Nothing', has('told cancelled, nothing booked'))
      .because('The cancellation was sent later, but it arrived first. It found nothing to cancel.', 'M5')
      .rightIf('the airline remembers which trips were cancelled', world.lateRemembered),
    option('flight', 'A flight', has('told cancelled, flight booked')).because(
      'The request arrives after its cancellation, and the airline books the flight.',
    ),
    option('both', 'A flight and a hotel', has('told completed, flight and hotel booked'))
      .because('The site has given up. It never asks the hotel.', 'M62')
      .rightIf('the site waits 3 s, and the hotel has a room', world.latePatient),
  ],
});

export default [
  ask.predict('lost-cancellation', 'A lost cancellation', world.cancellationLost, {
    question:
      'The airline has booked the flight, but the hotel is full. So the site cancels the flight, and this cancellation gets lost. What is booked in the end?',
    hints: [
      'What does the site know after it has sent the cancellation?',
      'It gets no reply, so it can’t know whether the flight is cancelled.',
      'Is it safe to cancel the same trip twice?',
    ],
    reason: 'Repeat an undo until it is confirmed. So it must be safe to run it twice.',
    options: [
      option('nothing', 'Nothing: the site cancels again.', has('told cancelled, nothing booked')).because(
        'The site hears nothing, so it sends the cancellation again.',
      ),
      option('flight', 'The flight: its cancellation is lost.', has('told nothing, flight booked'))
        .because('Only that message is lost. The site gets no reply, so it sends another one.')
        .rightIf('the site sends a cancellation only once', world.cancellationLostForGood),
    ],
  }),
  ask.order('undo-order', 'Undoing a trip', world.hotelFull, {
    question: 'The hotel is full, and the site undoes its steps. Put the events in order.',
    hints: [
      'The site takes one step at a time.',
      'It asks the hotel only when it has the flight.',
      'Nora gets an answer when everything is undone.',
    ],
    reason: 'First the steps, one by one. After a failure, the site undoes them, the last one first.',
    events: [
      {
        id: 'booked',
        text: 'The airline books the flight',
        when: { type: 'persisted', node: 'flight', holding: 'done' },
      },
      { id: 'refused', text: 'The hotel says that it is full', when: { type: 'sent', kind: 'refused' } },
      {
        id: 'undone',
        text: 'The airline cancels the flight',
        when: { type: 'persisted', node: 'flight', holding: 'compensated' },
      },
      { id: 'told', text: 'Nora is told “cancelled”', when: { type: 'completed' } },
    ],
  }),
  ask.diagnose('what-happened', 'What a confirmed cancellation can mean', world.requestLost, {
    question:
      'You are the travel site. You asked the airline for a flight, and waited 1 s for nothing. So you cancelled it, and the airline confirmed that. What may have happened to your request?',
    hints: [
      'Look only at what the site sees.',
      'The airline confirms a cancellation even if there is nothing to cancel.',
      'Only one of these gives you an answer within the first second.',
    ],
    reason: 'You can’t tell these cases apart. So the undo must work in all of them.',
    node: 'site',
    worlds: [
      maybe('request-lost', 'It got lost.', world.requestLost).because('Then there was nothing to cancel.'),
      maybe('reply-lost', 'The airline booked the flight, and its reply got lost.', world.replyLost).because(
        'Then the airline really cancelled a flight.',
      ),
      maybe('late', 'It is late, and will arrive after the cancellation.', world.lateRemembered).because(
        'The airline remembers the cancelled trip, and ignores the request when it comes.',
        'M1',
      ),
      maybe('hotel-full', 'The airline booked the flight, but the hotel was full.', world.hotelFull).because(
        'Then you would have an answer from the airline after 100 ms.',
      ),
    ],
  }),
];
