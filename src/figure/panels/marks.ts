/**
 * What the marks of a figure mean, and which of them it draws at the moment shown. They are looked for in the drawing
 * itself, so that nothing is explained that isn't there, and nothing that is still to come is given away.
 */

import chart from '../charts/Chart.module.css';
import { capital, listed } from '../format/names';
import link from '../network/Links.module.css';
import node from '../network/NodeMark.module.css';
import word from '../network/Words.module.css';
import time from '../timeline/lanes/TimeAxis.module.css';
import truth from '../timeline/lanes/Truth.module.css';
import traffic from '../timeline/tape/Skylines.module.css';
import tape from '../timeline/tape/Tape.module.css';
import merged from './Merged.module.css';

interface Mark {
  /** Where it is drawn, as a selector. */
  readonly at: string;
  /** What is shown with it: the nearest element around it of this selector. */
  readonly of?: string;
  readonly words: string;
}

export interface DrawnMark extends Mark {
  readonly element: Element;
}

const CUT = 'The network is cut here. Messages can’t cross.';
const CRASHED = 'This node has crashed.';
const arrow = `.${tape.arrow}`;

const marks: readonly Mark[] = [
  { at: '[data-fold]', words: 'Nothing happens here, so the figure skips this time.' },
  { at: `${arrow} .${tape.cross}`, of: arrow, words: 'A lost message. It never arrived.' },
  { at: `.${tape.parked}`, words: 'A message that is held back, or waits for a paused node.' },
  { at: `.${tape.thread}`, words: 'A second copy of the same message.' },
  { at: '[data-crowd] path', of: '[data-crowd]', words: 'Messages, too many to draw each of them.' },
  {
    at: `[data-skyline] path:not(.${traffic.lost})`,
    of: '[data-traffic]',
    words: 'How many messages arrived. Higher means more.',
  },
  { at: `[data-skyline] .${traffic.lost}`, of: '[data-traffic]', words: 'How many messages were lost.' },
  { at: '[data-cut], [data-band]', words: CUT },
  { at: '[data-lane="crashed"]', words: CRASHED },
  { at: '[data-lane="paused"]', words: 'This node is paused. It answers nobody until it goes on.' },
  { at: '[data-call="open"]', words: 'A call that has no answer yet.' },
  { at: '[data-call="ok"]', words: 'A call, from the request to its answer.' },
  { at: '[data-call="failed"]', words: 'A call that failed.' },
  { at: '[data-call="unknown"]', words: 'A call without an answer. The caller doesn’t know if it worked.' },
  { at: '[data-reign]', words: 'This server is the leader.' },
  { at: `.${truth.waiting}`, words: 'The client waits for an answer.' },
  { at: `.${truth.due}`, words: 'How long the client will wait at most.' },
  { at: `.${truth.answer}`, of: 'g', words: 'From here on, the client has its answer.' },
  { at: `.${truth.unknown}`, words: 'The client gave up. It doesn’t know what the server did.' },
  { at: `.${truth.done}`, words: 'What the server has done so far.' },
  { at: '[data-apart]', words: 'The server did something that the client doesn’t know.' },
  { at: '[data-breaking]', words: 'Here the system breaks its promise.' },
  { at: '[data-spell]', words: 'Something is wrong for as long as the shaded time lasts.' },
  { at: `[data-chart] .${chart.other}`, words: 'The result before you changed a setting.' },
  { at: `.${tape.timer}`, words: 'A timer, from its start to its end.' },
  { at: `.${time.events}`, words: 'Something happened at each of these moments.' },
  { at: '[data-mark]', words: 'A step of the story in the text.' },
  { at: `.${node.timer}`, words: 'A timer. When the arc is gone, the time is up.' },
  { at: `.${node.vote}`, of: 'g', words: 'An election. Each full part of the ring is a vote.' },
  { at: `.${node.cross}`, words: CRASHED },
  { at: `.${link.cut}`, words: CUT },
  { at: `.${link.tray}`, words: 'Messages that are held back stand in this tray.' },
  {
    at: `.${word.dial}`,
    of: 'g',
    words: 'A node’s clock. The hand points right if it is fast, left if it is slow.',
  },
  { at: '[data-fill]', words: 'Requests that wait in the queue of this node.' },
  { at: '[data-worker="working"]', words: 'A worker that is busy with a request.' },
  { at: '[data-worker="held"]', words: 'A worker that waits for another service.' },
  { at: `.${merged.early}`, words: 'This line stands above the line that caused it.' },
  { at: `.${merged.cut}`, words: 'The backup has the lines above, and none below.' },
];

/** What a message is called, by the entry that is drawn. */
export type KindOf = (entry: number) => string;

/** More would be a list to read, and no legend. */
const MOST_KINDS = 3;

/** Requests have a colour of their own. For each of the two colours: which messages are drawn in it. */
function messagesIn(drawn: readonly Element[], kindOf: KindOf): readonly DrawnMark[] {
  const notLost = drawn.filter((one) => !one.classList.contains(tape.dropped ?? ''));
  const isRequest = (one: Element) => one.classList.contains(tape.square ?? '');
  const colours = [notLost.filter(isRequest), notLost.filter((one) => !isRequest(one))];
  return colours.flatMap((arrows): DrawnMark[] => {
    const tip = arrows.map((one) => one.querySelector(`.${tape.head}`)).find((head) => head !== null);
    const element = tip ?? arrows[0]?.querySelector(`.${tape.line}`);
    if (!element) return [];
    const kinds = [...new Set(arrows.map((one) => kindOf(Number(one.getAttribute('data-entry')))))];
    const named = kinds.length > MOST_KINDS ? [...kinds.slice(0, MOST_KINDS - 1), 'others'] : kinds;
    const words = `${capital(listed(named))}.${tip ? ' The tip is where and when it arrived.' : ''}`;
    return [{ at: arrow, of: arrow, words, element }];
  });
}

/** Each once, the timeline's first; what the legend itself shows doesn't count. */
export function marksIn(figure: Element, kindOf: KindOf): readonly DrawnMark[] {
  const drawn = (at: string) =>
    [...figure.querySelectorAll(at)].filter((one) => !one.closest('[data-legend]'));
  const found = new Map(messagesIn(drawn(arrow), kindOf).map((mark) => [mark.words, mark]));
  for (const mark of marks) {
    if (found.has(mark.words)) continue;
    const [element] = drawn(mark.at);
    if (element) found.set(mark.words, { ...mark, element });
  }
  return [...found.values()];
}
