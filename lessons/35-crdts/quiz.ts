import { ask, option } from '#/author';
import * as world from './worlds';

const both = (list: string) => [{ observed: `kim ${list}; sam ${list}` }];

export const bet = ask.predict('bet', 'Two offline edits', world.latest, {
  question:
    'Both phones are offline. Kim deletes the cheese. Later, Sam adds ham. Then the phones are online again, and keep the latest list. What do both lists say in the end?',
  hints: [
    'What is on Sam’s list when he adds the ham?',
    'The phones compare whole lists, not single items.',
    'Sam changed his list last. It says cheese and ham.',
  ],
  reason: 'The latest list replaces the other one, and everything that happened there.',
  options: [
    option('ham', 'Ham', both('ham'))
      .because('Kim’s deletion was saved on her phone. Then Sam’s list replaced her whole list.', 'M42')
      .rightIf('the phones remember changes', world.remembered),
    option('nothing', 'Nothing: both lists are empty.', both('empty'))
      .because('Kim’s list is empty, but it isn’t the latest one.', 'M64')
      .rightIf('Sam adds the ham before Kim deletes the cheese', world.kimLast),
    option('both', 'Cheese and ham', both('cheese, ham')).because(
      'Sam’s list is the latest, and it still has the cheese.',
    ),
  ],
});

export default [
  ask.predict('online-deletion', 'A deletion when lists are joined', world.joinedOnline, {
    question:
      'The phones keep both lists: every item that is on either of them. This time they are online. Kim deletes the cheese at 1 s. Is it still gone at the end?',
    hints: [
      'What does Sam’s phone do when it gets Kim’s empty list?',
      'It keeps every item of both lists. The cheese is still on its own.',
      'Then it sends the result back to Kim.',
    ],
    reason: 'A missing item can mean “deleted” or “never heard of it”. A list alone can’t say which.',
    options: [
      option('gone', 'Yes. The phones are online, so there is no conflict.', both('ham'))
        .because('Sam’s phone doesn’t see a deletion. It sees a list on which the cheese is missing.')
        .rightIf('the phones remember changes', world.rememberedOnline),
      option('back', 'No. The cheese comes back.', both('cheese, ham')).because(
        'Sam’s phone puts the cheese back, and Kim’s phone takes that over.',
      ),
    ],
  }),
  ask.predict('cheese-again', 'Deleted, then added again', world.cheeseAgain, {
    question:
      'The phones remember changes, and they are online. Kim deletes the cheese. Half a second later she needs cheese again, and adds it. What do both lists say after Sam has added ham?',
    hints: [
      'What exactly do the phones remember as deleted?',
      'Each addition has a number of its own.',
      'Kim’s deletion names the first cheese. The new cheese has another number.',
    ],
    reason: 'Give each addition its own number. Then a deletion can’t hit a later addition.',
    options: [
      option('ham', 'Ham. The cheese is deleted.', both('ham'))
        .because('Only the first cheese is deleted. The second one is another addition.', 'M64')
        .rightIf('the phones remember only the names of deleted items', world.cheeseForEver),
      option('both', 'Cheese and ham', both('cheese, ham')).because(
        'The new cheese has a new number, and nobody has deleted that one.',
      ),
    ],
  }),
  ask.adversary('lose-the-ham', 'Making the ham disappear', world.latest, {
    question: 'These phones keep the latest list. Make Sam’s ham disappear from both lists.',
    hints: [
      'Whose list must be the latest?',
      'Kim deletes the cheese at 1 s. Sam must add his ham before that.',
      'Set Sam adds at to 0.6 s.',
    ],
    reason: 'The latest list wins, even if its last change was about something else.',
    goal: both('empty'),
    solution: world.kimLast,
    decoys: [world.online, world.kimLastRemembered],
  }),
];
