/** A print shop that keeps getting orders. Its designs differ in `hasHeartbeats` and `isIdempotent`. */

import { createLossSlider } from '#/engine/running/network-sliders';
import type { RunningSystem, Slider } from '#/engine/running/running-system';
import { constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { jobQueue } from '..';
import scenario from '../scenarios/job-queues';
import type { JobParams } from '../types';
import { type BookFacts, type BookTag, createBooksJudge } from './books-judge';
import { booksScene } from './books-scene';
import { type Delivery, roles, type StreamDisk, type StreamMessages } from './roles';

const LATENCY_MS = 200;
const QUEUE_LINKS = [
  ['queue', 'A'],
  ['queue', 'B'],
] as const;
const PRINTER_LINKS = [
  ['A', 'printer'],
  ['B', 'printer'],
] as const;
const MESSAGE_NAMES: Readonly<Record<string, string>> = { printed: 'ok', heartbeat: '' };

const formatTime = (durationMs: number) => formatDuration(durationMs * ms);

const createTimeSlider = (
  label: string,
  param: keyof JobParams,
): Pick<Slider, 'label' | 'format' | 'getCommands'> => ({
  label,
  format: formatTime,
  getCommands: (durationMs) => [{ verb: 'set', param, value: durationMs * ms }],
});

export const books: RunningSystem<BookFacts, BookTag> = {
  module: {
    ...jobQueue,
    protocol: defineProtocol<StreamMessages, JobParams, StreamDisk>({
      name: jobQueue.protocol.name,
      assumes: jobQueue.protocol.assumes,
      params: jobQueue.protocol.params as unknown as JobParams,
      roles,
    }),
  },
  scenario: {
    ...(scenario as Scenario),
    links: [...QUEUE_LINKS, ...PRINTER_LINKS].map(([a, b]) =>
      link(a, b, constantLatency(LATENCY_MS * ms)),
    ) as Scenario['links'],
    playbackUsPerSecond: second,
    workload: [],
    script: [],
    knobs: [],
  },
  scene: booksScene,
  nameMessage: ({ kind, body }) =>
    kind === 'job' ? `#${(body as Delivery).number}` : (MESSAGE_NAMES[kind] ?? kind),
  lanes: ['queue', 'A', 'B', 'printer'],
  clientGroups: [{ label: 'Orders', nodes: ['queue'] }],
  statusNames: {
    right: 'one book',
    unsynced: 'no book yet',
    error: 'over our queue’s limit',
    wrong: 'extra book',
  },
  gapUs: 2 * second,
  recentCount: 4,
  getRequests: () => [{ node: 'queue', op: { f: 'enqueue' } }],
  actions: {},
  gauges: {
    extra: {
      isTotal: true,
      read: ({ extraCount: value }) => ({ value, text: String(value), tone: value > 0 ? 'failed' : 'plain' }),
    },
    unprinted: { read: ({ unprintedCount: value }) => ({ value, text: String(value), tone: 'plain' }) },
  },
  sliders: {
    work: {
      ...createTimeSlider('Work takes', 'workUs'),
      min: 500,
      max: 2500,
      step: 500,
      defaultValue: 1000,
      describeLimit({ work = 0, timeout = 0 }) {
        const totalMs = work + 4 * LATENCY_MS;
        return {
          text: `A job takes ${formatTime(totalMs)} from its delivery to its delete.`,
          isCrossed: totalMs > timeout,
        };
      },
    },
    timeout: {
      ...createTimeSlider('Visibility timeout', 'visibilityTimeoutUs'),
      min: 1000,
      max: 10_000,
      step: 1000,
      defaultValue: 2000,
      isSetting: true,
    },
    loss: createLossSlider(QUEUE_LINKS),
  },
  crashable: { A: [-26, 26], B: [36, -4] },
  cuttable: [QUEUE_LINKS[0], PRINTER_LINKS[0]],
  createJudge: (_design, report) => createBooksJudge(report),
};
