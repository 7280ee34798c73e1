/** An app that keeps sending orders to one server. Its designs differ in the app's retries and the server's keys. */

import { asMessage } from '#/engine/contracts/selectors';
import type { Reading, RunningSystem } from '#/engine/running/running-system';
import { constantLatency } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol, nodeId } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { orders, ordersProtocol } from '..';
import { DEFAULT_PARAMS } from '../params';
import pizzaScenario from '../scenarios/network-is-reliable';
import { SERVER_ROLE } from '../types';
import { app, MAX_PENDING, type StreamDisk, type StreamMessages, type StreamParams, server } from './roles';
import type { Story } from './story';
import { createStreamJudge, type StreamFacts, type StreamTag } from './stream-judge';
import { createStreamScene } from './stream-scene';

export const LINK = ['client', 'server'] as const;

const readCount = (value: number, tone: Reading['tone']): Reading => ({
  value,
  text: String(value),
  tone: value > 0 ? tone : 'plain',
});

const createTotal = (name: keyof StreamFacts['counts'], tone: Reading['tone']) => ({
  isTotal: true,
  read: ({ counts }: StreamFacts) => readCount(counts[name], tone),
});

const readWait = ({ latestWaitUs: us }: StreamFacts): Reading =>
  us === null
    ? { value: null, text: '–', tone: 'plain' }
    : { value: Math.round(us / 1000), text: formatDuration(us), tone: 'plain' };

export function createStream(story: Story): RunningSystem<StreamFacts, StreamTag> {
  const { nouns, gapUs, statusNames, sliders, playbackUsPerSecond } = story;
  const params: StreamParams = {
    ...DEFAULT_PARAMS,
    retries: 1,
    isClosed: false,
    savesAnswers: false,
    ...story.params,
  };
  const protocol = defineProtocol<StreamMessages, StreamParams, StreamDisk>({
    name: ordersProtocol.name,
    roles: { app, [SERVER_ROLE]: server },
    assumes: orders.protocol.assumes,
    params,
  });
  return {
    module: { ...orders, protocol },
    scenario: {
      ...(pizzaScenario as Scenario),
      playbackUsPerSecond,
      nodes: [
        { id: nodeId('client'), role: 'app', label: story.client.label },
        { id: nodeId('server'), role: SERVER_ROLE, label: story.server.label },
      ],
      links: [{ between: [nodeId('client'), nodeId('server')], rules: constantLatency(story.delayUs) }],
      kinds: {
        order: { noun: nouns.request },
        confirmation: { noun: nouns.reply },
        'wrong address': { noun: 'refusal' },
      },
      params: {},
      workload: [],
      script: [],
      knobs: [],
    },
    scene: createStreamScene(story),
    nameMessage(message) {
      const { kind, body } = asMessage<StreamMessages>(message);
      if (kind === 'order') return body.isOnlyTry ? nouns.request : `try ${body.attempt}`;
      return kind === 'confirmation' ? nouns.reply : 'refusal';
    },
    lanes: LINK,
    clientGroups: [{ label: story.stripLabel, nodes: ['client'] }],
    statusNames,
    gapUs,
    recentCount: MAX_PENDING,
    getRequests: () => [{ node: 'client', op: { f: 'order' } }],
    actions: {},
    gauges: {
      doubled: createTotal('extra', 'failed'),
      surplus: createTotal('surplus', 'failed'),
      lost: createTotal('lost', 'failed'),
      unpaid: createTotal('unpaid', 'failed'),
      mislabelled: createTotal('mislabelled', 'failed'),
      unknown: createTotal('unknown', 'waiting'),
      silentDone: createTotal('silentDone', 'waiting'),
      early: createTotal('early', 'waiting'),
      repeats: createTotal('repeats', 'plain'),
      overdue: { read: ({ overdueCount }) => readCount(overdueCount, 'waiting') },
      wait: { requestCount: 1, read: readWait },
    },
    sliders,
    crashable: { server: [36, 0] },
    cuttable: [LINK],
    createJudge: (design, report) => createStreamJudge(story, { ...params, ...design }, report),
  };
}
