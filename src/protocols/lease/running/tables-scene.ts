/** The scene of a series of tables: the lesson's lock service, servers and storage, and the current table's guests. */

import type { Mark, Mood, SceneRun } from '#/engine/contracts';
import { getNodeState } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeView } from '#/engine/sim';
import { drawLeader, drawLock, drawStorage, lockScene, STEP_SPEECH } from '../scenes/lock';
import {
  GUEST_PLACES,
  GUESTS,
  getSide,
  MIDDLE_X,
  NAME_Y,
  placeSpeech,
  STAGE_SIZE,
  TEXT_SIZE,
} from '../scenes/restaurant';
import type { Ending } from './logged-call';
import type { TablesFacts } from './tables-judge';
import type { TablesServerState } from './tables-protocol';

const REACTIONS: Readonly<Record<Ending, { text: string; mood: Mood }>> = {
  yes: { text: 'It’s mine', mood: 'pleased' },
  taken: { text: 'It’s taken', mood: 'calm' },
  refused: { text: 'An error', mood: 'annoyed' },
  'lease is over': { text: 'An error', mood: 'annoyed' },
  'no answer': { text: 'No answer', mood: 'annoyed' },
};

function drawServer(run: SceneRun, server: NodeView): Mark[] {
  const { at } = run;
  const node = server.id;
  const job = getNodeState<TablesServerState>(server)?.job;
  const hasLease = job && job.step !== 'acquiring';
  const marks: Mark[] = [{ type: 'text', node, at: at(node, 0, hasLease ? -18 : 0), text: node, size: 18 }];
  if (!job) return marks;
  if (hasLease) marks.push(...drawLeader(run, node, job.token));
  const speech = { ...placeSpeech(at(node), 36), node };
  if (job.step !== 'frozen')
    return [...marks, { ...speech, text: STEP_SPEECH[job.step], tone: hasLease ? 'ok' : 'plain' }];
  return [
    ...marks,
    { type: 'body', node, tone: 'fault' },
    { ...speech, text: 'frozen', tone: 'fault', look: 'solid' },
  ];
}

function drawDiningRoom({ table, bookedFor, endings }: TablesFacts, { at }: SceneRun): Mark[] {
  const isDisputed = bookedFor.length > 1;
  return [
    { type: 'glyph', at: [MIDDLE_X, 179], glyph: 'dining-table', size: 76 },
    {
      type: 'text',
      at: [MIDDLE_X, NAME_Y],
      size: TEXT_SIZE,
      text: isDisputed ? 'booked twice' : `table ${table}`,
      tone: isDisputed ? 'failed' : 'plain',
    },
    ...GUESTS.flatMap(({ id: node, name }): Mark[] => {
      const side = getSide(at(node));
      const ending = endings[node];
      const { text, mood } = ending ? REACTIONS[ending] : ({ text: '', mood: 'waiting' } as const);
      const marks: Mark[] = [
        { type: 'text', node, at: [at(node)[0] + 8 * side, NAME_Y], text: name, size: TEXT_SIZE },
        { type: 'person', node, at: at(node), name, mood: isDisputed ? 'upset' : mood, size: 52 },
      ];
      const balloon = {
        type: 'token',
        node,
        at: at(node, 34 * side, 10),
        tail: at(node),
        height: 23,
      } as const;
      return text
        ? [...marks, { ...balloon, align: side < 0 ? 'end' : 'start', text, size: TEXT_SIZE }]
        : marks;
    }),
  ];
}

export const tablesScene: RunningSystem<TablesFacts>['scene'] = {
  size: STAGE_SIZE,
  place: (...layout) => ({ ...lockScene.place(...layout), ...GUEST_PLACES }),
  drawMessage: lockScene.drawMessage,
  draw: (facts, run) => [
    ...drawDiningRoom(facts, run),
    ...run.view.nodes.flatMap((node) => {
      if (node.role === 'server') return drawServer(run, node);
      if (node.role === 'lock service') return drawLock(run, node);
      if (node.role !== 'storage') return [];
      const tone = (['plain', 'stored'] as const)[facts.bookedFor.length] ?? 'failed';
      return drawStorage(run, node, facts.bookedFor.map(run.getName), tone);
    }),
  ],
};
