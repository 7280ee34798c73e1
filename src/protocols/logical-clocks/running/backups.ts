/** The running food shop, with backups as of any time. Its designs differ in `timestamps` and `maxOffsetUs`. */

import { asMessage } from '#/engine/contracts/selectors';
import type { Reading, RunningSystem, Slider, SliderValues } from '#/engine/running/running-system';
import { defineProtocol, type Micros, type Role } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms } from '#/engine/units';
import { formatStamp } from '../../time/timestamp';
import { createServer } from '../server';
import type { ClockDisk, ClockMessages, ClockParams, ServerState } from '../types';
import { type BackupFacts, type BackupTag, createBackupJudge } from './backup-judge';
import { foodShop } from './food-shop';
import { restoreScene } from './restore-scene';
import { getErrorUs } from './stamped-order';

export const MAX_OFFSET_US = 200 * ms;

interface LimitParams extends ClockParams {
  /** How far a received timestamp may be ahead of the server's own clock. 0 accepts any. */
  readonly maxOffsetUs: Micros;
}

interface LimitDisk extends ClockDisk {
  /** The kind of the last message that was over the limit. */
  rejected: string;
}

const server = createServer((ctx, line) => ctx.persist('log', [line]));

const limitedServer: Role<ServerState, ClockMessages, LimitParams, LimitDisk> = {
  ...server,
  onMessage(ctx, state, message) {
    const { maxOffsetUs } = ctx.params;
    const aheadUs = (message.body.time?.l ?? 0) - ctx.now();
    if (maxOffsetUs > 0 && aheadUs > maxOffsetUs) ctx.persist('rejected', message.kind);
    else server.onMessage?.(ctx, state, message);
  },
};

const { module, scenario, sliders } = foodShop;

function describeSkew({ skew = 0, delay = 0 }: SliderValues) {
  const excessUs = (Math.abs(skew) - delay) * ms;
  const isCrossed = excessUs > 0;
  if (skew === 0) return { text: 'All clocks are right.', isCrossed };
  const limit = excessUs > MAX_OFFSET_US ? ` plus the limit of ${formatDuration(MAX_OFFSET_US)}` : '';
  return { text: `The error ${isCrossed ? 'exceeds' : 'is within'} the delay${limit}.`, isCrossed };
}

/** An unfinished order has no reading, or a shop that rejects every order would seem to keep the best time. */
function readError({ order }: BackupFacts): Reading {
  if (!order || order.drop || order.rejection) return { value: null, text: '–', tone: 'plain' };
  const us = getErrorUs(order);
  return { value: us / ms, text: `${us / ms} ms`, tone: us > 0 ? 'waiting' : 'plain' };
}

export const backups: RunningSystem<BackupFacts, BackupTag> = {
  ...foodShop,
  module: {
    ...module,
    labels: {
      ...module.labels,
      formatWrite: (write) =>
        write.key === 'rejected' ? 'rejects a timestamp' : module.labels.formatWrite(write),
    },
    protocol: defineProtocol<ClockMessages, LimitParams, LimitDisk>({
      name: module.protocol.name,
      roles: { server: limitedServer },
      assumes: module.protocol.assumes,
      params: { sort: 'timestamp', counterRule: 'larger', timestamps: 'clock', backupUs: 0, maxOffsetUs: 0 },
      configKeys: ['task'],
    }),
  },
  scenario: {
    ...scenario,
    durable: { ...scenario.durable, kitchen: { task: { text: 'baked', notifies: 'shop' } } },
  },
  scene: restoreScene,
  nameMessage(message) {
    const { kind, body } = asMessage<ClockMessages>(message);
    return kind === 'job' ? 'order' : `ready ${body.time ? formatStamp(body.time) : ''}`;
  },
  statusNames: {
    right: 'in the backup',
    unsynced: 'stamped too late',
    wrong: 'broken in a backup',
    error: 'never paid',
    unknown: 'paid, not baked',
  },
  // A hybrid clock starts at the time 0, so an order at that time would get a counter.
  getRequests: (index) => (index > 0 ? [{ node: 'shop', op: { f: 'order', value: 'pizza' } }] : []),
  actions: {},
  gauges: {
    error: { requestCount: 1, read: readError },
    future: {
      isTotal: true,
      read: ({ futureCount: value }) => ({
        value,
        text: String(value),
        tone: value > 0 ? 'waiting' : 'plain',
      }),
    },
  },
  sliders: { ...sliders, skew: { ...(sliders.skew as Slider), describeLimit: describeSkew } },
  crashable: { payment: [42, -4], kitchen: [42, 0] },
  createJudge: createBackupJudge,
};
