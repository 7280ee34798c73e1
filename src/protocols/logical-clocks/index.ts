/** Servers that write a line about each job and pass it on, and their logs merged into one. */

import type { View } from '#/sim';
import { of } from '../by-role';
import type { ProtocolModule } from '../module';
import { momentText } from '../time/stamp';
import { backup } from './backup';
import { isCause, type Line, linesIn, textOf } from './line';
import { merge, merged, SORTS } from './merge';
import { server } from './server';
import { mergedLog } from './tell';
import { isBefore, TIMESTAMPS, type Timed } from './timestamps';

const causesAreSmaller = (view: View, isSmaller: (cause: Line, line: Line) => boolean): boolean => {
  const lines = of(view, 'server').flatMap(({ durable }) => linesIn(durable));
  return lines.every((line) => lines.every((cause) => !isCause(cause, line) || isSmaller(cause, line)));
};

export const relay: ProtocolModule = {
  protocol: {
    name: 'relay',
    roles: { server },
    // What is lost is not sent again: then there are fewer lines, and the others still stand where they should.
    assumes: ['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'pause', 'resume', 'clock'],
    params: { sort: 'clock', timestamps: 'none', backupUs: 0 },
  },
  observers: {
    /** "pizza 1 ordered, pizza 1 paid". */
    log: (view) => merge(view).map(textOf).join(', ') || 'empty',
  },
  tellers: { 'merged log': mergedLog, backup },
  merged,
  token({ body }) {
    const { number, time } = body as unknown as Timed & { number: number };
    return time ? momentText(time) : `number ${number}`;
  },
  laneWords: {
    call: ({ value }) => String(value),
    change: ({ key, value }) => (key === 'log' ? (value as unknown as Line).says : null),
  },
  properties: {
    'every line stands below its cause': {
      words: 'In the merged log, every line stands below the line that led to it.',
      holds: (view) => merge(view).every(({ cause }) => cause === null),
    },
    'an effect has the larger number': {
      words: 'Every line has a larger Lamport number than the line that led to it.',
      holds: (view) => causesAreSmaller(view, (cause, line) => cause.number < line.number),
      always: true,
    },
    'an effect has the later timestamp': {
      words: 'Every line has a later timestamp than the line that led to it.',
      // No promise: it holds where timestamps are hybrid.
      holds: (view) => causesAreSmaller(view, isBefore),
    },
  },
  leavesOut: [
    'What gets lost isn’t sent again, so the next servers never hear of that job.',
    'A server that crashes forgets numbers that it has heard of and not yet used.',
  ],
  choices: { sort: SORTS, timestamps: TIMESTAMPS },
};
