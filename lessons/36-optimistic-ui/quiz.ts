import { ask, maybe, numbers, option } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'Five comments marked “not sent”', world.tenComments, {
  question:
    'You write 10 comments on a bad connection. It loses 3 in 10 messages, comments and answers alike. In the end, your phone marks 5 of them as “not sent”. How many of these 5 do your friends see?',
  hints: [
    'When does your phone say “not sent”?',
    'It says so whenever no answer has come. Which messages can be missing?',
    'If only the answer got lost, the server has the comment.',
  ],
  reason: '“Not sent” is a guess. Here, it’s wrong for 2 of 5 comments.',
  options: [
    option('none', 'None of them', numbers({ wrong: 0 }))
      .because('Some comments did reach the server. Only its answers got lost.', 'M1')
      .rightIf('only comments get lost, and no answers', world.onlyCommentsLost),
    option(
      'some',
      'Some of them',
      numbers({ unsent: 5, wrong: { atLeast: 1 }, right: { atLeast: 1 } }),
    ).because('Sometimes the comment gets lost, sometimes only the answer.'),
    option('all', 'All of them', numbers({ right: 0 }))
      .because('Some comments got lost on their way to the server.', 'M65')
      .rightIf('only answers get lost, and no comments', world.onlyAnswersLost),
  ],
});

export default [
  ask.diagnose('what-happened', 'What “not sent” can mean', world.answerDropped, {
    question: 'Your phone says “not sent”. What may have happened?',
    hints: [
      'What has your phone heard from the server?',
      'It has heard nothing at all for 1 s.',
      'Any message that gets lost looks the same to your phone. A refusal that arrives doesn’t.',
    ],
    reason: 'Your phone only knows that no answer has come.',
    node: 'phone',
    worlds: [
      maybe('comment-lost', 'Your comment got lost.', world.commentDropped).because(
        'Then no answer comes, and your friends see nothing.',
      ),
      maybe(
        'answer-lost',
        'Your friends see the comment, and the answer got lost.',
        world.answerDropped,
      ).because('The server has the comment. Your phone hears nothing of it.', 'M1'),
      maybe('refused', 'The server refused the comment, and your phone heard that.', world.refused).because(
        'A refusal is an answer. Then your phone can say “refused”.',
      ),
      maybe(
        'refusal-lost',
        'The server refused the comment, and the refusal got lost.',
        world.refusalLost,
      ).because('A lost refusal is silence, too.'),
    ],
  }),
  ask.predict('comments-closed', 'The server refuses a comment', world.refusedWhileTrying, {
    question:
      'Nora has closed the comments, so the server refuses yours. Your phone keeps trying after a timeout. The connection is good. What does your phone say in the end?',
    hints: [
      'When does your phone try again?',
      'Only if it hears nothing. Does it hear something here?',
      'A refusal is an answer. So there is no timeout.',
    ],
    reason: 'A refusal is certain, so your phone can take the comment back. Silence isn’t.',
    options: [
      option('refused', '“Refused”, after the first try', [{ observed: 'refused, 0 shown' }]).because(
        'Your phone knows that nobody sees the comment. It has no reason to try again.',
      ),
      option('sending', '“Sending”: it tries again and again.', [{ observed: 'sending, 0 shown' }])
        .because('It tries again only if no answer comes. A refusal is an answer.')
        .rightIf('the train never leaves the tunnel', world.tunnelWithoutEnd),
      option('sent', '“Sent”', [{ observed: 'sent, 1 shown' }])
        .because('The server doesn’t show the comment, and says so.')
        .rightIf('Nora hasn’t closed the comments', world.openWhileTrying),
    ],
  }),
  ask.adversary('make-it-lie', 'Making the phone get it wrong', world.allWell, {
    question:
      'The connection is good, and your phone doesn’t try again by itself. You are the network. Your friends must see the comment, and your phone must say “not sent”.',
    hints: [
      'Your friends must see the comment. So which message must arrive?',
      'The comment must arrive, and the answer must not.',
      'Pause while the answer is on its way, and drag it off the link.',
    ],
    reason: 'One lost message is enough to make “not sent” a lie.',
    goal: [{ observed: 'not sent, 1 shown' }],
    solution: world.answerDropped,
    decoys: [world.commentDropped, world.refusalLost],
  }),
];
