import { anyOf, defineSandbox, invoke, ms, not, now, run, say, second } from '#/course/author';
import {
  falseLabel,
  hasForgotten,
  hasLied,
  hasSentNothing,
  isPostedTwice,
  isSent,
  isStillSending,
  isUnposted,
  saysNotSent,
  saysRefused,
  withTravelTime,
} from './comment';
import { deduplicated, faultFree } from './scenario';
import timeline from './timeline';

const detectsRepeats = now.params({ deduplication: 'with the work' });
const secondConfirmation = { type: 'sent', kind: 'confirmation', message: 2 } as const;

export default defineSandbox({
  replays: 'false-label',
  attack: ['drop confirmation 1 server>phone'],
  rules: 'Try to make the label lie now.',
  healthy: 'All is well: the label says “sending” until the server answers.',
  scenario: {
    ...withTravelTime,
    playbackUsPerSecond: 240 * ms,
    // A phone that is cut off retries until the end. Even the slowest answer arrives before then.
    stop: { atUs: 5 * second },
    faultDefaults: { atUs: 200 * ms, downtimeUs: 500 * ms, delayUs: 500 * ms },
  },
  variant: {
    knobs: { ...faultFree.knobs, ...deduplicated.knobs },
    params: { duplicateReply: 'confirmation even if closed' },
  },
  slider: 'travel-time',
  action: { label: 'Nora closes', command: invoke('server', 'move out') },
  timeline,
  settleUs: 6 * second,
  switches: [
    { id: 'retry', label: 'Keep trying', off: { knobs: { 'after-timeout': 'once' } } },
    { id: 'keys', label: 'Detect repeats', off: { knobs: { deduplication: 'never' } } },
    { id: 'key-first', label: 'Check the key first', off: { params: { duplicateReply: 'confirmation' } } },
  ],
  outcomes: [
    {
      when: [isPostedTwice],
      text: 'Friends see it {shown} times',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'annoyed', says: 'Once is enough!' },
    },
    { ...falseLabel, when: [hasLied, saysRefused], text: '“Refused”, but friends see it' },
    falseLabel,
    { when: [isSent], text: 'Posted once, and “sent” is true', status: 'ok' },
    { when: [saysRefused], text: '“Refused” is true', status: 'ok' },
    { when: [saysNotSent], text: 'Never posted', status: 'degraded' },
    { when: [anyOf(hasSentNothing, hasForgotten)], text: 'No label at all', status: 'degraded' },
    { when: [isStillSending], text: 'Still “sending”', status: 'degraded' },
  ],
  reasons: [
    say('Your phone tried again, and the server took the repeat for a new comment.', isPostedTwice),
    say('The server posted one try, and refused another without checking its key.', hasLied, saysRefused),
    say('Your phone gave up after 1 s of silence, and guessed wrong.', hasLied),
    {
      ...say(
        'Comments had closed, but the server checked the key first, and answered the repeat as before.',
        isSent,
        run.inOrder({ type: 'persisted', key: 'moved at' }, secondConfirmation),
      ),
      unreached: 'The sample lacks this pair: drop confirmation 1 server>phone, action from 700ms.',
    },
    say(
      'Your phone said “sending”, and tried again. The server knew the key, and only confirmed the repeat.',
      isSent,
      run.has(secondConfirmation),
    ),
    say(
      'Your phone said “sending”, and kept trying until an answer came.',
      isSent,
      run.has({ type: 'sent', kind: 'order', message: 2 }),
    ),
    say('The answer came within 1 s, so your phone needed no retry.', isSent),
    say('Comments closed before yours arrived, and the server said so.', saysRefused),
    say('Your phone gave up after one try. “Not sent” is true, but it was only a guess.', saysNotSent),
    say('Your phone was down, so you couldn’t write the comment.', hasSentNothing),
    say(
      'Your phone crashed, and forgot the comment. A real app must save it, with its key, before the first try.',
      hasForgotten,
    ),
    say(
      'Friends see nothing, and no answer has come. The label is true, because your phone keeps trying.',
      isUnposted,
    ),
    say('Friends see it, but no answer has come. “Sending” claims nothing more.', isStillSending),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Keep the label at “sending” to the end, while friends read the comment once.',
      when: [isStillSending, run.counts('shown', 1), not(hasForgotten)],
      hint: 'Let the comment arrive. Then stop every answer, with a cut that begins at the right moment.',
      solution: ['cut phone server from 300ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Get a false “refused” from a server that detects repeats.',
      when: [hasLied, saysRefused, detectsRepeats],
      hint: 'Switch off “Check the key first”, and lose the first answer. Let Nora close the comments between the two tries.',
      solution: ['off key-first', 'drop confirmation 1 server>phone', 'action from 700ms'],
    },
  ],
});
