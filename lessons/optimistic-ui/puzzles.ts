import { definePuzzles, goal, invoke, ms, run, say } from '#/course/author';
import scenario from './scenario';

export default definePuzzles({
  kind: 'break',
  id: 'false-refusal',
  title: 'Make “refused” a lie',
  rules:
    'Your phone posts a comment. It has time for two tries, and believes the first answer. The server ignores repeats, but once comments are closed, it refuses even a repeat. Make the phone say “refused” for a posted comment. You deliver the messages, and may close the comments.',
  concept: 'Same key, same answer',
  hints: [
    'Two tries of the same comment can get different answers.',
    'Let the server post the comment, but keep its answer back. What will it say to a retry?',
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
      reaction: { person: 'Friend', mood: 'pleased', says: 'Thanks for the birthday wishes!' },
    },
    {
      when: [run.counts('sent', 1), run.counts('shown', 1)],
      decidedBy: [{ type: 'delivered', kind: 'confirmation', nth: 1 }],
      text: '“Sent” came first, and it’s true',
      status: 'ok',
      reaction: { person: 'Friend', mood: 'pleased', says: 'Thanks for the birthday wishes!' },
    },
    {
      when: [run.counts('refused', 1), run.counts('shown', 0)],
      text: '“Refused” is true: never posted',
      status: 'ok',
      reaction: { person: 'Friend', mood: 'calm', says: 'I see no comment.' },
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
    say('Your phone says “sent”, which is true. No later answer changes that label.', run.counts('sent', 1)),
    say('Comments closed before yours was posted, so “refused” would be true.', run.counts('shown', 0)),
    say('Both tries arrived while comments were open, so neither was refused. No time is left for a third.'),
  ],
});
