/** Ann and Bob on either side of three acceptors, as in the lesson, with the seat that is on sale. */

import type { Mark, SceneRun, Token } from '#/engine/contracts';
import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeView } from '#/engine/sim';
import { createSeatScene, formatProposal } from '../seat-scene';
import type { SaleDisk, ServerState } from './roles';
import type { SaleFacts } from './sales-judge';

const size = 15;
const [WIDTH, HEIGHT] = [428, 204];
const PERSON = { shape: 'none', size: [50, 50] } as const;
const BOX = { shape: 'box', size: [132, 46] } as const;
const seatScene = createSeatScene(HEIGHT);

function drawAcceptor({ at }: SceneRun, acceptor: NodeView, seat: number): Mark[] {
  const node = acceptor.id;
  const disk = getNodeDisk<SaleDisk>(acceptor);
  const { promised, accepted } = disk.seat === seat ? disk : { promised: 0, accepted: [] };
  const last = accepted?.at(-1);
  const value = last
    ? ({ text: formatProposal(last), tone: 'stored' } as const)
    : { text: 'no value', isLight: true };
  const text = { type: 'text', node, size: 14 } as const;
  return [
    { type: 'body', node, tone: 'stored' },
    { ...text, at: at(node, -48, 0), text: node, size },
    { ...text, at: at(node, 14, -9), ...value },
    { ...text, at: at(node, 14, 9), text: promised ? `promised #${promised}` : 'no promise', isLight: true },
  ];
}

function getSpeech({ phase, ballot, learned }: ServerState['paxos'], name: string): Token | null {
  if (learned) return { text: learned === name ? 'My seat' : `${learned}’s seat`, tone: 'ok' };
  if (phase === 'refused') return { text: 'I wait', tone: 'waiting' };
  return phase === 'idle' ? null : { text: `Ballot #${ballot}`, tone: 'plain' };
}

function drawServer({ at, getName, params }: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const name = getName(node);
  const state = getNodeState<ServerState>(server);
  const speech = state && getSpeech(state.paxos, name);
  const isLeft = node === 'ann';
  const marks: (Mark | false | null)[] = [
    { type: 'person', node, at: at(node), name, mood: 'calm', size: 50 },
    { type: 'text', node, at: at(node, 0, 39), text: name, size },
    params.hasLeader === true &&
      state && {
        type: 'text',
        node,
        at: at(node, 0, 57),
        text: state.mayPropose ? 'leader' : 'follower',
        size: 14,
        ...(state.mayPropose ? { tone: 'stored' } : { isLight: true }),
      },
    speech && {
      type: 'token',
      node,
      ...speech,
      size: 14,
      tail: at(node),
      at: [isLeft ? 2 : WIDTH - 2, 62],
      align: isLeft ? 'start' : 'end',
    },
  ];
  return marks.filter((mark) => !!mark);
}

function describeSale({ chosen, isUnsold }: SaleFacts) {
  if (chosen.length > 0) return { text: `sold to ${chosen.join(', ')}`, tone: 'ok' } as const;
  return isUnsold ? ({ text: 'unsold', tone: 'waiting' } as const) : { text: 'on sale', isLight: true };
}

export const salesScene: RunningSystem<SaleFacts>['scene'] = {
  size: [WIDTH, HEIGHT],
  // The link between Ann and Bob passes between S2 and S3.
  place: () => ({
    shop: { at: [16, 16], shape: 'none', size: [26, 26] },
    ann: { at: [34, 134], ...PERSON },
    S1: { at: [214, 25], ...BOX },
    S2: { at: [214, 90], ...BOX },
    S3: { at: [214, 178], ...BOX },
    bob: { at: [394, 134], ...PERSON },
  }),
  isQuietLink: (...ends) => ends.includes('shop'),
  draw: (facts, run) => [
    { type: 'glyph', node: 'shop', at: run.at('shop'), glyph: 'seat', size: 26 },
    { type: 'text', at: [34, 16], text: `Seat ${facts.seat}`, size, align: 'start' },
    { type: 'text', at: [WIDTH - 4, 16], size, align: 'end', ...describeSale(facts) },
    ...getRoleNodes(run.view, 'acceptor').flatMap((node) => drawAcceptor(run, node, facts.seat)),
    ...getRoleNodes(run.view, 'proposer').flatMap((node) => drawServer(run, node)),
  ],
  drawMessage(message, run) {
    if (message.from === 'shop') return null;
    return message.kind === 'heartbeat' ? { tone: 'plain' } : seatScene.drawMessage(message, run);
  },
};
