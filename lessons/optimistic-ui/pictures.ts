import { bothWays, cut, delay, inFlight, message, ms, numbers, run, type Variant } from '#/course/author';
import { control, type PictureRun, picture } from '#/course/author/pictures';
import * as variants from './scenario';

const PHONE = { node: 'phone', label: 'Your phone' };
const SERVER = { node: 'server', label: 'Server' };
const written = { type: 'invoked', node: 'phone' } as const;
const ended = { type: 'completed', node: 'phone' } as const;
const shown = { type: 'persisted', key: 'ledger' } as const;
const MESSAGES = { order: 'comment', confirmation: 'I have it' } as const;

/** The label on the phone, and what friends see. */
function getBands(facts: PictureRun) {
  const createLabel = (text: string, tone: 'ok' | 'plain') => ({ text, tone, isSolid: true, from: ended });
  return [
    ...(facts.find(ended)
      ? [{ text: '“sending”', from: written, until: ended }]
      : [{ text: '“sending”', from: written }]),
    ...(facts.number('sent') > 0 ? [createLabel('“sent”', 'ok')] : []),
    ...(facts.number('unsent') > 0 ? [createLabel('“not sent”', 'plain')] : []),
    ...(facts.number('refused') > 0 ? [createLabel('“refused”', 'plain')] : []),
    facts.number('shown') > 0
      ? ({
          text: 'friends see it',
          tone: facts.status === 'violated' ? 'harm' : 'stored',
          isSolid: true,
          from: shown,
        } as const)
      : ({ text: 'friends see nothing', tone: 'plain', from: written, row: 'server' } as const),
  ];
}

const [COMMENT_LOST, ANSWER_LOST] = ['The comment is lost', 'The answer is lost'];

export const label = picture.twoWorlds({
  controls: { says: control.choice('Label', { once: '“not sent”', 'until confirmed': '“sending”' }, 'once') },
  viewer: 'your phone',
  visible: [PHONE],
  hidden: [SERVER],
  runs({ says }) {
    // The train stays in the tunnel, so no retry gets through. Without a key, one would do harm afterwards.
    const createRun = ({ knobs, script = [] }: Variant): Variant => ({
      knobs: { ...variants.deduplicated.knobs, ...knobs, 'after-timeout': says },
      script: [...script, { at: 500 * ms, command: cut(bothWays('phone', 'server')) }],
    });
    return {
      [COMMENT_LOST]: createRun(variants.commentDropped),
      [ANSWER_LOST]: createRun(variants.answerDropped),
    };
  },
  until: 1500 * ms,
  messages: { ...MESSAGES, order: ({ nth }) => (nth === 1 ? 'comment' : 'retry') },
  bands: getBands,
  outcome: (facts) => (facts.number('mislabelled') > 0 ? 'The label is false.' : 'The label is true.'),
  verdict: ([, answerLost]) =>
    answerLost.number('mislabelled') > 0
      ? ['“Not sent” is a guess.', 'Your phone sees the same in both runs, and is wrong in one.']
      : ['“Sending” is true in both runs.', 'It only says that no answer has come yet.'],
  caption: 'Try both labels, and compare each with what your friends see.',
  checks: [
    { of: COMMENT_LOST, expect: numbers({ shown: 0, sent: 0 }) },
    {
      of: ANSWER_LOST,
      at: { says: 'once' },
      expect: [...numbers({ mislabelled: 1 }), run.hasStatus('violated')],
    },
    { at: { says: 'until confirmed' }, expect: [run.hasStatus('degraded')] },
    { of: ANSWER_LOST, at: { says: 'until confirmed' }, expect: numbers({ shown: 1, unsent: 0, sent: 0 }) },
  ],
});

const [ACCEPTED, REFUSED] = ['The server accepts the comment', 'Nora has closed the comments'];

export const answers = picture.timeline({
  runs: { [ACCEPTED]: variants.acceptedWhileRetrying, [REFUSED]: variants.rejectedWhileRetrying },
  lanes: [PHONE, SERVER],
  messages: { ...MESSAGES, 'wrong address': 'I refuse it' },
  bands: getBands,
  verdict: () => ['Both labels are true.', 'Each repeats what the server has said.'],
  caption: 'Until the answer arrives, both runs say “sending”.',
  checks: [
    { of: ACCEPTED, expect: numbers({ sent: 1, shown: 1 }) },
    { of: REFUSED, expect: numbers({ refused: 1, shown: 0 }) },
  ],
});

const retryArrives = { type: 'delivered', kind: 'order', nth: 2 } as const;

export const again = picture.timeline({
  variant: variants.deduplicated,
  lanes: [PHONE, SERVER],
  messages: { ...MESSAGES, order: 'comment, key 1' },
  bands: getBands,
  notes: [
    {
      at: { type: 'dropped' },
      title: 'The train enters the tunnel.',
      text: 'The answer is lost.',
      tone: 'waiting',
    },
    {
      at: retryArrives,
      title: 'The server knows key 1.',
      text: 'It only repeats its answer.',
      tone: 'ok',
      edge: 'below',
    },
  ],
  verdict: () => ['Two tries, one comment, and no false label.', 'You didn’t have to do anything.'],
  caption: 'The label stays at “sending” through the lost answer, and changes when the retry is answered.',
  checks: [{ expect: [run.hasStatus('ok'), run.has(retryArrives), ...numbers({ sent: 1, shown: 1 })] }],
});

export const tooLate = picture.timeline({
  variant: {
    ...variants.faultFree,
    script: [inFlight(delay(message('phone', 'server', 'order'), 1500 * ms), ms)],
  },
  lanes: [PHONE, SERVER],
  until: 1850 * ms,
  messages: { order: 'comment' },
  bands: [
    { text: '“sending”', from: written, until: ended },
    { text: '“not sent”', tone: 'plain', isSolid: true, from: ended },
    { text: 'friends see it', tone: 'harm', isSolid: true, from: shown },
  ],
  notes: [
    { at: ended, title: 'Your phone gives up.', text: 'Right now, the label is true.', edge: 'above' },
    {
      at: shown,
      title: 'The comment arrives.',
      text: 'Nothing has told the server to stop.',
      tone: 'harm',
      edge: 'below',
    },
  ],
  verdict: () => ['Your friends see a comment that you gave up on.', 'It was already on its way.'],
  caption: 'Giving up stops the retries, but not the try that has already left.',
  checks: [{ expect: [run.inOrder(ended, shown), run.violates('not sent means not shown')] }],
});
