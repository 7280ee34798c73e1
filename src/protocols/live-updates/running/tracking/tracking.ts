/** A courier who keeps reporting. The designs differ in `delivery` and `hasConditionalPolls`. */

import { sum } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem, SliderValues } from '#/engine/running/running-system';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, defineProtocol, type Entry, type Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { liveUpdates } from '../..';
import { screen, source, tracker } from '../../roles';
import billScenario from '../../scenarios/transport-is-free';
import { formatDollars, MAX_DELAY_US, toDollars } from '../../spec';
import type { UpdateDisk, UpdateMessages, UpdateParams } from '../../types';
import { createTrackingJudge, type TrackingFacts, type TrackingTag } from './tracking-judge';
import { listBilled, trackingScene } from './tracking-scene';

const PHONE_LINK = ['tracker', 'phone'] as const;
const GAP_SECONDS = 2;
/** The usual delay of both links. */
const DELAY_MS = 400;
/** With the usual delay, a push then arrives just before the next poll leaves. */
const REPORT_OFFSET_US = 100 * ms;
/** Long enough for the next report to overtake a page. */
const HOLD_US = 8 * second;

/** Sets a timer for each report's deadline, named after its operation. Only the judge acts on it. */
const courier: typeof source = {
  ...source,
  onInvoke(ctx, state, operation) {
    source.onInvoke?.(ctx, state, operation);
    ctx.after(operation.id, MAX_DELAY_US + 1);
  },
  onTimer() {},
};

const { protocol } = liveUpdates;

const module: ProtocolModule = {
  ...liveUpdates,
  protocol: defineProtocol<UpdateMessages, UpdateParams, UpdateDisk>({
    name: protocol.name,
    roles: { source: courier, tracker, screen },
    assumes: protocol.assumes,
    params: protocol.params as unknown as UpdateParams,
  }),
};

function holdPage(entry: Entry): Command[] {
  if (entry.type !== 'sent' || entry.from !== 'tracker' || entry.body === null) return [];
  const { from, to, kind, nth } = entry;
  return [{ verb: 'delay', message: { from, to, kind, nth }, byUs: HOLD_US }];
}

function describeWait({ poll = 0, delay = 0 }: SliderValues) {
  const longestUs = poll * second + (DELAY_MS + delay) * ms;
  return {
    text: `Normally, polled news takes up to ${formatDuration(longestUs)}. Over ${formatDuration(MAX_DELAY_US)} is late.`,
    isCrossed: longestUs > MAX_DELAY_US,
  };
}

function readBill(facts: TrackingFacts, nowUs: Micros): Reading {
  const value = toDollars(sum(listBilled(facts, nowUs), ({ bytes }) => bytes));
  return { value, text: formatDollars(value), tone: 'plain' };
}

function readPaid({ sentBytes }: TrackingFacts): Reading {
  const value = toDollars(sentBytes);
  return { value, text: String(Math.round(value)), tone: 'plain' };
}

export const tracking: RunningSystem<TrackingFacts, TrackingTag> = {
  module,
  scenario: { ...(billScenario as Scenario), playbackUsPerSecond: 1500 * ms, workload: [], knobs: [] },
  scene: trackingScene,
  nameMessage: ({ kind, body }) =>
    kind === 'question' ? 'poll' : `#${(body as { sequenceNumber: number }).sequenceNumber}`,
  lanes: ['courier', 'tracker', 'phone'],
  clientGroups: [{ label: 'Reports', nodes: ['courier'] }],
  statusNames: { right: 'report seen within 5 s', unknown: 'late report' },
  gapUs: GAP_SECONDS * second,
  recentCount: 3,
  // Every second report is a second later, so that polls can't always come just after the news.
  getRequests: (index, { reports = GAP_SECONDS }, count) =>
    (index * GAP_SECONDS) % reports === 0
      ? [{ node: 'courier', op: { f: 'report' }, afterUs: REPORT_OFFSET_US + (count % 2) * second }]
      : [],
  actions: { hold: { label: 'Delay the next page by 8 s', requests: [], react: holdPage } },
  gauges: { bill: { read: readBill }, paid: { isTotal: true, read: readPaid } },
  sliders: {
    // No rare poll keeps step with the reports, which would hide how late it can be.
    // Rare polls make reports late, so a repair puts this slider back too.
    poll: {
      label: 'Poll every',
      min: 1,
      max: 7,
      step: 2,
      defaultValue: 1,
      format: (seconds) => `${seconds} s`,
      getCommands: (seconds) => [{ verb: 'set', param: 'pollIntervalUs', value: seconds * second }],
      describeLimit: describeWait,
    },
    reports: {
      label: 'Report every',
      min: GAP_SECONDS,
      max: 6,
      step: GAP_SECONDS,
      defaultValue: 6,
      isSetting: true,
      format: (seconds) => `about ${seconds} s`,
      getCommands: () => [],
    },
    delay: {
      label: 'Nora’s delay',
      min: DELAY_MS,
      max: 2000,
      step: 400,
      defaultValue: DELAY_MS,
      format: formatMs,
      getCommands: (delayMs) => [setDelay([PHONE_LINK], delayMs)],
    },
    loss: createLossSlider([PHONE_LINK]),
  },
  crashable: { tracker: [30, 36] },
  cuttable: [PHONE_LINK],
  createJudge: (_, report) => createTrackingJudge(report),
};
