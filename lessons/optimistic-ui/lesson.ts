import { answer, ask, exhibit, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

const expectTries = (count: number) => run.has({ type: 'sent', kind: 'order' }, count);

export const quiz = [
  ask.predict('lost-refusal', 'A refusal gets lost', variants.firstRejectionLost, {
    situation:
      'Nora has closed the comments, so the server refuses yours. Only its first answer is lost. Your phone retries after every timeout.',
    question: 'What does its label say after 30 s?',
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
      situation:
        'The server refuses new comments. Your first try is lost, and so is the answer to your second. Nothing else is lost. Your phone retries after every timeout.',
      question: 'When does it stop saying “sending”?',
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
    situation:
      '`post` throws on a refusal and on a timeout. The server ignores repeated IDs. Users report duplicate tasks on bad connections.',
    question: 'Which change fixes that?',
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
  ask.breakingPoint('slow-yes', 'A slow answer', variants.withSlowAnswer, {
    situation:
      'The server posts your comment, and answers “I have it”. Then comments close, and it refuses any retry. Your phone retries 1 s after its first try, and believes the first answer it gets. Other messages take 0.35 s.',
    question: 'How long must “I have it” take for the phone to show “refused”?',
    section: 'The same key must get the same answer',
    hints: ['A timeout doesn’t change the label. When does the answer to the retry arrive?'],
    reason:
      'The refusal arrives 1.7 s after the first try. “I have it” leaves at 0.35 s, so it has 1.35 s to arrive first.',
    label: '“I have it” takes',
    unit: 's',
    from: 0.4,
    to: 2.4,
    step: 0.1,
    key: 1.4,
    mistakes: { 'takes the timeout for the end': 0.65, 'forgets that the answer starts late': 1.7 },
    formerlyRight: [1.3, 1.5],
    safe: {
      text: 'Posted, and labelled “sent”',
      checks: [run.hasFacts({ shown: 1, sent: 1, refused: 0 })],
      because:
        'Then “I have it” is still the first answer. Even after a timeout, the label just stays “sending” until it arrives.',
    },
    broken: {
      text: 'Posted, but labelled “refused”',
      checks: [run.hasFacts({ shown: 1, refused: 1 })],
      because: 'A shorter delay is enough: the refusal of the retry only has to overtake “I have it”.',
    },
  }),
  ask.transfer('discard-pending', 'Discarding a pending message', {
    situation: 'A message was sent once, and got no reply. The user presses Discard.',
    question: 'What must change, so that the app tells the truth?',
    exhibit: exhibit.proposal('Proposal: a Discard button', [
      'Unconfirmed messages are grey, and the app keeps retrying them with the same ID.',
      'A new Discard button removes a grey message from the retry queue, and shows “This message wasn’t sent”.',
    ]),
    section: 'Discarding a pending comment',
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
  ask.transfer('two-renames', 'Renaming a file twice', {
    situation:
      'A user renames a file twice. The app shows each name at once, and retries each change with its own idempotency key. The app ends with “Final”, marked as saved.',
    question: 'Which change keeps the server from ending with another name?',
    exhibit: exhibit.log('Server log', [
      '12:00:03  key 2  name = "Final"  200 OK',
      '12:00:05  key 1  name = "Draft"  200 OK',
    ]),
    section: 'The same key must get the same answer',
    hints: ['Did any request arrive twice? Which did the user send first?'],
    reason:
      'A key stops repeats, but doesn’t keep changes in order. Send them one at a time, or give each a version.',
    options: [
      answer('serial', 'Wait for the answer before the next rename.').right(
        '“Final” then leaves after “Draft” is saved, and the key makes any late copy of “Draft” harmless.',
      ),
      answer('same-key', 'Use the same key for every rename of the file.').wrong(
        'The server would take every later rename for a repeat, and ignore it.',
      ),
      answer('abort', 'Abort the open request before the next rename.').wrong(
        'Aborting ends the app’s waiting. The request can still arrive later.',
      ),
      answer('longer', 'Make the server keep its keys longer.').wrong(
        'The server forgot no key. It saw each of them for the first time.',
      ),
    ],
  }),
];
