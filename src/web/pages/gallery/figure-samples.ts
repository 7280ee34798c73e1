/** The gallery's sample runs, each paused at a time that shows one visual state. */

import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { type Command, type NodeId, nodeId } from '#/engine/sim';
import type { FigurePart } from '#/web/figure';

export interface FigureSample {
  readonly id: string;
  readonly title: string;
  /** What to look for. */
  readonly description: string;
  /** The scenario's name. */
  readonly scenario: 'call' | 'home' | 'service';
  readonly variant: Variant;
  readonly atUs: number;
  /** If set, the sample is a full figure without these parts. */
  readonly hide?: readonly FigurePart[];
}

const [browser, payment, A, B] = ['browser', 'payment', 'A', 'B'].map(nodeId) as [
  NodeId,
  NodeId,
  NodeId,
  NodeId,
];
const request = { from: browser, to: payment, kind: 'charge', nth: 1 };
const bothDirections = (a: NodeId, b: NodeId) => [
  { from: a, to: b },
  { from: b, to: a },
];
const commandAt = (us: number, command: Command): Variant => ({
  knobs: {},
  script: [{ at: us, command }] as NonNullable<Scenario['script']>,
});

const HIDDEN_IN_LOAD_SAMPLES = ['controls', 'timeline', 'log', 'faults', 'knobs', 'inspector'] as const;

export const figureSamples: readonly FigureSample[] = [
  {
    id: 'flight',
    title: 'In flight',
    description: 'A request is a square; the arc round the browser is its timeout, running out.',
    scenario: 'call',
    variant: {},
    atUs: 30_000,
  },
  {
    id: 'held',
    title: 'Held',
    description:
      'A held message is parked in a tray beside its link. It comes no nearer, and the timeout runs on.',
    scenario: 'call',
    variant: commandAt(25_000, { verb: 'hold', message: request }),
    atUs: 120_000,
  },
  {
    id: 'duplicate',
    title: 'Duplicated',
    description: 'A copy has the original’s name with ×2, and a thread to where it came from.',
    scenario: 'call',
    variant: commandAt(22_000, { verb: 'duplicate', message: request }),
    atUs: 32_000,
  },
  {
    id: 'lost',
    title: 'Lost',
    description:
      'A lost message is a dashed outline with a cross where it ended, and a cross on the timeline.',
    scenario: 'call',
    variant: commandAt(30_000, { verb: 'drop', message: request }),
    atUs: 34_000,
  },
  {
    id: 'unknown',
    title: 'Unknown',
    description: 'The call got no reply: its bar stays open, and its outcome is unknown.',
    scenario: 'call',
    variant: commandAt(5_000, { verb: 'cut', links: bothDirections(browser, payment) }),
    atUs: 500_000,
  },
  {
    id: 'crashed',
    title: 'Crashed',
    description: 'A crashed node is hatched, crossed and dashed; its lane is dotted from there on.',
    scenario: 'home',
    variant: commandAt(40_000, { verb: 'crash', node: B, disk: 'kept' }),
    atUs: 310_000,
  },
  {
    id: 'paused',
    title: 'Paused',
    description: 'A paused node handles nothing; what reaches it is queued.',
    scenario: 'home',
    variant: commandAt(20_000, { verb: 'pause', node: B }),
    atUs: 150_000,
  },
  {
    id: 'cut',
    title: 'Cut',
    description: 'A cut is a thick dashed mark across the link and a shaded band on the timeline.',
    scenario: 'home',
    variant: commandAt(40_000, { verb: 'cut', links: bothDirections(A, B) }),
    atUs: 310_000,
  },
  {
    id: 'one-way',
    title: 'Cut one way',
    description: 'Questions arrive and answers do not: the mark is on one direction only.',
    scenario: 'home',
    variant: commandAt(40_000, { verb: 'cut', links: [{ from: B, to: A }] }),
    atUs: 310_000,
  },
  {
    id: 'skewed',
    title: 'A wrong clock',
    description: 'A node whose clock is off says by how much.',
    scenario: 'home',
    variant: commandAt(20_000, { verb: 'clock', node: B, stepUs: 12_000 }),
    atUs: 110_000,
  },
  {
    id: 'load',
    title: 'Load',
    description:
      'Charts share the timeline’s axis. Each line has a label, a dash pattern and a marker. The node shows its queue and its workers.',
    scenario: 'service',
    variant: {},
    atUs: 5_900_000,
    hide: HIDDEN_IN_LOAD_SAMPLES,
  },
  {
    id: 'breaker',
    title: 'A state machine',
    description: 'The circuit breaker’s current state is filled, and its last transition is bold.',
    scenario: 'service',
    variant: { knobs: { breaker: true, rate: 45 } },
    atUs: 7_300_000,
    hide: [...HIDDEN_IN_LOAD_SAMPLES, 'charts'],
  },
];
