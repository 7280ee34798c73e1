/** Nora keeps ordering through a hostile router. Its designs differ in `encrypts`, `usesMac` and `checksCertificate`. */

import { formatMs } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem, Slider } from '#/engine/running/running-system';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { ms } from '#/engine/units';
import { orders, ordersProtocol } from '../..';
import { DEFAULT_PARAMS } from '../../params';
import scenario from '../../scenarios/network-is-secure';
import { type OrdersDisk, type OrdersMessages, SERVER_ROLE } from '../../types';
import { type CafeFacts, type CafeTag, createCafeJudge, type Finding } from './cafe-judge';
import { cafeScene } from './cafe-scene';
import { type CafeParams, forgetfulServer, planningRouter, returningApp } from './roles';

/** It lies between two stops of the slider, so that no message arrives just as the phone gives up. */
const TIMEOUT_MS = 450;
/** Over the scenario's two links, there and back. */
const ROUND_TRIP_MS = 200;
const MESSAGE_NAMES: Readonly<Record<string, string>> = { hello: 'key', certificate: 'key', order: 'order' };

const protocol = defineProtocol<OrdersMessages, CafeParams, OrdersDisk>({
  ...ordersProtocol,
  roles: { app: returningApp, router: planningRouter, [SERVER_ROLE]: forgetfulServer },
  params: { ...DEFAULT_PARAMS, fakePercent: 0, flipPercent: 0, holdUs: 0 },
});

const createTotal = (finding: Finding, tone: Reading['tone']) => ({
  isTotal: true,
  read({ totals }: CafeFacts): Reading {
    const value = totals[finding] ?? 0;
    return { value, text: String(value), tone: value > 0 ? tone : 'plain' };
  },
});

const createShareSlider = (label: string, param: keyof CafeParams): Slider => ({
  label,
  min: 0,
  max: 100,
  step: 10,
  defaultValue: 0,
  format: (percent) => `${percent} %`,
  getCommands: (value) => [{ verb: 'set', param, value }],
});

export const cafeOrders: RunningSystem<CafeFacts, CafeTag> = {
  module: { ...orders, protocol },
  scenario: {
    ...(scenario as Scenario),
    params: { timeoutUs: TIMEOUT_MS * ms },
    playbackUsPerSecond: 400 * ms,
    workload: [],
    knobs: [],
  },
  scene: cafeScene,
  lanes: ['phone', 'router', 'kitchen'],
  nameMessage: ({ kind }) => MESSAGE_NAMES[kind] ?? 'OK',
  clientGroups: [{ label: 'Orders', nodes: ['phone'] }],
  statusNames: {
    right: 'confirmed as ordered',
    error: 'order never sent',
    unknown: 'no confirmation in time',
    wrong: 'card read or order forged',
  },
  // A key exchange and a timeout fit into it, so the phone is never busy.
  gapUs: 700 * ms,
  recentCount: 4,
  getRequests: () => [{ node: 'phone', op: { f: 'order', value: 1 }, afterUs: 20 * ms }],
  actions: {},
  gauges: {
    read: createTotal('read', 'failed'),
    forged: createTotal('forged', 'failed'),
    rejected: createTotal('rejected', 'waiting'),
    failed: createTotal('failed', 'waiting'),
    late: createTotal('late', 'waiting'),
  },
  sliders: {
    flip: createShareSlider('Orders with a flipped bit', 'flipPercent'),
    fake: createShareSlider('Orders with a fake key', 'fakePercent'),
    hold: {
      label: 'Router holds orders',
      min: 0,
      max: 600,
      step: 100,
      defaultValue: 0,
      format: formatMs,
      getCommands: (value) => [{ verb: 'set', param: 'holdUs', value: value * ms }],
      describeLimit: ({ hold = 0 }) => ({
        text: `A confirmation takes ${formatMs(ROUND_TRIP_MS + hold)}. The phone gives up after ${formatMs(TIMEOUT_MS)}.`,
        isCrossed: ROUND_TRIP_MS + hold > TIMEOUT_MS,
      }),
    },
  },
  crashable: { kitchen: [40, -24] },
  cuttable: [
    ['phone', 'router'],
    ['router', 'kitchen'],
  ],
  createJudge: createCafeJudge,
};
