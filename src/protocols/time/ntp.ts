/** The `ntp` protocol: nodes with skewed clocks synchronize with a time server. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import {
  createDiscipline,
  DEFAULT_DISCIPLINE_PARAMS,
  DISCIPLINE_CHOICES,
  type DisciplineState,
  formatDiscipline,
  getDisciplineFacts,
  onTimeReply,
  poll,
} from './discipline';
import { ntpLabels } from './labels';
import { syncScene } from './scenes/sync';
import { syncSpec } from './spec';
import { isStopwatchTimer, startStopwatch, stopStopwatch } from './stopwatch';
import { timeServer } from './time-server';
import type { SyncParams, SyncRole, TimeDisk, TimeMessages } from './types';

interface ClientState {
  readonly discipline: DisciplineState;
}

const client: SyncRole<ClientState> = {
  init: (ctx): ClientState => ({ discipline: createDiscipline(ctx) }),
  onMessage(ctx, { discipline }, message) {
    const { replyCount, requestCount: id } = discipline;
    if (message.kind === 'time') onTimeReply(ctx, discipline, message);
    if (discipline.replyCount > replyCount)
      ctx.record({ kind: 'response', id, outcome: 'ok', observation: { as: 'value', value: null } });
  },
  onTimer(ctx, { discipline }, { name, data }) {
    if (isStopwatchTimer(name)) return stopStopwatch(ctx, data);
    const { requestCount } = discipline;
    poll(ctx, discipline);
    if (discipline.requestCount > requestCount)
      ctx.record({ kind: 'request', id: discipline.requestCount, f: 'poll' });
  },
  onInvoke(ctx, _state, op) {
    if (op.f === 'measure') return startStopwatch(ctx, op);
    ctx.complete(op.id, 'failed', { as: 'error', value: `there is no ${op.f} here` });
  },
  describe: ({ discipline }) => ({
    label: formatDiscipline(discipline),
    facts: getDisciplineFacts(discipline),
  }),
};

export const ntp: ProtocolModule = {
  protocol: defineProtocol<TimeMessages, SyncParams, TimeDisk>({
    name: 'ntp',
    roles: { time: timeServer, client },
    // An external clock change invalidates the error bound until the next exchange.
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume', 'slow'],
    params: DEFAULT_DISCIPLINE_PARAMS,
  }),
  labels: ntpLabels,
  clientRole: 'client',
  scenes: { sync: syncScene },
  specs: { sync: syncSpec },
  limitations: [
    'There is one trusted time server: no server selection and no authentication.',
    'Every reply is used: there is no filter that picks the fastest of eight.',
    'A node does not learn how fast its own clock drifts.',
  ],
  choices: DISCIPLINE_CHOICES,
};
