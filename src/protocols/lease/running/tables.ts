/** A restaurant where one table after another becomes free, and both guests want each. Its designs differ in `checks`. */

import type { Reading, RunningSystem, Slider } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { lease } from '..';
import frozenLease from '../scenarios/frozen-lease';
import { MESSAGE_NOUNS } from './explain-call';
import { createTablesJudge, type TablesFacts, type TablesTag } from './tables-judge';
import { HOMES, tablesProtocol } from './tables-protocol';
import { tablesScene } from './tables-scene';

const LOCK_TRIP_US = 200 * ms;
/** B is a little nearer to the storage, so that no setting makes two servers' messages arrive together. */
const STORAGE_TRIPS_US = { A: 300 * ms, B: 250 * ms };
const CHECK_TO_WRITE_US = 200 * ms;
/** From the start of A's lease to the arrival of its write, without a freeze. */
const BOOKING_US = LOCK_TRIP_US + 3 * STORAGE_TRIPS_US.A + CHECK_TO_WRITE_US;
const STORAGE_LINKS = [
  ['A', 'storage'],
  ['B', 'storage'],
] as const;

const scenario = defineScenario({
  protocol: 'lease',
  name: 'tables',
  title: 'One table after another',
  summary: 'Nora asks server A for each table that becomes free, and Bob asks server B.',
  seed: 1,
  nodes: [
    ...frozenLease.nodes,
    { id: 'nora', role: 'guest', label: 'Nora' },
    { id: 'bob', role: 'guest', label: 'Bob' },
  ],
  links: [
    ...Object.entries(HOMES).map(([guest, server]) => link(guest, server, constantLatency(100 * ms))),
    ...Object.entries(STORAGE_TRIPS_US).flatMap(([server, tripUs]) => [
      link('lock', server, constantLatency(LOCK_TRIP_US)),
      link(server, 'storage', constantLatency(tripUs)),
    ]),
  ],
  // A guest outwaits the longest freeze or lease, and gives up before the next table.
  params: { checkToWriteUs: CHECK_TO_WRITE_US, timeoutUs: 4900 * ms },
  stop: { atUs: 60 * second },
  playbackUsPerSecond: second,
  knobs: [],
  actions: [],
});

const setDuration = (param: string): Pick<Slider, 'format' | 'getCommands'> => ({
  format: (durationMs) => formatDuration(durationMs * ms),
  getCommands: (durationMs) => [{ verb: 'set', param, value: durationMs * ms }],
});

const readCount = (value: number, tone: Reading['tone'] = 'waiting'): Reading => ({
  value,
  text: String(value),
  tone: value > 0 ? tone : 'plain',
});

export const tables: RunningSystem<TablesFacts, TablesTag> = {
  module: {
    ...lease,
    protocol: tablesProtocol,
    labels: { ...lease.labels, getMessage: (kind) => ({ noun: MESSAGE_NOUNS[kind] ?? kind }) },
  },
  scenario: scenario as Scenario,
  scene: tablesScene,
  lanes: ['lock', 'nora', 'A', 'storage', 'B', 'bob'],
  clientGroups: [
    { label: 'Nora', nodes: ['nora'] },
    { label: 'Bob', nodes: ['bob'] },
  ],
  statusNames: {
    right: 'told “yes” or “taken”',
    error: 'booking failed',
    unknown: 'no answer',
    wrong: 'booked twice',
  },
  // Two of the longest leases fit into a gap, so the tables never overlap.
  gapUs: 5 * second,
  recentCount: 2,
  getRequests: (index) =>
    Object.keys(HOMES).map((node, turn) => ({
      node,
      op: { f: 'book', value: index + 1 },
      afterUs: turn * 50 * ms,
    })),
  gauges: {
    // A count of wrong outcomes would blame a double booking on one of its two guests.
    double: { isTotal: true, read: ({ doubleCount }) => readCount(doubleCount, 'failed') },
    refused: { isTotal: true, read: ({ refusedCount }) => readCount(refusedCount) },
    empty: { isTotal: true, read: ({ emptyCount }) => readCount(emptyCount) },
  },
  actions: {},
  sliders: {
    freeze: {
      label: 'A’s freeze',
      min: 0,
      max: 2800,
      step: 200,
      defaultValue: 0,
      ...setDuration('freezeUs'),
    },
    lease: {
      label: 'Lease',
      isSetting: true,
      min: 500,
      max: 2500,
      step: 500,
      defaultValue: 2000,
      ...setDuration('leaseUs'),
      describeLimit({ freeze = 0, lease: leaseMs = 0 }) {
        const neededUs = BOOKING_US + freeze * ms;
        const isCrossed = neededUs > leaseMs * ms;
        return {
          text: `Server A needs ${formatDuration(neededUs)} to book: ${isCrossed ? 'more than' : 'within'} its lease.`,
          isCrossed,
        };
      },
    },
    loss: {
      label: 'Storage’s replies to B lost',
      min: 0,
      max: 100,
      step: 25,
      defaultValue: 0,
      format: (percent) => `${percent} %`,
      getCommands: (percent) => [
        {
          verb: 'rule',
          links: [{ from: nodeId('storage'), to: nodeId('B') }],
          rules: { loss: percent / 100 },
        },
      ],
    },
  },
  crashable: { A: [-14, 48], B: [14, 48] },
  cuttable: STORAGE_LINKS,
  createJudge: createTablesJudge,
};
