/** The scene of a running database. Each user stands at their request on the belt, which stays when they leave. */

import type { Mark, Point, SceneRun } from '#/engine/contracts';
import { getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem, Status } from '#/engine/running/running-system';
import { formatDuration } from '#/engine/text';
import { ANSWER, drawBelt, drawNote, drawText, REQUEST } from '../../../service/load-marks';
import type { CascadeParams } from '../../types';
import type { DeadlinesFacts, HeldQuery } from './deadlines-judge';
import { QUEUE_CAPACITY } from './query';

const node = 'database';
const PITCH = 25;
const NAMES = ['Ann', 'Ben', 'Kim', 'Leo', 'Cem', 'Ivy', 'Dan', 'Raj'];
const USER_TEXTS: Readonly<Partial<Record<Status, string>>> = {
  right: 'served',
  error: 'rejected',
  unknown: 'timed out',
};

function drawQuery({ call, hasLeft }: HeldQuery, [x, y]: Point): Mark[] {
  const tile = {
    type: 'token',
    node,
    at: [x, y],
    glyph: 'request',
    size: 14,
    width: PITCH - 3,
    height: 22,
    alt: '',
  } as const;
  if (hasLeft) return [{ ...tile, look: 'ghost', tone: 'waiting' }];
  const name = NAMES[call % NAMES.length] ?? '';
  return [
    { type: 'person', node, at: [x, y - 24], name, mood: 'waiting', size: 28, alt: '' },
    { ...tile, look: 'solid', tone: 'stored' },
  ];
}

function drawDatabase({ held }: DeadlinesFacts, { at, view }: SceneRun): Mark[] {
  const [current, ...queue] = held;
  const leftCount = queue.filter(({ hasLeft }) => hasLeft).length;
  const rest = view.nodes.some(({ status }) => status === 'crashed') ? 'down' : 'idle';
  const activity = current?.hasLeft ? 'wasted' : 'at work';
  return [
    drawText(node, at(node, 0, -44), 'Database', { size: 15 }),
    ...drawBelt(node, at(node, -126, 24), QUEUE_CAPACITY * PITCH),
    ...queue.flatMap((query, i) => drawQuery(query, at(node, -126 + (QUEUE_CAPACITY - 0.5 - i) * PITCH, 7))),
    drawNote(node, at(node, -26, 43), 'queue', {
      alt: `${queue.length} queued, of whose users ${leftCount} have left`,
    }),
    ...(current ? drawQuery(current, at(node, 103, 7)) : []),
    drawText(node, at(node, 103, 43), current ? activity : rest, {
      size: 14,
      tone: current?.hasLeft ? 'failed' : 'plain',
    }),
  ];
}

function describeCheck({ view }: SceneRun): string {
  const { propagatesDeadline, minRemainingUs } = getRunParams<CascadeParams>(view);
  return propagatesDeadline ? `skips at ${formatDuration(minRemainingUs)} left` : 'skips nothing';
}

export const deadlinesScene: RunningSystem<DeadlinesFacts>['scene'] = {
  size: [400, 180],

  place: () => ({
    users: { at: [36, 86], shape: 'none', size: [44, 44] },
    database: { at: [264, 86], shape: 'box', size: [268, 118] },
  }),

  draw(facts, run) {
    const { at } = run;
    const isServed = facts.status === 'right';
    return [
      drawText('users', at('users', 0, -34), 'Users', { size: 15 }),
      {
        type: 'person',
        node: 'users',
        at: at('users'),
        name: 'Nora',
        mood: isServed ? 'calm' : 'annoyed',
        size: 46,
      },
      drawText('users', at('users', 0, 34), USER_TEXTS[facts.status] ?? '', {
        size: 14,
        tone: isServed ? 'ok' : 'waiting',
      }),
      ...drawDatabase(facts, run),
      { type: 'token', at: [12, 164], look: 'ghost', tone: 'waiting', width: 16, height: 16 },
      drawNote(undefined, [26, 164], 'its user has left', { align: 'start', alt: '' }),
      drawNote(undefined, [396, 164], describeCheck(run), { align: 'end' }),
    ];
  },

  drawMessage({ kind }) {
    if (kind === 'request') return REQUEST;
    return kind === 'answer' ? ANSWER : { ...ANSWER, tone: 'waiting' };
  },
};
