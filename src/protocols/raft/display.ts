/** The icons and message wording of a Raft cluster, for lanes. The live figures are in `scenes`. */

import type { Display } from '#/engine/contracts/display';
import { asMessage } from '#/engine/contracts/selectors';
import { formatValue } from '#/engine/text';
import { formatCommand } from './describe';
import type { RaftMessages } from './types';

export const clusterDisplay: Display = {
  icons: { client: 'user' },
  formatMessage(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    switch (kind) {
      case 'RequestVote':
        return 'vote?';
      case 'PreVote':
        return 'pre-vote?';
      case 'Vote':
      case 'PreVoted':
        return body.voteGranted ? 'yes' : 'no';
      case 'AppendEntries': {
        const [first, ...rest] = body.entries;
        if (!first) return 'heartbeat';
        return rest.length === 0 && first.f !== 'members'
          ? `append ${formatCommand(first)}`
          : `append ${rest.length + 1} entries`;
      }
      case 'Appended':
        return body.success ? 'stored' : 'rejected';
      case 'InstallSnapshot':
        return 'snapshot';
      case 'Installed':
        return 'installed';
      case 'request':
        return body.f === 'read' || body.f === 'cas'
          ? formatCommand(body)
          : `${body.f} ${formatValue(body.value)}`;
      case 'answer':
        if (typeof body.value === 'boolean') return body.value ? 'done' : 'refused';
        return `value ${formatValue(body.value)}`;
      case 'redirect':
        return body.leader ? `ask ${body.leader}` : 'no leader';
      case 'rejection':
        return 'error';
    }
  },
  isRefusal(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'Vote' || kind === 'PreVoted') return !body.voteGranted;
    return kind === 'Appended' ? !body.success : kind === 'rejection' || kind === 'redirect';
  },
};

/** Words messages for a reader who knows only the election. */
export const electionDisplay: Display = {
  ...clusterDisplay,
  formatMessage(message, context) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'RequestVote') return 'vote for me?';
    if (kind === 'AppendEntries') return 'heartbeat';
    if (kind === 'Appended') return body.success ? 'ok' : `no, term ${body.term}`;
    return clusterDisplay.formatMessage?.(message, context) ?? null;
  },
};
