/** The queue's jobs, the job that each worker has, and the latest books. */

import type { Mark, SceneRun } from '#/engine/contracts';
import { asMessage, getNodeState, getRoleNodes, getRoleStates } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { drawRing, MESSAGES } from '../scene';
import { WORK_TIMER } from '../worker';
import type { BookFacts } from './books-judge';
import type { QueueState, StreamMessages, StreamWorkerState } from './roles';

const BOOKS_Y = 166;

function drawQueue({ view, at }: SceneRun): Mark[] {
  const node = 'queue';
  const jobs = getRoleStates<QueueState>(view, node).flatMap((state) => state.jobs);
  return [
    { type: 'text', node, at: at(node, 0, -36), text: 'Queue', size: 15 },
    ...jobs.map(
      ({ number, isHidden }, index): Mark => ({
        type: 'token',
        node,
        at: at(node, index % 2 ? 21 : -21, 23 * Math.floor(index / 2) - 13),
        text: `#${number}`,
        alt: `#${number} ${isHidden ? 'hidden' : 'visible'}`,
        tone: isHidden ? 'plain' : 'stored',
        look: isHidden ? 'ghost' : 'tint',
        size: 14,
        width: 40,
        height: 20,
      }),
    ),
  ];
}

function drawWorkers({ view, at }: SceneRun): Mark[] {
  return getRoleNodes(view, 'worker').flatMap((worker): Mark[] => {
    const node = worker.id;
    const state = getNodeState<StreamWorkerState>(worker);
    const activity = state?.job ? `#${state.job.number}` : 'idle';
    const tone = state?.job ? 'stored' : 'plain';
    return [
      { type: 'text', node, at: at(node, 0, -9), text: node, size: 15 },
      { type: 'text', node, at: at(node, 0, 7), text: state ? activity : '', size: 14, tone },
      ...drawRing(worker, WORK_TIMER),
    ];
  });
}

function drawBooks({ printed }: BookFacts, { at }: SceneRun): Mark[] {
  const node = 'printer';
  return [
    { type: 'glyph', node, at: at(node, 0, -9), glyph: 'printer', size: 30 },
    { type: 'text', node, at: at(node, 0, 16), text: 'Printer', size: 14 },
    { type: 'text', at: [4, BOOKS_Y], text: 'Books', size: 15, align: 'start' },
    ...printed.slice(-4).flatMap(({ number, bookCount }, index): Mark[] => {
      const x = 66 + 80 * index;
      const tone = bookCount > 1 ? 'failed' : undefined;
      const text = `#${number}${bookCount > 1 ? `×${bookCount}` : ''}`;
      return [
        { type: 'glyph', at: [x, BOOKS_Y], glyph: 'book', size: 20, tone, alt: '' },
        { type: 'text', at: [x + 12, BOOKS_Y], text, size: 14, align: 'start', tone },
      ];
    }),
  ];
}

export const booksScene: RunningSystem<BookFacts>['scene'] = {
  size: [380, 178],
  place: () => ({
    queue: { at: [49, 70], shape: 'box', size: [92, 100] },
    A: { at: [210, 29], shape: 'circle', size: [46, 46] },
    B: { at: [210, 101], shape: 'circle', size: [46, 46] },
    printer: { at: [346, 66], shape: 'box', size: [62, 58] },
  }),
  draw: (facts, run) => [...drawQueue(run), ...drawWorkers(run), ...drawBooks(facts, run)],
  drawMessage(message) {
    const { kind, body } = asMessage<StreamMessages>(message);
    if (kind === 'heartbeat') return { glyph: 'heart', size: 16 };
    return kind === 'job' || kind === 'print'
      ? { text: `#${body.number}`, tone: 'stored', size: 14 }
      : MESSAGES[kind];
  },
};
