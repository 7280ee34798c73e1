import { anyOf, defineSandbox, invoke, keyMoment, ms, not, now, run, say, second } from '#/course/author';
import {
  falseLabel,
  hasForgotten,
  hasLied,
  hasSentNothing,
  isPostedOnce,
  isPostedTwice,
  isSent,
  isStillSending,
  isUndisturbed,
  isUnposted,
  retryArrives,
  saysNotSent,
  saysRefused,
  withTravelTime,
  wrongGuesses,
} from './comment';
import { deduplicated, faultFree } from './scenario';
import timeline from './timeline';

const detectsRepeats = now.params({ deduplication: 'with the work' });
const secondConfirmation = { type: 'sent', kind: 'confirmation', message: 2 } as const;
const retry = { type: 'sent', kind: 'order', message: 2 } as const;
const closes = { type: 'persisted', key: 'moved at' } as const;
const confirmsRepeat = keyMoment(
  { after: secondConfirmation },
  'The server knows this key, so it confirms without posting again.',
  isPostedOnce,
);

const refusesRepeat = keyMoment(
  { after: { type: 'sent', kind: 'wrong address' } },
  'The server refuses a comment that friends already see.',
  isPostedOnce,
  run.has(closes),
);

export default defineSandbox({
  replays: 'false-label',
  attack: ['drop confirmation 1 server>phone'],
  rules: 'Try to get a false label, or two posts.',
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
    {
      id: 'retry',
      label: 'Keep trying',
      off: { knobs: { 'after-timeout': 'once' } },
      attack: ['off retry', 'drop confirmation 1 server>phone'],
      round: {
        goal: 'Your phone tries only once, and guesses after 1 s of silence.',
        prompt: 'No answer reaches your phone in time. Compare its label with what your friends see.',
        cures: [
          {
            ...say(
              'Your phone didn’t guess. It kept saying “sending”, tried again, and changed the label only when the server answered.',
              isSent,
              run.has(retry),
            ),
            keyMoment: keyMoment(
              { after: retry },
              'Your phone tries again, and still says “sending”.',
              isStillSending,
            ),
          },
        ],
      },
    },
    {
      id: 'keys',
      label: 'Detect repeats',
      off: { knobs: { deduplication: 'never' } },
      attack: ['off keys', 'late confirmation 1 server>phone 1100ms'],
      round: {
        goal: 'Your phone keeps trying, but the server ignores keys. Get two posts.',
        start: ['off keys', 'late confirmation 1 server>phone 200ms'],
        deadline: { type: 'timer fired', node: 'phone', name: 'wait for order 1' },
        prompt:
          'The server’s answer, “I have it”, is a little late. Drag the head of its arrow to the right.',
        misses: [
          say(
            'The answer came within 1 s, so your phone sent no second try. Drag the answer past the timeout.',
            isSent,
            not(run.has(retry)),
          ),
        ],
        cures: [
          {
            ...say(
              'The second try had the same key as the first. So the server answered “I have it”, and didn’t post it again.',
              isPostedOnce,
              run.has(secondConfirmation),
            ),
            keyMoment: confirmsRepeat,
          },
        ],
      },
    },
    {
      id: 'key-first',
      label: 'Check the key first',
      off: { params: { duplicateReply: 'confirmation' } },
      attack: ['off key-first', 'drop confirmation 1 server>phone', 'action from 700ms'],
      round: {
        goal: 'Once comments close, the server refuses even a repeat. Get a false label.',
        start: ['off key-first', 'drop confirmation 1 server>phone', 'action from 1700ms'],
        prompt: 'The first answer is lost, so your phone retries. Drag “Nora closes” along the timeline.',
        misses: [
          say(
            'Comments closed only after the server had confirmed your retry, so “sent” is true. Close them earlier.',
            isSent,
            run.inOrder(secondConfirmation, closes),
          ),
          say(
            'Comments closed before your first try arrived, so “refused” is true. Let the server post it first.',
            saysRefused,
            isUnposted,
          ),
        ],
        breaks: [
          {
            ...say(
              'The server posted your first try. Then comments closed, and it refused your retry without looking at the key.',
              saysRefused,
              isPostedOnce,
            ),
            keyMoment: refusesRepeat,
          },
        ],
        cures: [
          {
            ...say(
              'Comments had closed, but the server looked at the key first. It had posted this comment, so it said “I have it” again.',
              isSent,
              run.inOrder(closes, secondConfirmation),
            ),
            keyMoment: confirmsRepeat,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Any label is true, and you post at most once',
    keptIf: not(anyOf(isPostedTwice, hasLied)),
    failures: [
      {
        ...say('Friends saw the comment {shown} times', isPostedTwice),
        reaction: { person: 'Nora', mood: 'annoyed', says: 'Once is enough!' },
      },
      { ...say('A posted comment was labelled “refused”', saysRefused), reaction: falseLabel.reaction },
      { ...say('A posted comment was labelled “not sent”'), reaction: falseLabel.reaction },
    ],
  },
  price: {
    text: 'Your phone shows the server’s answer',
    keptIf: not(anyOf(hasForgotten, isStillSending, saysNotSent)),
    failures: [
      say('Your phone showed no label', hasForgotten),
      say('Your phone gave up without an answer', saysNotSent),
      say('No answer came, so the label said “sending”'),
    ],
  },
  vacuous: say('Your phone sent no comment', hasSentNothing),
  reasons: [
    {
      ...say('Your phone tried again, and the server took each copy for a new comment.', isPostedTwice),
      keyMoment: keyMoment(
        { before: retryArrives },
        'Friends already see the comment, and another copy is arriving.',
        isPostedOnce,
      ),
    },
    {
      ...say(
        'The server posted one try, and refused another without checking its key.',
        hasLied,
        saysRefused,
      ),
      keyMoment: refusesRepeat,
    },
    ...wrongGuesses,
    say('Your phone was down, so you couldn’t write the comment.', hasSentNothing),
    say(
      'Your phone forgot the comment in its crash. To cover that, it must save the comment before the first try.',
      hasForgotten,
    ),
    say(
      'Your fault hit neither the comment nor its answer. Try dropping or delaying one of them.',
      ...isUndisturbed,
    ),
    {
      ...say(
        'Comments had closed, but the server checked the key first, and answered the repeat as before.',
        isSent,
        run.inOrder(closes, secondConfirmation),
      ),
      unreached: 'The sample lacks this pair: drop confirmation 1 server>phone, action from 700ms.',
      keyMoment: confirmsRepeat,
    },
    {
      ...say(
        'Your phone said “sending”, and tried again. Each try had the same key, so the server posted only the first to arrive.',
        isSent,
        run.has(secondConfirmation),
      ),
      keyMoment: confirmsRepeat,
    },
    say(
      'By luck, only one of your phone’s tries was posted. This server can’t detect repeats.',
      isSent,
      run.has(retry),
      not(detectsRepeats),
    ),
    say('Your phone said “sending”, and kept trying until an answer came.', isSent, run.has(retry)),
    say(
      'By luck, the answer came within 1 s, before your phone would have given up.',
      isSent,
      now.params({ sends: 'once' }),
    ),
    say('The answer came within 1 s, so your phone needed no retry.', isSent),
    say('Comments closed before yours arrived, and the server said so.', saysRefused),
    say(
      '“Not sent” was a lucky guess. Without “Keep trying”, your phone gives up after one try.',
      saysNotSent,
    ),
    say(
      'Your phone keeps trying, so “sending” is true. But nothing is posted until a try gets through.',
      isUnposted,
    ),
    {
      ...say(
        'Friends see the comment, but no answer has come. “Sending” claims nothing more.',
        isStillSending,
      ),
      keyMoment: keyMoment(
        { after: { type: 'dropped', kind: 'confirmation' } },
        'The answer is lost, so the label stays at “sending”.',
        isStillSending,
      ),
    },
  ],
});
