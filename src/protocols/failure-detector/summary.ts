/** Observers and result sentences for the failure detector. */

import type { View } from '#/sim';
import { getNodeDisk, getNodeState, getRoleNodes } from '../selectors';
import type { Summarizer } from '../summarizer';
import type { DetectorDisk, MonitorState, Peer, Verdict } from './types';

const getPeers = (view: View): [string, Peer][] =>
  Object.entries(getNodeState<MonitorState>(getRoleNodes(view, 'monitor')[0])?.peers ?? {});

const getSilentPeers = (view: View): string[] =>
  getPeers(view).flatMap(([name, peer]) => (peer.silentUs > 0 ? [name] : []));

export function formatSilentPeers(view: View): string {
  const silentPeers = getSilentPeers(view);
  return silentPeers.length === 0 ? 'all answer' : `nothing from ${silentPeers.join(', ')}`;
}

/** Reports which peers answered and which are silent. */
export const heartbeatSummarizer: Summarizer = {
  outcomes: {
    'nothing asked': { text: 'Nothing has been asked yet.', tone: 'plain' },
    asked: { text: '{monitor} has asked {peers}, and waits.', tone: 'waiting' },
    answered: { text: '{peers} answered, so {monitor} knows what is running.', tone: 'good' },
    silence: { text: '{monitor} hears nothing from {peers}, and can’t tell why.', tone: 'apart' },
  },
  summarize({ view }) {
    const monitor = getRoleNodes(view, 'monitor')[0]?.id ?? 'The asker';
    const peers = getPeers(view);
    const toTemplateValues = (peerNames: readonly string[]) => ({ monitor, peers: peerNames.join(' and ') });
    const silentPeers = getSilentPeers(view);
    if (peers.length === 0) return { outcome: 'nothing asked' };
    if (silentPeers.length > 0) return { outcome: 'silence', values: toTemplateValues(silentPeers) };
    const pendingPeers = peers.flatMap(([name, { unanswered }]) => (unanswered > 0 ? [name] : []));
    if (pendingPeers.length > 0) return { outcome: 'asked', values: toTemplateValues(pendingPeers) };
    return { outcome: 'answered', values: toTemplateValues(peers.map(([name]) => name)) };
  },
};

const getVerdicts = (view: View): readonly Verdict[] =>
  getRoleNodes(view, 'monitor').flatMap((node) => getNodeDisk<DetectorDisk>(node).verdicts ?? []);

interface VerdictCounts {
  /** The number of times that a server was declared dead. */
  readonly declared: number;
  /** The number of distinct servers that were declared dead. */
  readonly servers: number;
  /** The number of verdicts that were correct. */
  readonly dead: number;
  readonly falseAlarms: number;
  /** Seconds of silence before the first correct verdict, or 0. */
  readonly detectionSeconds: number;
}

export function countVerdicts(view: View): VerdictCounts {
  const isDown = (peer: string) => view.nodes.some(({ id, status }) => id === peer && status === 'crashed');
  const allVerdicts = getVerdicts(view);
  const deadVerdicts = allVerdicts.flatMap((verdict, i) => {
    if (verdict.status !== 'dead') return [];
    const nextVerdict = allVerdicts.slice(i + 1).find(({ peer }) => peer === verdict.peer);
    return [{ ...verdict, isCorrect: nextVerdict ? !nextVerdict.wasAlive : isDown(verdict.peer) }];
  });
  const correctVerdicts = deadVerdicts.filter(({ isCorrect }) => isCorrect);
  return {
    declared: deadVerdicts.length,
    servers: new Set(deadVerdicts.map(({ peer }) => peer)).size,
    dead: correctVerdicts.length,
    falseAlarms: deadVerdicts.length - correctVerdicts.length,
    detectionSeconds: Math.round((correctVerdicts[0]?.silentUs ?? 0) / 100_000) / 10,
  };
}

/** Example: "3 declared dead, 1 was". */
export function formatVerdictCounts(view: View): string {
  const { declared, dead } = countVerdicts(view);
  return `${declared} declared dead, ${dead} ${dead === 1 ? 'was' : 'were'}`;
}

function classifyVerdicts(view: View, { declared, servers, dead, falseAlarms }: VerdictCounts): string {
  const crashedCount = getRoleNodes(view, 'responder').filter(({ status }) => status === 'crashed').length;
  if (declared === 0) return crashedCount > 0 ? 'crash not noticed' : 'no verdict';
  if (falseAlarms === 0) return 'right';
  if (declared > servers) return 'again and again';
  return dead === 0 ? 'all alive' : 'some alive';
}

/** Reports how many verdicts were correct, which the detector itself cannot know. */
export const verdictSummarizer: Summarizer = {
  outcomes: {
    'no verdict': { text: 'No server has been declared dead.', tone: 'good' },
    'crash not noticed': { text: 'A server has crashed. The monitor hasn’t noticed yet.', tone: 'apart' },
    right: {
      text: 'Right: {dead|server|servers} declared dead after {detectionSeconds} s of silence.',
      tone: 'good',
    },
    'some alive': {
      text: '{declared} servers were declared dead. {falseAlarms|of them was|of them were} alive.',
      tone: 'bad',
    },
    'all alive': {
      text: '{declared|server was|servers were} declared dead. Nothing had crashed.',
      tone: 'bad',
    },
    'again and again': {
      text: 'Servers declared dead {declared} times: {falseAlarms|false alarm|false alarms}.',
      tone: 'bad',
    },
  },
  summarize({ view }) {
    const counts = countVerdicts(view);
    return { outcome: classifyVerdicts(view, counts), values: { ...counts } };
  },
};
