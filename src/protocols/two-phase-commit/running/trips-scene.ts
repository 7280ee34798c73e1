/** The site and its log, the two participants and their locks, and Ben at the airline. */

import type { Mark, SceneRun, Token } from '#/engine/contracts';
import { getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { PARTICIPANTS, type ParticipantState, type TripDisk, type TripMessages } from './roles';
import type { TripFacts } from './trips-judge';

const size = 15;
const TOKENS: Readonly<Record<keyof TripMessages, Token>> = {
  trip: { tone: 'stored' },
  answer: {},
  prepare: { text: 'prepare', tone: 'stored', size },
  yes: { text: 'yes', tone: 'ok', look: 'solid', size },
  no: { text: 'no', look: 'solid', size },
  commit: { text: 'commit', tone: 'stored', look: 'solid', size },
  abort: { text: 'abort', look: 'solid', size },
  inquiry: { text: 'any news?', tone: 'waiting', size },
  purchase: {},
  sold: { tone: 'ok' },
  busy: { tone: 'waiting' },
};

const getNode = ({ view }: SceneRun, id: string) => view.nodes.find((node) => node.id === id);

function drawParticipant(run: SceneRun, node: string): Mark[] {
  const { at } = run;
  const { booking } = getNodeDisk<TripDisk>(getNode(run, node));
  const name: Mark = { type: 'text', node, at: at(node, 0, -14), text: run.getName(node), size: 17 };
  if (booking?.status !== 'prepared')
    return [name, { type: 'text', node, at: at(node, 0, 12), text: 'unlocked', size, isLight: true }];
  // The lock is on disk, so it doesn't fade with a crashed participant.
  return [
    { type: 'body', node, tone: 'waiting' },
    name,
    { type: 'glyph', at: at(node, -22, 11), glyph: 'lock', size: 26, alt: `The ${node} is locked by` },
    { type: 'text', at: at(node, -8, 12), text: `#${booking.trip}`, size: 16, align: 'start' },
  ];
}

function drawBen({ isBenServed }: TripFacts, run: SceneRun): Mark[] {
  const node = 'ben';
  const isWaiting = Boolean(getNodeState<ParticipantState>(getNode(run, 'airline'))?.waiting.length);
  const mood = isWaiting ? 'waiting' : 'calm';
  return [
    { type: 'person', node, at: run.at(node), name: 'Ben', mood: isBenServed ? mood : 'annoyed', size: 44 },
    { type: 'text', node, at: run.at(node, 0, 31), text: 'Ben', size },
    {
      type: 'text',
      node,
      at: run.at(node, -2, -34),
      text: isBenServed ? '' : 'no seat',
      tone: 'waiting',
      size,
    },
  ];
}

function draw(facts: TripFacts, run: SceneRun): Mark[] {
  const { at } = run;
  const { committed } = getNodeDisk<TripDisk>(getNode(run, 'site'));
  const side = { type: 'text', size, align: 'start' } as const;
  return [
    {
      type: 'person',
      node: 'nora',
      at: at('nora'),
      name: 'Nora',
      mood: facts.broken ? 'upset' : 'calm',
      size: 44,
    },
    { type: 'text', node: 'nora', at: at('nora', 0, 31), text: 'Nora', size },
    { type: 'text', node: 'site', at: at('site'), text: 'Site', size: 17 },
    { ...side, at: [262, 22], text: committed ? `Log: commit #${committed}` : '', tone: 'stored' },
    { ...side, at: [262, 44], text: facts.broken ?? '', tone: 'failed' },
    ...PARTICIPANTS.flatMap((node) => drawParticipant(run, node)),
    ...drawBen(facts, run),
  ];
}

export const tripsScene: RunningSystem<TripFacts>['scene'] = {
  size: [400, 206],
  place: () => ({
    nora: { at: [26, 42], shape: 'none', size: [44, 44] },
    site: { at: [168, 44], shape: 'box', size: [80, 44] },
    hotel: { at: [50, 152], shape: 'box', size: [86, 58] },
    airline: { at: [286, 152], shape: 'box', size: [86, 58] },
    ben: { at: [375, 152], shape: 'none', size: [44, 44] },
  }),
  draw,
  drawMessage: ({ kind }) => TOKENS[kind as keyof TripMessages],
};
