/**
 * Phones that get live scores, and all reconnect when the scores stop. Its designs differ in `backoff` and
 * `backoffBaseUs`. A phone never gives up, so a bar of the strip is not a request, but one second.
 */

import type { RunningSystem } from '#/engine/running/running-system';
import { constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol, nodeId } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { service } from '../..';
import { type PhonesState, phones, reconnect, scoreService, startService } from '../../live-scores';
import { DEFAULT_PARAMS, type ServiceParams } from '../../params';
import liveScores from '../../scenarios/live-scores';
import type { ServiceDisk, ServiceMessages, ServiceRole } from '../../types';
import { readCount } from '../read-count';
import { createHerdJudge, type HerdFacts, type HerdTag } from './herd-judge';
import { herdScene } from './herd-scene';
import { PHONE_COUNT, RESET_NUMBER, ROOM, WORK_US } from './period';

const LINK = ['phones', 'service'] as const;
const MESSAGE_NAMES: Readonly<Record<string, string>> = { request: 'call', answer: 'OK', rejection: 'full' };

const SECONDS_BETWEEN_DROPS = 10;
const DROP_TIMER = 'drop';

interface WatchedPhonesState extends PhonesState {
  /** The value of the latest operation. */
  crowd: number;
  secondsUntilDrop: number;
}

/**
 * An operation marks a new second, and its value says how many phones to drop regularly. A reset makes the connected
 * phones call.
 */
const watchedPhones: ServiceRole<WatchedPhonesState> = {
  init: (ctx) => ({ ...phones.init(ctx), crowd: 0, secondsUntilDrop: 0 }),
  onInvoke(ctx, state, { id, value }) {
    const crowd = Number(value);
    state.secondsUntilDrop = Math.max(0, state.secondsUntilDrop - 1);
    // A value that the slider only passes would use up the drop, and the learner would wait for the next.
    if (crowd > 0 && crowd === state.crowd && state.secondsUntilDrop === 0) {
      // An event of its own keeps the drop out of the picture of the second that has just ended.
      ctx.after(DROP_TIMER, 0);
      state.secondsUntilDrop = SECONDS_BETWEEN_DROPS;
    }
    state.crowd = crowd;
    ctx.complete(id, 'ok', { as: 'value' });
  },
  onTimer(ctx, state, timer) {
    if (timer.name === DROP_TIMER) reconnect(ctx, state, state.crowd);
    else phones.onTimer?.(ctx, state, timer);
  },
  onMessage(ctx, state, message) {
    if (message.kind === 'score' && message.body.number === RESET_NUMBER) reconnect(ctx, state);
    else phones.onMessage?.(ctx, state, message);
  },
};

/** Without a reset, a quick restart in the middle of a reconnection would leave old connections open. */
const resettingService: typeof scoreService = {
  ...scoreService,
  onRecover(ctx) {
    for (const to of ctx.nodes('phones')) ctx.send(to, 'score', { number: RESET_NUMBER });
    return startService(ctx, false);
  },
};

export const herd: RunningSystem<HerdFacts, HerdTag> = {
  module: {
    ...service,
    protocol: defineProtocol<ServiceMessages, ServiceParams, ServiceDisk>({
      name: service.protocol.name,
      roles: { phones: watchedPhones, 'score-service': resettingService },
      assumes: service.protocol.assumes,
      params: DEFAULT_PARAMS,
    }),
  },
  scenario: {
    ...(liveScores as Scenario),
    links: [link(...LINK, constantLatency(450 * ms))] as Scenario['links'],
    params: {
      ...liveScores.params,
      users: PHONE_COUNT,
      workUs: WORK_US,
      queueCapacity: ROOM - 1,
      // Longer than the slowest answer, which takes 1.4 s.
      timeoutUs: 1500 * ms,
    },
    script: [],
    knobs: [],
  },
  scene: herdScene,
  lanes: LINK,
  nameMessage: ({ kind }) => MESSAGE_NAMES[kind] ?? kind,
  clientGroups: [{ label: 'Seconds', nodes: ['phones'] }],
  statusNames: { right: 'all get scores', error: 'scores missing', wrong: 'calls rejected' },
  gapUs: second,
  recentCount: 3,
  getRequests: (_, { crowd = 0 }) => [{ node: 'phones', op: { f: 'watch', value: crowd } }],
  actions: {
    drop: {
      label: 'Drop all phones',
      requests: [],
      getCommands: ({ isDown }) =>
        isDown
          ? []
          : [
              { verb: 'crash', node: nodeId('service'), disk: 'kept' },
              { verb: 'restart', node: nodeId('service') },
            ],
    },
  },
  gauges: {
    rejected: { isTotal: true, read: ({ rejectedCount }) => readCount(rejectedCount, 'failed') },
    latest: { read: ({ outage }) => readCount(outage?.rejectedCount ?? 0, 'failed') },
    calls: { isTotal: true, read: ({ callCount }) => readCount(callCount, 'plain') },
    outage: {
      read({ outage }, nowUs) {
        if (!outage) return { value: null, text: '–', tone: 'plain' };
        const value = Math.round(((outage.toUs ?? nowUs) - outage.fromUs) / second);
        return outage.toUs === null
          ? { value, text: `${value}+ s`, tone: 'waiting' }
          : { value, text: `${value} s`, tone: 'plain' };
      },
    },
  },
  sliders: {
    crowd: {
      label: `Dropped every ${SECONDS_BETWEEN_DROPS} s`,
      min: 0,
      max: PHONE_COUNT,
      step: ROOM,
      defaultValue: 0,
      format: (count) => `${count} phones`,
      getCommands: () => [],
      describeLimit: ({ crowd = 0 }) => ({
        text: `The service has room for ${ROOM} calls.`,
        isCrossed: crowd > ROOM,
      }),
    },
    cap: {
      label: 'Cap on waits',
      min: 500,
      max: 12_000,
      step: 500,
      defaultValue: 4000,
      isSetting: true,
      format: (capMs) => formatDuration(capMs * ms),
      getCommands: (capMs) => [{ verb: 'set', param: 'backoffCapUs', value: capMs * ms }],
      describeLimit: ({ cap = 0 }) => ({
        text: `The service needs ${formatDuration(PHONE_COUNT * WORK_US)} for all ${PHONE_COUNT} phones.`,
        isCrossed: cap * ms < PHONE_COUNT * WORK_US,
      }),
    },
    first: {
      label: 'First call’s jitter',
      min: 0,
      max: 4,
      step: 1,
      defaultValue: 0,
      isSetting: true,
      format: (seconds) => `${seconds} s`,
      getCommands: (seconds) => [{ verb: 'set', param: 'firstCallJitterUs', value: seconds * second }],
    },
  },
  crashable: { service: [0, 52] },
  cuttable: [LINK],
  createJudge: createHerdJudge,
};
