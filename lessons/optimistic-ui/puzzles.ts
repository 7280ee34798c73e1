import {
  anyOf,
  definePuzzles,
  goal,
  invoke,
  ms,
  not,
  run,
  say,
  sayMissed,
  sayTiming,
  second,
  used,
} from '#/course/author';
import {
  falseLabel,
  givesUp,
  hasForgotten,
  hasLied,
  hasSentNothing,
  isPostedTwice,
  isSent,
  isStillSending,
  isUndisturbed,
  isUnposted,
  saysNotSent,
  saysRefused,
  withTravelTime,
  wrongGuesses,
} from './comment';
import scenario, { answerDropped, commentDropped, faultFree } from './scenario';
import timeline from './timeline';

const bothWorldsWork =
  'A retry replaces a lost comment. If only the answer was lost, the server must recognise the key and confirm again.';
const detectsRepeats = { knobs: { deduplication: 'with the work' } };

const answer = { on: { type: 'sent', kind: 'confirmation' }, name: 'the answer' } as const;

export default definePuzzles(
  {
    kind: 'live',
    id: 'false-label',
    title: 'Make the label lie',
    situation:
      'You write “Happy birthday” under Nora’s photo. Your phone shows the comment at once, with a label, and waits up to 1 s for the server.',
    rules: 'Make the label under your comment say something false.',
    concept: 'A label can be a guess',
    hints: [
      'What does the label say if no answer comes? When is that false?',
      'Let the comment reach the server, and then lose the answer.',
    ],
    scenario: withTravelTime,
    timeline,
    settleUs: 8 * second,
    variant: faultFree,
    healthy: 'All is well: friends see your comment, and the label changes to “sent”.',
    slider: 'travel-time',
    goal: [hasLied],
    solution: ['drop confirmation 1 server>phone'],
    outcomes: [
      { ...falseLabel, when: [hasLied, isSent], text: 'For a while, it said “not sent”' },
      falseLabel,
      { when: [isSent], text: '“Sent” is true', status: 'ok' },
      { when: [saysNotSent], text: '“Not sent” is true', status: 'degraded' },
      { when: [anyOf(hasSentNothing, hasForgotten)], text: 'No label at all', status: 'degraded' },
    ],
    explanations: wrongGuesses,
    misses: [
      say('A crashed phone posts nothing. Let it send the comment.', hasSentNothing),
      say(
        'Your phone crashed, and forgot the comment with its label. Keep it running, and make it guess.',
        hasForgotten,
      ),
      sayTiming(
        'The cut stopped the comment itself, so your phone guessed right. Can the cut begin later?',
        run.has({ type: 'dropped', kind: 'order', reason: 'cut' }),
      ),
      say(
        'The server never got the comment, so your phone guessed right. Let the comment arrive.',
        isUnposted,
      ),
      sayMissed(answer, '{miss}', not(used('crash'))),
      say('Your fault hit neither the comment nor its answer.', ...isUndisturbed),
      say(
        'The answer came {gap} after the comment had left, and your phone waits for 1 s.',
        run.inOrder({ type: 'sent', kind: 'order' }, { type: 'delivered', kind: 'confirmation' }),
        not(run.has(givesUp)),
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'true-label',
    title: 'Post once, with a true label',
    situation:
      'Your phone has sent a comment, and no answer comes. A retry would carry the same key, so the server could recognise it.',
    rules: 'In both worlds, get your comment posted once, and labelled “sent”.',
    concept: 'Pending until answered',
    hints: ['Only a retry replaces a lost comment. What should your phone hear if the first try did arrive?'],
    viewpoint: { nodes: ['phone'], atUs: 900 * ms },
    scenario: { ...scenario, stop: { atUs: 3 * second } },
    variant: faultFree,
    choices: [
      {
        label: 'Phone gets no answer',
        options: [
          { id: 'give-up', label: 'Give up', variant: {} },
          { id: 'retry', label: 'Retry', variant: { knobs: { 'after-timeout': 'until confirmed' } } },
          { id: 'wait', label: 'Keep waiting', variant: { params: { timeoutUs: 60 * second } } },
        ],
      },
      {
        label: 'Server gets a repeat',
        options: [
          { id: 'post', label: 'Post again', variant: {} },
          {
            id: 'refuse',
            label: 'Refuse',
            variant: { ...detectsRepeats, params: { duplicateReply: 'refusal' } },
          },
          { id: 'confirm', label: 'Confirm', variant: detectsRepeats },
        ],
      },
    ],
    trials: [
      {
        title: 'Comment lost',
        variant: commentDropped,
        failures: [
          say(
            'In world 1, “not sent” is true, but the comment is never posted. In world 2, “not sent” is false.',
            saysNotSent,
          ),
          say(
            'The label says “sending”, but nothing is on its way. No answer will ever come.',
            isStillSending,
          ),
        ],
        success: bothWorldsWork,
      },
      {
        title: 'Answer lost',
        variant: answerDropped,
        failures: [
          say('In world 2, the label says “not sent” while friends read the comment.', saysNotSent),
          say('The answer is lost, and only another try would bring a new one.', isStillSending),
          say('In world 2, the first try had arrived, so friends see the comment twice.', isPostedTwice),
          say(
            'In world 2, the server refused only the repeat. But your phone now thinks that the comment was refused.',
            saysRefused,
          ),
        ],
        success: bothWorldsWork,
      },
    ],
    outcomes: [
      { when: [isPostedTwice], text: 'Posted twice', status: 'violated' },
      { when: [hasLied], text: 'The label is false', status: 'violated' },
      { when: [isSent], text: 'Posted once, “sent”', status: 'ok' },
      { when: [isStillSending], text: 'Stuck at “sending”', status: 'degraded' },
      { when: [isUnposted], text: 'Never posted', status: 'degraded' },
    ],
    explanation:
      '“Sending” is true in both worlds, as long as your phone keeps trying. The server posts the comment once, and confirms every copy, so both worlds end with a true “sent”.',
  },
  {
    kind: 'break',
    id: 'false-refusal',
    title: 'Make “refused” a lie',
    situation:
      'Your phone posts a comment, and believes the first answer. The server confirms a repeat without posting it. But once comments are closed, it refuses every request.',
    rules: 'Make your phone say “refused” for a posted comment. The phone tries at most twice.',
    concept: 'Same key, same answer',
    hints: [
      'Two tries of the same comment can get different answers.',
      'Let the server post the comment, but don’t deliver its answer. What will it say to a retry?',
    ],
    scenario,
    variant: { knobs: { 'after-timeout': 'until confirmed', deduplication: 'with the work' } },
    network: {
      holds: ['order', 'confirmation', 'wrong address'],
      untilUs: 1500 * ms,
      opening: ['wait'],
      actions: [{ id: 'close', label: 'Close the comments', commands: [invoke('server', 'move out')] }],
    },
    goals: [
      goal('Friends see the comment', 'Friends don’t see the comment', run.counts('shown', 1)),
      goal('Your phone says “refused”', 'Your phone doesn’t say “refused”', run.counts('refused', 1)),
    ],
    outcomes: [
      {
        when: [run.counts('refused', 1), run.counts('shown', 1)],
        decidedBy: [{ type: 'delivered', kind: 'order' }],
        text: '“Refused”, but the other try was posted',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'calm', says: 'But I can read it!' },
      },
      {
        when: [run.counts('sent', 1), run.counts('shown', 1)],
        decidedBy: [{ type: 'delivered', kind: 'confirmation', nth: 1 }],
        text: '“Sent” came first, and it’s true',
        status: 'ok',
        reaction: { person: 'Nora', mood: 'pleased', says: 'Thank you!' },
      },
      {
        when: [run.counts('refused', 1), run.counts('shown', 0)],
        text: '“Refused” is true: never posted',
        status: 'ok',
        reaction: { person: 'Nora', mood: 'calm', says: 'I see no comment.' },
      },
      {
        when: [run.counts('sent', 0), run.counts('refused', 0)],
        text: 'No answer, so still “sending”',
        status: 'degraded',
      },
    ],
    explanations: [
      say(
        'The server posted one try and refused the other, and your phone heard only the refusal. A server must check the idempotency key first, and answer a repeat as it did before, even if comments have closed since then.',
      ),
    ],
    deadEnds: [
      say(
        'Your phone says “sent”, which is true. No later answer changes that label.',
        run.counts('sent', 1),
      ),
      say('Comments closed before yours was posted, so “refused” would be true.', run.counts('shown', 0)),
      say(
        'Both tries arrived while comments were open, so neither was refused. No time is left for a third.',
      ),
    ],
  },
);
