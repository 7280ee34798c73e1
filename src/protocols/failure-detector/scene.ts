/** The scene of a failure detector: the monitor counts missed answers, opposite what really happens to each server. */

import type { Mark, NodePlace, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView, View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { countMissed, isReady } from './peer';
import { listStuckOrders, measureVerdicts } from './spec';
import type { DetectorParams, MonitorState, Peer } from './types';

const PIPS_WIDTH = 126;

const getPeers = (view: View) => getNodeState<MonitorState>(getRoleNodes(view, 'monitor')[0])?.peers ?? {};

/** Returns the most answers in a row that the monitor missed before it heard from a server again. */
function countLongestSilence({ history }: SceneRun, server: string): number {
  const listEvents = (name: string) =>
    getEffects<string>(history, name).flatMap(({ value, event }) => (value === server ? event : []));
  const timeouts = listEvents('timed out');
  const silences = listEvents('heard').map(
    (end, i, answers) => timeouts.filter((event) => event > (answers[i - 1] ?? -1) && event < end).length,
  );
  return Math.max(0, ...silences);
}

function describeVerdict(peer: Peer | undefined, params: DetectorParams): Token {
  if (!peer) return { text: '–', look: 'ghost' };
  if (peer.isDead) return { text: 'dead', tone: 'plain', look: 'solid' };
  if (params.readinessLimit > 0 && !isReady(peer, params))
    return { text: 'no orders', tone: 'waiting', look: 'solid' };
  return peer.silentUs > 0
    ? { text: 'silent', tone: 'waiting', look: 'tint' }
    : { text: 'alive', tone: 'ok', look: 'tint' };
}

/** Draws what the monitor knows of a server: one pip for each answer that it may miss, and the verdict. */
function drawRecord(run: SceneRun, { id }: NodeView, y: number): Mark[] {
  const { view, at } = run;
  const node = 'monitor';
  const params = getRunParams<DetectorParams>(view);
  const peer = getPeers(view)[id];
  const missed = peer ? countMissed(peer, params) : 0;
  const longest = peer ? countLongestSilence(run, id) : 0;
  const isBack = peer?.silentUs === 0 && params.limit > 0 && longest >= params.limit;
  const verdict: Token = isBack
    ? { text: 'alive again', tone: 'waiting', look: 'tint' }
    : describeVerdict(peer, params);
  const step = Math.min(22, PIPS_WIDTH / params.limit);
  return [
    { type: 'text', node, at: at(node, -54, y), text: id, size: 20 },
    {
      type: 'dots',
      node,
      at: at(node, (step - PIPS_WIDTH) / 2, y + 26),
      size: 0.76 * step,
      step: [step, 0],
      items: Array.from({ length: params.limit }, (_, i): Token => {
        if (i < missed) return { tone: 'waiting' };
        return i < longest ? { tone: 'plain', look: 'solid' } : { look: 'outline' };
      }),
      alt: `${formatCount(missed, 'answer')} missed`,
    },
    {
      type: 'token',
      node,
      at: at(node, 15, y),
      width: 96,
      height: 26,
      size: 16,
      ...verdict,
    },
  ];
}

/** Says how the monitor's verdicts about a server compare with the truth. The server knows of neither. */
function describeTruth({ history, view }: SceneRun, { id, status }: NodeView) {
  const alarms = measureVerdicts(history).alarms.filter(({ verdict }) => verdict.value.peer === id);
  const falseCount = alarms.filter(({ isCorrect }) => !isCorrect).length;
  const text = formatCount(falseCount, 'false alarm');
  if (falseCount > 0 && status === 'crashed' && !getPeers(view)[id]?.isDead)
    return { text: 'really dead', tone: 'plain', alt: `${id}: really dead, after ${text}` } as const;
  if (falseCount > 0) return { text, tone: 'waiting' } as const;
  if (alarms.length === 0) return null;
  return { text: status === 'crashed' ? 'really dead' : 'restarted', tone: 'plain' } as const;
}

function drawServer(run: SceneRun, server: NodeView): Mark[] {
  const { at, history } = run;
  const node = server.id;
  const truth = describeTruth(run, server);
  const stuck = listStuckOrders(history).filter(({ peer }) => peer === node).length;
  const orders = `${formatCount(stuck, 'order')} stuck`;
  const lines = [
    ...(truth ? [{ alt: `${node}: ${truth.text}`, ...truth }] : []),
    ...(stuck > 0 ? [{ text: orders, tone: 'waiting', alt: `${orders} at ${node}` } as const] : []),
  ];
  return [
    ...(server.status === 'running' ? [{ type: 'body', node, tone: 'ok' } as const] : []),
    { type: 'text', node, at: at(node), text: node, size: 22 },
    ...lines.map(
      (line, i): Mark => ({
        type: 'text',
        at: at(node, 27, 18 * i - 9 * (lines.length - 1)),
        size: 14,
        align: 'start',
        ...line,
      }),
    ),
  ];
}

const placeServer = (y: number): NodePlace => ({ at: [297, y], shape: 'circle', size: [46, 46] });

export const verdictScene: Scene = {
  size: [429, 250],
  maxBend: 14,

  place(_, nodes) {
    const monitor: NodePlace = { at: [74, 125], shape: 'box', size: [146, 224] };
    if (!nodes.some(({ id }) => id === 'C')) return { monitor, A: placeServer(32), B: placeServer(218) };
    return { monitor, A: placeServer(24), B: placeServer(125), C: placeServer(226) };
  },

  draw(run) {
    const { view, at, getName } = run;
    const node = 'monitor';
    const servers = getRoleNodes(view, 'responder');
    return [
      { type: 'text', node, at: at(node, 0, -92), text: getName(node), size: 17 },
      {
        type: 'text',
        node,
        at: at(node, 0, -72),
        text: 'counts misses',
        size: 15,
        tone: 'plain',
        isLight: true,
        alt: '',
      },
      ...servers.flatMap((server, row) =>
        drawRecord(run, server, -72 + (168 * (row + 0.5)) / servers.length),
      ),
      ...servers.flatMap((server) => drawServer(run, server)),
      { type: 'person', at: [404, 166], name: 'Sam', mood: 'calm', size: 40 },
      { type: 'text', at: [404, 195], text: 'Sam', size: 15 },
    ];
  },

  drawMessage({ kind }) {
    if (kind === 'question') return { text: '?', size: 15 };
    return kind === 'order' ? { glyph: 'pizza', size: 18 } : { glyph: 'heart', tone: 'ok', size: 18 };
  },

  describeEvent({ trigger, before, after }) {
    if (trigger.node !== 'monitor') return null;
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
