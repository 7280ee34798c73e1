import { delay, inFlight, invoke, message, ms, numbers, run } from '#/course/author';
import { type PictureRun, picture, still } from '#/course/author/pictures';
import { isPostedOnce, retryArrives, saysNotSent } from './comment';
import * as variants from './scenario';

const PHONE = { node: 'phone', label: 'Your phone' };
const SERVER = { node: 'server', label: 'Server' };
const written = { type: 'invoked', node: 'phone' } as const;
const ended = { type: 'completed', node: 'phone' } as const;
const shown = { type: 'persisted', key: 'ledger' } as const;
const MESSAGES = { order: 'comment', confirmation: 'I have it' } as const;

/** The label on the phone, and what friends see. */
function getBands(facts: PictureRun) {
  const createLabel = (text: string, tone: 'ok' | 'failed' | 'harm') => ({
    text,
    tone,
    isSolid: true,
    from: ended,
  });
  return [
    ...(facts.find(ended)
      ? [{ text: '“sending”', from: written, until: ended }]
      : [{ text: '“sending”', from: written }]),
    ...(facts.number('sent') > 0 ? [createLabel('“sent”', 'ok')] : []),
    ...(facts.number('unsent') > 0 ? [createLabel('“not sent”', 'failed')] : []),
    ...(facts.number('refused') > 0
      ? [createLabel('“refused”', facts.status === 'violated' ? 'harm' : 'failed')]
      : []),
    facts.number('shown') > 0
      ? ({
          text: 'friends see it',
          tone: 'stored',
          isSolid: true,
          from: shown,
        } as const)
      : ({ text: 'friends see nothing', tone: 'plain', from: written, row: 'server' } as const),
  ];
}

export const label = still({
  checks: [
    { quote: 'Your phone says “not sent”,', expect: [saysNotSent] },
    { quote: 'but your friends see the comment.', expect: [isPostedOnce] },
  ],
});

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
      tone: 'fault',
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

export const refusedRepeat = picture.timeline({
  variant: {
    ...variants.firstConfirmationLost,
    script: [
      ...(variants.firstConfirmationLost.script ?? []),
      { at: 700 * ms, command: invoke('server', 'move out') },
    ],
  },
  lanes: [PHONE, SERVER],
  messages: { ...MESSAGES, order: 'comment, key 1', 'wrong address': 'refused' },
  bands: getBands,
  notes: [
    {
      at: { type: 'invoked', node: 'server' },
      title: 'Nora closes the comments.',
      text: 'Yours is already posted.',
      edge: 'below',
    },
  ],
  verdict: () => ['One comment, two different answers.', 'Your phone hears only the second.'],
  caption: 'The server refuses the retry without looking at its key.',
  checks: [{ expect: numbers({ refused: 1, shown: 1 }) }],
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
    { text: '“not sent”', tone: 'failed', isSolid: true, from: ended, until: shown },
    { text: 'now false', tone: 'harm', isSolid: true, from: shown, row: 'phone' },
    { text: 'friends see it', tone: 'stored', isSolid: true, from: shown },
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
