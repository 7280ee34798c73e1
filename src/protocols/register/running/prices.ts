/** A price in three or five cities, which Leo keeps changing while Bob and Ann read it. Its designs differ in their quorums. */

import type { Mark, NodePlace, Point, SceneRun, Token } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import { type Action, type RunningSystem, type Slider, STATUS_TONES } from '#/engine/running/running-system';
import { adapt, constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms } from '#/engine/units';
import { price } from '..';
import { readCell } from '../cell';
import pacelcScenario from '../scenarios/pacelc';
import type { RegisterMessages } from '../types';
import { createPriceJudge, type PriceFacts, type PriceTag } from './price-judge';

const TIMEOUT_MS = 790;
/** Long enough for both reads to come first. */
const UPDATE_DELAY_MS = 500;
const READERS = [null, 'bob', 'ann', null];
/** Each city is this much further from Singapore than Dublin is. */
const EXTRA_DELAYS_MS: Readonly<Record<string, number>> = { dublin: 0, paris: 10, york: 20, toronto: 30 };

interface Network {
  readonly height: number;
  /** Each city's centre, and from there its crash button. */
  readonly cities: Readonly<Record<string, { readonly at: Point; readonly crashButton: Point }>>;
  /** What it adds to the lesson's scenario. */
  readonly addedCities: readonly { readonly id: string; readonly label: string }[];
  /** The slider sets the delay of a link to Singapore. */
  readonly addedLinks: readonly (readonly [a: string, b: string, delayMs: number])[];
  readonly lanes: readonly string[];
}

const NETWORKS: Readonly<Record<3 | 5, Network>> = {
  3: {
    height: 240,
    cities: {
      singapore: { at: [180, 209], crashButton: [-52, 12] },
      dublin: { at: [318, 114], crashButton: [24, 40] },
      york: { at: [42, 114], crashButton: [-24, 40] },
    },
    addedCities: [],
    addedLinks: [],
    lanes: ['leo', 'singapore', 'dublin', 'bob', 'york', 'ann'],
  },
  5: {
    height: 362,
    cities: {
      singapore: { at: [180, 325], crashButton: [-56, 26] },
      dublin: { at: [272, 104], crashButton: [58, 0] },
      york: { at: [88, 104], crashButton: [-58, 0] },
      paris: { at: [318, 228], crashButton: [24, -48] },
      toronto: { at: [42, 228], crashButton: [-24, -48] },
    },
    addedCities: [
      { id: 'paris', label: 'Paris' },
      { id: 'toronto', label: 'Toronto' },
    ],
    addedLinks: [
      ['paris', 'singapore', 100],
      ['toronto', 'singapore', 120],
      ['dublin', 'paris', 10],
      ['dublin', 'toronto', 45],
      ['york', 'paris', 45],
      ['york', 'toronto', 10],
      ['toronto', 'paris', 50],
    ],
    lanes: ['leo', 'singapore', 'paris', 'dublin', 'bob', 'toronto', 'york', 'ann'],
  },
};
const LESSON_LINKS = [
  ['york', 'dublin'],
  ['dublin', 'singapore'],
  ['york', 'singapore'],
] as const;

/** Where a person stands, and where the lines beside them begin. */
interface Person {
  readonly node: string;
  readonly at: Point;
  readonly x: number;
  readonly align: 'start' | 'end';
}

const placePeople = (height: number): Person[] => [
  { node: 'ann', at: [26, 40], x: 54, align: 'start' },
  { node: 'bob', at: [334, 40], x: 306, align: 'end' },
  { node: 'leo', at: [253, height - 28], x: 281, align: 'start' },
];

function drawPerson({ node, at, x, align }: Person, { people }: PriceFacts, name: string): Mark[] {
  const { status = null, text = '', waitUs } = people[node] ?? {};
  const line = (dy: number) => ({ type: 'text', node, at: [x, at[1] + dy], align }) as const;
  return [
    {
      type: 'person',
      node,
      at,
      name,
      mood: status === 'error' || status === 'unknown' ? 'annoyed' : 'calm',
      size: 50,
    },
    { ...line(-19), text: name, size: 15 },
    { ...line(-1), text, size: 15, tone: status ? STATUS_TONES[status] : 'plain' },
    {
      ...line(17),
      text: waitUs === undefined ? '' : `in ${formatDuration(waitUs)}`,
      size: 14,
      isLight: true,
    },
  ];
}

function drawCity(
  node: string,
  { copies }: PriceFacts,
  { at, getName }: Pick<SceneRun, 'at' | 'getName'>,
): Mark[] {
  const { price: text = '', isOld = false } = copies[node] ?? {};
  const tone = isOld ? 'waiting' : 'stored';
  return [
    { type: 'body', node, tone },
    { type: 'text', node, at: at(node, 0, -4), text: getName(node), size: 15 },
    { type: 'text', node, at: at(node, 0, 16), text, alt: isOld ? `${text}, old` : text, size: 21, tone },
  ];
}

function drawMessage(message: Parameters<RunningSystem['scene']['drawMessage']>[0]): Token | null {
  const { kind, body } = asMessage<RegisterMessages>(message);
  if (kind === 'store') return { text: String(readCell(body.cell)), tone: 'stored', look: 'solid', size: 15 };
  if (kind === 'value') return { text: String(readCell(body.cell)), tone: 'stored', size: 15 };
  if (kind === 'answer') return { text: message.to === 'leo' ? 'saved' : String(body.value) };
  if (kind === 'rejection') return { text: 'error', tone: 'waiting' };
  return { tone: kind === 'stored' ? 'stored' : 'plain' };
}

const createQuorumSlider = (label: string, param: string, max: number, defaultValue: number): Slider => ({
  label,
  isSetting: true,
  min: 1,
  max,
  step: 1,
  defaultValue,
  format: String,
  getCommands: (value) => [{ verb: 'set', param, value }],
});

function createScene({ height, cities }: Network): RunningSystem<PriceFacts>['scene'] {
  const places = Object.entries(cities).map(([id, { at }]): [string, NodePlace] => [
    id,
    { at, shape: 'database', size: [id === 'singapore' ? 86 : 80, 60] },
  ]);
  const people = placePeople(height);
  return {
    size: [360, height],
    place: () => Object.fromEntries(places),
    drawMessage,
    draw: (facts, run) => [
      ...places.flatMap(([node]) => drawCity(node, facts, run)),
      ...people.flatMap((person) => drawPerson(person, facts, run.getName(person.node))),
    ],
  };
}

/** @param cities All but Singapore. */
function createDelaySlider(cities: readonly string[]): Slider {
  const maxExtraMs = Math.max(...cities.map((id) => EXTRA_DELAYS_MS[id] ?? 0));
  const between = cities.length > 2 ? 'to' : 'and';
  return {
    label: 'Delay to Singapore',
    min: 10,
    max: 500,
    step: 10,
    defaultValue: 90,
    format: formatMs,
    getCommands: (delayMs) =>
      cities.map((id) => setDelay([[id, 'singapore']], delayMs + (EXTRA_DELAYS_MS[id] ?? 0))),
    describeLimit: ({ delay = 0 }) => ({
      text: `Round trips take ${2 * delay} ${between} ${2 * (delay + maxExtraMs)} ms. The timeout is ${TIMEOUT_MS} ms.`,
      isCrossed: 2 * (delay + maxExtraMs) >= TIMEOUT_MS,
    }),
  };
}

/** @param cities All but Singapore. Each gets every update, so they all count the updates alike. */
const createUpdateDelay = (cities: readonly string[]): Action<PriceFacts> => ({
  label: 'Delay Leo’s next update',
  requests: [],
  react(entry) {
    if (entry.type !== 'sent' || entry.kind !== 'store') return [];
    const { from, kind, nth } = entry;
    return cities.map((id) => ({
      verb: 'delay',
      message: { from, to: nodeId(id), kind, nth },
      byUs: UPDATE_DELAY_MS * ms,
    }));
  },
});

/** Returns the system with this many cities, all linked to each other. */
export function createPrices(cityCount: keyof typeof NETWORKS): RunningSystem<PriceFacts, PriceTag> {
  const network = NETWORKS[cityCount];
  const { addedCities, addedLinks, lanes } = network;
  const cities = Object.keys(network.cities);
  const distantCities = cities.filter((id) => id !== 'singapore');
  const cityLinks = [...LESSON_LINKS, ...addedLinks.map(([a, b]) => [a, b] as const)];
  return {
    module: price,
    scenario: adapt(pacelcScenario, {
      nodes: [...pacelcScenario.nodes, ...addedCities.map((city) => ({ ...city, role: 'replica' }))],
      links: [
        ...pacelcScenario.links,
        ...addedLinks.map(([a, b, delayMs]) => link(a, b, constantLatency(delayMs * ms))),
      ],
      // A person waits for longer than a city does, and is done before the next turn.
      params: { peerTimeoutUs: TIMEOUT_MS * ms, timeoutUs: 850 * ms, resendUs: 0 },
      playbackUsPerSecond: 200 * ms,
      workload: [],
      script: [],
      knobs: [],
    }) as Scenario,
    scene: createScene(network),
    lanes,
    clientGroups: [
      { label: 'Writes', nodes: ['leo'] },
      { label: 'Reads', nodes: ['bob', 'ann'] },
    ],
    statusNames: {
      right: 'saved or fresh',
      error: 'failed read',
      unknown: 'unconfirmed write',
      wrong: 'stale read',
    },
    gapUs: 224 * ms,
    recentCount: 3,
    getRequests(index) {
      const turn = index % READERS.length;
      const reader = READERS[turn];
      if (reader) return [{ node: reader, op: { f: 'read' } }];
      // Each price has two digits, and comes back only after 90 writes.
      const value = `$${10 + ((index / READERS.length + 1) % 90)}`;
      return turn === 0 ? [{ node: 'leo', op: { f: 'write', value } }] : [];
    },
    actions: { 'delay-update': createUpdateDelay(distantCities) },
    gauges: {},
    sliders: {
      delay: createDelaySlider(distantCities),
      loss: createLossSlider(cityLinks),
      w: createQuorumSlider('Your W', 'writeQuorum', cityCount, cityCount),
      r: createQuorumSlider('Your R', 'readQuorum', cityCount, 1),
    },
    crashable: Object.fromEntries(Object.entries(network.cities).map(([id, city]) => [id, city.crashButton])),
    cuttable: cityLinks,
    createJudge: (params, report) => createPriceJudge(cities, params, report),
  };
}
