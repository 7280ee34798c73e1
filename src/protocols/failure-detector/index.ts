/**
 * A heartbeat failure detector. One node periodically asks all others whether they are alive. It learns who
 * answered, but never why another node did not.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS, type NodeId } from '#/engine/sim';
import { homeScene } from './home-scene';
import { detectorLabels } from './labels';
import { isReady } from './peer';
import { verdictScene } from './scene';
import { answerSpec, verdictSpec } from './spec';
import type {
  DetectorContext,
  DetectorDisk,
  DetectorMessages,
  DetectorParams,
  DetectorRole,
  MonitorState,
  Peer,
} from './types';

const INITIAL_PEER: Peer = { unanswered: 0, silentUs: 0, question: 0, isDead: false };

function sendQuestions(ctx: DetectorContext, state: MonitorState): void {
  ctx.record({ kind: 'effect', name: 'asked' });
  for (const peer of ctx.nodes('responder')) {
    const previous = state.peers[peer] ?? INITIAL_PEER;
    const question = previous.question + 1;
    state.peers[peer] = { ...previous, unanswered: previous.unanswered + 1, question };
    ctx.send(peer, 'question', state.idOffset + question);
    ctx.after(`wait for ${peer}`, ctx.params.timeoutUs, peer);
  }
  if (ctx.params.repeats) ctx.after('heartbeat', ctx.params.intervalUs);
  if (ctx.params.readinessLimit > 0) ctx.after('orders', Math.floor(ctx.params.intervalUs / 2));
}

function sendOrders(ctx: DetectorContext, state: MonitorState): void {
  for (const peer of ctx.nodes('responder')) {
    const record = state.peers[peer] ?? INITIAL_PEER;
    const getsOrders = isReady(record, ctx.params);
    const last = ctx.durable('routing')?.findLast((change) => change.peer === peer);
    if (getsOrders !== (last?.getsOrders ?? true)) ctx.append('routing', { peer, getsOrders });
    if (!getsOrders) continue;
    const id = state.idOffset + record.question;
    ctx.record({ kind: 'effect', name: 'order sent', value: { peer, id } });
    ctx.send(peer, 'order', id);
  }
}

function handleTimeout(ctx: DetectorContext, state: MonitorState, peer: NodeId): void {
  const previous = state.peers[peer] ?? INITIAL_PEER;
  const timeoutUs = ctx.params.timeoutUs;
  const silentUs = timeoutUs + (previous.unanswered - 1) * ctx.params.intervalUs;
  ctx.record({ kind: 'effect', name: 'timed out', value: peer });
  if (previous.silentUs === 0) ctx.note(`${ctx.self} has heard nothing from ${peer} in time.`);
  const isDead = ctx.params.limit > 0 && previous.unanswered >= ctx.params.limit;
  if (isDead && !previous.isDead) ctx.append('verdicts', { peer, status: 'dead' });
  state.peers[peer] = { ...previous, silentUs, isDead: isDead || previous.isDead };
}

const describeSinglePeer = ({ unanswered, silentUs }: Peer): string => {
  if (silentUs > 0) return 'hears nothing';
  return unanswered > 0 ? 'asks: are you there?' : 'heard “yes”';
};

const describePeer = (peer: string, { unanswered, silentUs, question }: Peer): string => {
  if (silentUs > 0) return `${peer}: no answer, since ${silentUs / 1000} ms`;
  return question === 1 && unanswered === 1 ? `${peer}: asked` : `${peer} answered`;
};

/** With more than two peers, the label has room only for the dead or silent ones. */
function describeManyPeers(peers: readonly [string, Peer][]): string {
  const deadPeers = peers.flatMap(([name, { isDead }]) => (isDead ? [name] : []));
  if (deadPeers.length > 0) return `dead: ${deadPeers.join(', ')}`;
  const silentPeers = peers.flatMap(([name, { silentUs }]) => (silentUs > 0 ? [name] : []));
  return silentPeers.length > 0 ? `no answer: ${silentPeers.join(', ')}` : 'all answer';
}

function describePeers(peers: readonly [string, Peer][]): string {
  const [firstPeer] = peers;
  if (firstPeer && peers.length === 1) return describeSinglePeer(firstPeer[1]);
  return peers.length > 2
    ? describeManyPeers(peers)
    : peers.map(([name, peer]) => describePeer(name, peer)).join('; ');
}

export const monitor: DetectorRole<MonitorState> = {
  init(ctx): MonitorState {
    ctx.after('heartbeat', ctx.params.initialDelayUs);
    return { peers: {}, idOffset: 0 };
  },
  onRecover(ctx, { verdicts = [] }): MonitorState {
    ctx.after('heartbeat', ctx.params.initialDelayUs);
    const peers: Record<string, Peer> = {};
    if (verdicts.length > 0)
      for (const id of ctx.nodes('responder')) {
        const isDead = verdicts.findLast(({ peer }) => peer === id)?.status === 'dead';
        peers[id] = { ...INITIAL_PEER, isDead };
      }
    return { peers, idOffset: ctx.monotonic() };
  },
  onTimer(ctx, state, timer) {
    if (timer.name === 'heartbeat') sendQuestions(ctx, state);
    else if (timer.name === 'orders') sendOrders(ctx, state);
    else handleTimeout(ctx, state, timer.data as NodeId);
  },
  onMessage(ctx, state, message) {
    const previous = state.peers[message.from] ?? INITIAL_PEER;
    // Ignore late answers to earlier questions.
    if (message.body !== state.idOffset + previous.question) return;
    ctx.record({ kind: 'effect', name: 'heard', value: message.from });
    if (previous.silentUs > 0) ctx.note(`${ctx.self} hears from ${message.from} again.`);
    if (previous.isDead) ctx.append('verdicts', { peer: message.from, status: 'back' });
    state.peers[message.from] = { ...INITIAL_PEER, question: previous.question };
    ctx.cancel(`wait for ${message.from}`);
  },
  describe(state: MonitorState) {
    return {
      label: describePeers(Object.entries(state.peers)) || 'about to ask',
      facts: Object.keys(state.peers).map((name) => ({
        name,
        value: `${state.peers[name]?.question ?? 0} asked`,
      })),
    };
  },
};

export interface ResponderState {
  answered: number;
  pending: number;
}

export const responder: DetectorRole<ResponderState> = {
  init: (): ResponderState => ({ answered: 0, pending: 0 }),
  onMessage(ctx, state, message) {
    if (message.kind === 'order')
      ctx.record({ kind: 'effect', name: 'order taken', value: { peer: ctx.self, id: message.body } });
    if (message.kind !== 'question') return;
    state.pending++;
    const workUs = ctx.params.workUs;
    if (workUs === 0) sendAnswer(ctx, state, message.from, message.body);
    else ctx.after(`answer ${message.body}`, workUs, { to: message.from, question: message.body });
  },
  onTimer(ctx, state, timer) {
    const { to, question } = timer.data as { to: NodeId; question: number };
    sendAnswer(ctx, state, to, question);
  },
  describe: (state: ResponderState) => ({
    label: state.pending > 0 ? 'running, but busy' : 'running',
    facts: [{ name: 'answered', value: String(state.answered) }],
  }),
};

function sendAnswer(ctx: DetectorContext, state: ResponderState, to: NodeId, question: number): void {
  state.pending--;
  state.answered++;
  ctx.send(to, 'answer', question);
}

export const failureDetector: ProtocolModule = {
  protocol: defineProtocol<DetectorMessages, DetectorParams, DetectorDisk>({
    name: 'failure-detector',
    roles: { monitor, responder },
    assumes: [...NETWORK_VERBS, 'crash', 'restart'],
    params: {
      intervalUs: 400_000,
      timeoutUs: 300_000,
      initialDelayUs: 100_000,
      workUs: 0,
      repeats: true,
      limit: 0,
      readinessLimit: 0,
    },
  }),
  labels: detectorLabels,
  // After the first round, questions and answers are heartbeats.
  isRoutine: ({ body }) => body !== 1,
  scenes: { home: homeScene, verdicts: verdictScene },
  specs: { answers: answerSpec, verdicts: verdictSpec },
  limitations: [
    'Nothing follows from a verdict: no other node takes over the work.',
    'Suspicion does not grow by degrees, and nobody tells others who is silent.',
  ],
  choices: {},
  minimums: { intervalUs: 10_000 },
};
