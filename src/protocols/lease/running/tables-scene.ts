/** The scene of a series of tables: the lesson's lock service, servers and storage, and the current table's guests. */

import type { Mark, Mood, NodePlace, SceneRun } from '#/engine/contracts';
import { getNodeState } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeView } from '#/engine/sim';
import { drawLock, drawStorage, lockScene, STEP_SPEECH, usesTokens } from '../scenes/lock';
import { GUESTS, getSide, MIDDLE_X, placeSpeech, TEXT_SIZE } from '../scenes/restaurant';
import type { Ending } from './logged-call';
import type { TablesFacts } from './tables-judge';
import type { TablesServerState } from './tables-protocol';

/** The dining room is smaller than in the puzzles, to leave room for the controls on a phone. */
const GUEST_Y = 163;
const GUEST_SIZE = 44;
const NAME_Y = 195;

const REACTIONS: Readonly<Record<Ending, { text: string; mood: Mood }>> = {
  yes: { text: 'It’s mine', mood: 'pleased' },
  taken: { text: 'It’s taken', mood: 'calm' },
  refused: { text: 'Refused', mood: 'annoyed' },
  'lease is over': { text: 'An error', mood: 'annoyed' },
  'no answer': { text: 'No answer', mood: 'annoyed' },
};

function drawServer({ at, params }: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const job = getNodeState<TablesServerState>(server)?.job;
  const name = { type: 'text', node, at: at(node), text: node, size: 18 } as const;
  if (!job) return [name];
  const speech = { ...placeSpeech(at(node), 36), node };
  if (job.step === 'acquiring') return [name, { ...speech, text: STEP_SPEECH.acquiring, tone: 'plain' }];
  const tone = job.step === 'frozen' ? 'fault' : 'ok';
  const hasToken = usesTokens(params);
  const y = hasToken ? -9 : 0;
  return [
    { type: 'body', node, tone },
    { ...name, at: at(node, -13, y) },
    { type: 'glyph', node, at: at(node, 9, y - 1), glyph: 'crown', size: 22, alt: 'acts as leader' },
    {
      type: 'text',
      node,
      at: at(node, 0, 13),
      text: hasToken ? `#${job.token}` : '',
      size: TEXT_SIZE,
      tone: 'ok',
    },
    job.step === 'frozen'
      ? { ...speech, text: 'frozen', tone, look: 'solid' }
      : { ...speech, text: STEP_SPEECH[job.step], tone },
  ];
}

function drawDiningRoom({ table, bookedFor, endings }: TablesFacts, { at }: SceneRun): Mark[] {
  const isDisputed = bookedFor.length > 1;
  return [
    { type: 'glyph', at: [MIDDLE_X, 166], glyph: 'dining-table', size: 44 },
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
        { type: 'person', node, at: at(node), name, mood: isDisputed ? 'upset' : mood, size: GUEST_SIZE },
      ];
      const balloon = {
        type: 'token',
        node,
        at: at(node, 30 * side, 10),
        tail: at(node),
        height: 23,
      } as const;
      return text
        ? [...marks, { ...balloon, align: side < 0 ? 'end' : 'start', text, size: TEXT_SIZE }]
        : marks;
    }),
  ];
}

const placeGuest = (x: number): NodePlace => ({
  at: [x, GUEST_Y],
  shape: 'none',
  size: [GUEST_SIZE, GUEST_SIZE],
});

export const tablesScene: RunningSystem<TablesFacts>['scene'] = {
  size: [410, 204],
  place: (...layout) => ({ ...lockScene.place(...layout), nora: placeGuest(141), bob: placeGuest(269) }),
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
