/** The scene of a failure detector: the monitor counts missed answers, opposite what really happens to each server. */

import type { Mark, NodePlace, Point, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { measureVerdicts } from './spec';
import type { DetectorParams, MonitorState, Peer } from './types';

const PIPS_WIDTH = 186;

const getPeers = (view: View) => getNodeState<MonitorState>(getRoleNodes(view, 'monitor')[0])?.peers ?? {};

/** An answer counts as missed when its timeout ends, and not while the monitor still waits for it. */
const countMissed = ({ silentUs }: Peer, { timeoutUs, intervalUs }: DetectorParams) =>
  silentUs > 0 ? 1 + (silentUs - timeoutUs) / intervalUs : 0;

function describeVerdict(peer: Peer | undefined): Token {
  if (!peer) return { text: '–', look: 'ghost' };
  if (peer.isDead) return { text: 'dead', tone: 'plain', look: 'solid' };
  return peer.silentUs > 0
    ? { text: 'silent', tone: 'waiting', look: 'tint' }
    : { text: 'alive', tone: 'ok', look: 'tint' };
}

/** Draws what the monitor knows of a server: one pip for each answer that it may miss, and the verdict. */
function drawRecord({ view, at, pick }: SceneRun, { id }: NodeView, row: number): Mark[] {
  const node = 'monitor';
  const params = getRunParams<DetectorParams>(view);
  const peer = getPeers(view)[id];
  const missed = peer ? countMissed(peer, params) : 0;
  const y = pick(-36, -18) + row * pick(62, 41);
  const step = Math.min(pick(44, 38), PIPS_WIDTH / params.limit);
  return [
    { type: 'text', node, at: at(node, -138, y), text: id, size: pick(24, 20) },
    {
      type: 'dots',
      node,
      at: at(node, -116 + step / 2, y),
      size: 0.76 * step,
      step: [step, 0],
      items: Array.from({ length: params.limit }, (_, i) =>
        i < missed ? { tone: 'waiting' } : { look: 'outline' },
      ),
      alt: `${formatCount(missed, 'answer')} missed`,
    },
    { type: 'token', node, at: at(node, 116, y), width: 76, size: pick(19, 17), ...describeVerdict(peer) },
  ];
}

/** Draws a server, and how the monitor's verdicts about it compare with the truth. The server knows of neither. */
function drawServer({ at, pick, history }: SceneRun, { id: node, status }: NodeView): Mark[] {
  const alarms = measureVerdicts(history).alarms.filter(({ verdict }) => verdict.value.peer === node);
  const falseCount = alarms.filter(({ isCorrect }) => !isCorrect).length;
  const label = { type: 'text', at: pick(at(node, 114), at(node, 0, 55)), size: pick(17, 14) } as const;
  const marks: Mark[] = [{ type: 'text', node, at: at(node), text: node, size: pick(34, 26) }];
  if (falseCount > 0) {
    const text = formatCount(falseCount, 'false alarm');
    marks.push({ ...label, text, tone: 'waiting', alt: `${node}: ${text}` });
  } else if (alarms.length > 0) {
    const text = status === 'crashed' ? 'really dead' : 'was really dead';
    marks.push({ ...label, text, tone: 'plain', alt: `${node}: ${text}` });
  }
  return marks;
}

export const verdictScene: Scene = {
  place(pick, nodes) {
    const place = (wide: Point, narrow: Point) =>
      ({ at: pick(wide, narrow), shape: 'circle', size: pick<Point>([88, 88], [66, 66]) }) as const;
    const monitor: NodePlace = {
      at: pick([168, 190], [180, 102]),
      shape: 'box',
      size: pick([328, 264], [336, 180]),
    };
    if (!nodes.some(({ id }) => id === 'C'))
      return { monitor, A: place([580, 100], [84, 330]), B: place([580, 280], [276, 330]) };
    return {
      monitor,
      A: place([580, 62], [58, 330]),
      B: place([580, 190], [180, 330]),
      C: place([580, 318], [302, 330]),
    };
  },

  draw(run) {
    const { view, at, pick, getName } = run;
    const node = 'monitor';
    const servers = getRoleNodes(view, 'responder');
    const heading = { type: 'text', node, size: 14, tone: 'plain', isLight: true, alt: '' } as const;
    return [
      { type: 'text', node, at: at(node, 0, pick(-106, -70)), text: getName(node), size: pick(20, 17) },
      { ...heading, at: at(node, -112, pick(-72, -46)), text: 'missed answers', align: 'start' },
      { ...heading, at: at(node, 116, pick(-72, -46)), text: 'verdict' },
      ...servers.flatMap((server, row) => drawRecord(run, server, row)),
      ...servers.flatMap((server) => drawServer(run, server)),
    ];
  },

  drawMessage: ({ kind }) =>
    kind === 'question' ? { text: '?', size: 17 } : { glyph: 'heart', tone: 'ok', size: 30 },

  describeEvent({ trigger, before, after }) {
    if (trigger.node !== 'monitor')
      return trigger.type === 'delivered' ? `${trigger.to} sends a new answer.` : null;
    const [earlier, peers] = [getPeers(before), getPeers(after)];
    if (trigger.type === 'delivered') {
      const { from } = trigger;
      if (peers[from]?.unanswered !== 0) return `The monitor ignores ${from}’s answer to an older question.`;
      return earlier[from]?.isDead
        ? `The monitor hears from ${from}, and calls it alive again.`
        : `The monitor hears from ${from}, and sets its missed answers to 0.`;
    }
    if (trigger.type !== 'timer fired') return null;
    if (trigger.name === 'heartbeat')
      return `The monitor asks question ${Object.values(peers)[0]?.question}.`;
    const declared = Object.keys(peers).find((id) => peers[id]?.isDead && !earlier[id]?.isDead);
    return declared ? `The monitor calls ${declared} dead.` : 'The monitor times out.';
  },
};
