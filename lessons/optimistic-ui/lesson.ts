import { answer, ask, exhibit, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

const expectTries = (count: number) => run.has({ type: 'sent', kind: 'order' }, count);

export const quiz = [
  ask.predict('lost-refusal', 'A refusal gets lost', variants.firstRejectionLost, {
    question:
      'Nora has closed the comments, so the server refuses yours. Only its first answer is lost. Your phone retries after every timeout. What does its label say after 30 s?',
    section: 'Only an answer may change the label',
    hints: ['Which answer, if any, reaches your phone?'],
    reason: 'The label shows what your phone knows. Only an answer that arrives can change it.',
    pauseBefore: { type: 'dropped' },
    options: [
      option('refused', '“Refused”', run.hasFacts({ refused: 1, shown: 0 })).because(
        'The label stayed “sending” until the retry was refused too. That answer arrived, so your phone stopped trying.',
      ),
      option('sending', '“Sending”', run.hasFacts({ comments: 1, sent: 0, unsent: 0, refused: 0, shown: 0 }))
        .because(
          'Your phone keeps “sending” only while no answer arrives. The retry got a refusal, and a refusal is an answer.',
        )
        .rightIf('every answer is lost', variants.everyRejectionLost),
      option('sent', '“Sent”', run.hasFacts({ sent: 1, shown: 1 }))
        .because(
          'Silence leaves the label at “sending”. Only an answer changes it, and the answer to the retry was a refusal.',
        )
        .rightIf('Nora hasn’t closed the comments', variants.firstConfirmationLost),
    ],
    twin: {
      difference: 'your first try is lost, and so is the refusal of the second',
      variant: variants.commentAndRejectionLost,
      question:
        'The server refuses new comments. Your first try is lost, and so is the answer to your second. Nothing else is lost. Your phone retries after every timeout. When does it stop saying “sending”?',
      options: [
        option('first', 'At the first timeout', expectTries(1)),
        option('second', 'When the second try reaches the server', expectTries(2)),
        option('third', 'When the third try is answered', [expectTries(3), run.hasFacts({ refused: 1 })]),
        option('never', 'Never: it keeps trying', run.hasFacts({ sent: 0, unsent: 0, refused: 0 })),
      ],
      key: 'third',
      because:
        'Your phone hears nothing of the first two tries. The answer to the third arrives, and turns “sending” into “refused”.',
    },
  }),
  ask.transfer('optimistic-rollback', 'Reviewing an optimistic update', {
    question:
      '`post` throws on a refusal and on a timeout. The server ignores repeated IDs. Users report duplicate tasks on bad connections. Which change fixes that?',
    exhibit: exhibit.code('add-task.ts', [
      'async function addTask(text) {',
      '  const task = { id: randomUUID(), text };',
      '  list.add(task);',
      '  try {',
      "    await post('/tasks', task);",
      '  } catch {',
      '    list.remove(task);',
      "    toast('Not saved. Try again.');",
      '  }',
      '}',
    ]),
    section: 'Only an answer may change the label',
    hints: [
      'The reply gets lost, and the user does what the message says. Which ID does the new request carry?',
    ],
    reason:
      'After a timeout, keep the item as pending and send it again with the same key. Take back only what was refused.',
    options: [
      answer('pending', 'After a timeout, keep the task and resend it.').right(
        'The retry has the same ID, so the server saves the task once. The user has no reason to type it again.',
      ),
      answer('recall', 'After a timeout, call `addTask(text)` again.').wrong(
        'Each call makes a new ID, so the server can’t recognise the retry.',
      ),
      answer('pessimistic', 'Show the task only after the server replies.').wrong(
        'If the reply is lost, the user still reads “Not saved” and adds the task again.',
      ),
      answer('disable', 'Disable the button while `post` is running.').wrong(
        'A disabled button stops double clicks. These duplicates come after the request has timed out.',
      ),
    ],
  }),
  ask.transfer('discard-pending', 'Discarding a pending message', {
    question:
      'A message was sent once, and got no reply. The user presses Discard. What must change, so that the app tells the truth?',
    exhibit: exhibit.proposal('Proposal: a Discard button', [
      'Unconfirmed messages are grey, and the app keeps retrying them with the same ID.',
      'A new Discard button removes a grey message from the retry queue, and shows “This message wasn’t sent”.',
    ]),
    section: 'Giving up doesn’t take a comment back',
    hints: ['What does the app know about the first try?'],
    reason:
      'After the first try, the outcome is unknown. Only the server can confirm that a message is gone.',
    options: [
      answer('ask-server', 'Have the server confirm that this ID is deleted.').right(
        'The message may be stored, or still on its way. The server must delete it and refuse later copies. The app can then say that it is deleted.',
      ),
      answer('abort', 'Abort the open request before showing the label.').wrong(
        'Aborting ends the app’s waiting. The server may already have stored the message.',
      ),
      answer('offline', 'Offer the button only while offline.').wrong(
        'The connection may have broken after the message arrived.',
      ),
      answer('wait', 'Offer the button only after 60 s.').wrong(
        'A lost reply doesn’t arrive later. After 60 s, the outcome is still unknown.',
      ),
    ],
  }),
];
