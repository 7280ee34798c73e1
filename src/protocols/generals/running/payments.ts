/** Server A keeps giving orders. The designs differ in `hasFourthServer`, `signed` and `tieBreak`. */

import { asMessage } from '#/engine/contracts/selectors';
import { formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem } from '#/engine/running/running-system';
import { constantLatency } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol, nodeId } from '#/engine/sim';
import { ms } from '#/engine/units';
import { generals } from '..';
import type { GeneralsDisk, GeneralsMessages, GeneralsParams } from '../roles';
import lessonScenario from '../scenarios/byzantine';
import { createPaymentsJudge, type PaymentFacts, type PaymentTag } from './payments-judge';
import { paymentsScene } from './payments-scene';
import { GAP_US, repeatingCommander, repeatingLieutenant, START_US } from './roles';

const PARAMS = generals.protocol.params as unknown as GeneralsParams;
const DELAY_MS = 20;
const DEADLINE_MS = (2 * PARAMS.roundUs) / ms;
const ORDER_LINKS = [
  ['A', 'B'],
  ['A', 'C'],
  ['A', 'D'],
] as const;
const REPORT_LINKS = [
  ['B', 'C'],
  ['B', 'D'],
  ['C', 'D'],
] as const;
const LIARS = ['none', 'A', 'C'] as const;

const createTotal = (tag: keyof PaymentFacts['totals'], tone: Reading['tone']) => ({
  isTotal: true,
  read: ({ totals: { [tag]: value } }: PaymentFacts): Reading => ({
    value,
    text: String(value),
    tone: value > 0 ? tone : 'plain',
  }),
});

export const payments: RunningSystem<PaymentFacts, PaymentTag> = {
  module: {
    ...generals,
    protocol: defineProtocol<GeneralsMessages, GeneralsParams, GeneralsDisk>({
      name: generals.protocol.name,
      roles: { commander: repeatingCommander, lieutenant: repeatingLieutenant },
      assumes: generals.protocol.assumes,
      params: PARAMS,
    }),
  },
  scenario: {
    ...(lessonScenario as Scenario),
    playbackUsPerSecond: 64 * ms,
    links: [...ORDER_LINKS, ...REPORT_LINKS].map(([a, b]) => ({
      between: [nodeId(a), nodeId(b)],
      rules: constantLatency(DELAY_MS * ms),
    })),
    params: {},
    workload: [],
    knobs: [],
    primaryKnobs: [],
  },
  scene: paymentsScene,
  nameMessage(message) {
    const { pays, signature } = asMessage<GeneralsMessages>(message).body;
    if (signature === 'forged') return 'fake';
    return pays ? 'pay' : 'don’t';
  },
  lanes: ['A', 'B', 'C', 'D'],
  clientGroups: [{ label: 'Orders', nodes: ['A'] }],
  statusNames: {
    right: 'honest servers agreed',
    unsynced: 'missed by a crashed server',
    wrong: 'split, or honest order refused',
  },
  gapUs: GAP_US,
  recentCount: 3,
  getRequests: (index) => [
    { node: 'A', op: { f: 'order', value: index % 3 === 1 ? 'don’t pay' : 'pay' }, afterUs: START_US },
  ],
  actions: {},
  gauges: {
    split: createTotal('split', 'failed'),
    refused: createTotal('refused', 'failed'),
    overruled: createTotal('overruled', 'plain'),
  },
  sliders: {
    liar: {
      label: 'Lying server',
      min: 0,
      max: LIARS.length - 1,
      step: 1,
      defaultValue: 0,
      format: (index) => String(LIARS[index]),
      getCommands: (index) => [
        { verb: 'set', param: 'commanderLies', value: LIARS[index] === 'A' ? 'C' : 'nobody' },
        { verb: 'set', param: 'lieutenantLies', value: LIARS[index] === 'C' ? 'C to B' : 'nobody' },
      ],
    },
    delay: {
      label: 'Delay of reports',
      min: DELAY_MS,
      max: 120,
      step: 25,
      defaultValue: DELAY_MS,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(REPORT_LINKS, delayMs)],
      describeLimit: ({ delay = 0 }) => ({
        text: `Reports have ${formatMs(DEADLINE_MS - DELAY_MS)} until their deadline.`,
        isCrossed: DELAY_MS + delay > DEADLINE_MS,
      }),
    },
  },
  // Only what every design has, so that a fault hits all alike.
  crashable: { B: [50, 34], C: [-50, 34] },
  cuttable: [ORDER_LINKS[0], ORDER_LINKS[1], REPORT_LINKS[0]],
  createJudge: createPaymentsJudge,
};
