/** News on its way to a screen: pictures of an oven, or where a pizza is. It comes late, or says nothing new. */

import { statesOf } from '../by-role';
import type { ProtocolModule } from '../module';
import { LEARNS, type ScreenState, screen } from './screen';
import { newsIn, source } from './source';
import { bill, oven } from './tell';
import { tracker } from './tracker';
import { latestIn } from './unseen';

export const news: ProtocolModule = {
  protocol: {
    name: 'news',
    roles: { source, tracker, screen },
    assumes: ['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'rule', 'crash', 'restart'],
    params: {
      /** Of a camera; 0 for a source that reports only what has happened. */
      pictureEveryUs: 0,
      pictureBytes: 120_000,
      doneAtUs: 0,
      burntAtUs: 0,
      learns: 'asks',
      askEveryUs: 1_000_000,
      answerBytes: 20_000,
      changeBytes: 20_000,
    },
  },
  observers: {
    /** "60 messages, 3 with news". */
    heard: (view) =>
      statesOf<ScreenState>(view, 'screen')
        .map((state) => `${state.messages} messages, ${state.news} with news`)
        .join('; '),
  },
  tellers: { oven, bill },
  token({ kind, body }) {
    if (kind === 'question' || kind === 'take out') return null;
    const { at, what } = newsIn(body);
    if (kind === 'picture') return what?.split(' ').at(-1) ?? `second ${Math.floor(at / 1_000_000)}`;
    return (body as { isNew?: boolean }).isNew === false ? 'not yet' : what;
  },
  properties: {
    'news is counted once': {
      words: 'No news counts as new twice.',
      holds: (view) =>
        statesOf<ScreenState>(view, 'screen').every((state) => state.news <= (state.shows?.n ?? 0)),
    },
    'news is shown within 5 s': {
      words: 'The screen shows everything new within 5 s.',
      holds: (view) => latestIn(view) <= 5_000_000,
    },
  },
  leavesOut: [
    'Senders don’t slow down when the link is full, as TCP does.',
    'Open connections, processors and batteries cost nothing here.',
  ],
  choices: { learns: LEARNS },
  least: { askEveryUs: 10_000 },
};
