/** The app and the server, above a table of the latest orders: what the app shows, and what the server has done. */

import type { Mark, SceneRun, SceneTone } from '#/engine/contracts';
import { asMessage, getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { StreamMessages, StreamParams } from './roles';
import type { AppStatus, Story } from './story';
import type { ShownOrder, StreamFacts } from './stream-judge';

const NODE_Y = 50;
/** Below the label of a crashed server. */
const NUMBER_Y = 116;
const LINES_Y = { client: 140, server: 169 };
const TONES: Readonly<Record<AppStatus, SceneTone>> = {
  pending: 'plain',
  confirmed: 'ok',
  'timed-out': 'waiting',
  'wrong-address': 'waiting',
};

function drawParty(story: Story, node: 'client' | 'server', { at, view }: SceneRun): Mark[] {
  const { label, caption, glyph } = story[node];
  const isClosed = node === 'server' && getRunParams<StreamParams>(view).isClosed;
  return [
    glyph
      ? { type: 'glyph', node, at: at(node), glyph, size: 34 }
      : { type: 'person', node, at: at(node), name: label, mood: 'calm', size: 42 },
    { type: 'text', node, at: at(node, 0, -39), text: isClosed ? `${label}: closed` : label, size: 15 },
    { type: 'text', at: [2, LINES_Y[node]], text: caption, size: 15, align: 'start', alt: '' },
  ];
}

function drawOrder(
  story: Story,
  { number, status, workCount, hasKey, harm }: ShownOrder,
  index: number,
): Mark[] {
  const x = 106 + 79 * index;
  const cell = { type: 'token', size: 14, width: 76, height: 25, alt: '' } as const;
  const { label } = story.statuses[status];
  const isLabelFalse = harm === 'mislabelled';
  const workTone = workCount > 0 ? 'stored' : 'plain';
  return [
    {
      type: 'text',
      at: [x, NUMBER_Y],
      text: `#${number}`,
      size: 14,
      isLight: true,
      alt: `#${number}: ${label}, and ${story.describeWork(workCount)}`,
    },
    {
      ...cell,
      at: [x, LINES_Y.client],
      text: label,
      tone: isLabelFalse ? 'failed' : TONES[status],
      look: isLabelFalse ? 'solid' : 'tint',
    },
    {
      ...cell,
      ...story.drawWork(workCount, hasKey),
      at: [x, LINES_Y.server],
      tone: harm && !isLabelFalse ? 'failed' : workTone,
      look: workCount > 0 ? 'tint' : 'ghost',
    },
  ];
}

export function createStreamScene(story: Story): RunningSystem<StreamFacts>['scene'] {
  const { person } = story;
  const bystander: Mark[] = person
    ? [{ type: 'person', at: [22, NODE_Y], name: person, mood: 'calm', size: 42 }]
    : [];
  return {
    size: [384, 186],
    place: () => ({
      client: { at: [person ? 74 : 50, NODE_Y], shape: 'circle', size: [54, 54] },
      server: { at: [324, NODE_Y], shape: 'circle', size: [54, 54] },
    }),
    draw: ({ shown }, run) => [
      ...bystander,
      ...drawParty(story, 'client', run),
      ...drawParty(story, 'server', run),
      ...shown.flatMap((order, index) => drawOrder(story, order, index)),
    ],
    drawMessage(message) {
      const { kind, body } = asMessage<StreamMessages>(message);
      if (kind === 'order') return { text: `#${body.orderNumber}`, tone: 'stored', look: 'solid', size: 14 };
      return kind === 'confirmation'
        ? { text: story.nouns.reply, tone: 'ok', size: 14 }
        : { text: 'refusal', tone: 'waiting', size: 14 };
    },
  };
}
