/** For the sandbox: the same scenario with every fault and every rule the engine has within reach. */

import type { ProtocolModule } from '#/protocols';
import { type LinkRules, VERBS, type View, World } from '#/sim';
import { worldConfig } from './build';
import { knobCommand, knobValue } from './knobs';
import type { Knob, Scenario, Variant } from './schema/scenario';

const SHAPES = [
  { value: 'constant', label: 'always the same' },
  { value: 'uniform', label: 'anything within half of it' },
  { value: 'exponential', label: 'memoryless' },
  { value: 'long-tailed', label: 'long-tailed' },
];

type Way = { readonly from: string; readonly to: string };

/** Each direction of each link, so that a rule can be changed on one of them. */
const waysOf = (scenario: Scenario): readonly Way[] =>
  scenario.links.flatMap(({ between: [a, b] }) => [
    { from: a, to: b },
    { from: b, to: a },
  ]);

const idOf = (prefix: string, n: number): string => `${prefix}-${n}`;

function linkKnobs(way: Way, n: number, nodes: Scenario['nodes']): readonly Knob[] {
  const links = [way] as never;
  const called = (id: string) => nodes.find((node) => node.id === id)?.label ?? id;
  const name = `${called(way.from)} to ${called(way.to)}`;
  const percent = { unit: '%', min: 0, max: 100, step: 1 } as const;
  const chance = (rule: 'loss' | 'duplicate' | 'reorder', words: string): Knob => ({
    id: idOf(rule, n),
    label: `${name}: ${words}`,
    bind: { rule, links, scale: 0.01 },
    kind: percent,
    default: 0,
    more: true,
  });
  return [
    {
      id: idOf('latency', n),
      label: `${name}: latency`,
      bind: { latency: 'as it is', links, scale: 1000 },
      kind: { unit: 'ms', min: 0, max: 2000, step: 1 },
      default: 10,
      more: true,
    },
    {
      id: idOf('shape', n),
      label: `${name}: shape of the latency`,
      bind: { shape: 'latency', links },
      kind: SHAPES,
      default: 'constant',
      more: true,
    },
    chance('loss', 'lost'),
    chance('duplicate', 'duplicated'),
    chance('reorder', 'on a detour'),
    {
      id: idOf('order', n),
      label: `${name}: keeps order`,
      bind: { order: 'fifo', links },
      kind: 'switch',
      default: false,
      more: true,
    },
    {
      id: idOf('bandwidth', n),
      label: `${name}: bandwidth, 0 for no limit`,
      bind: { bandwidth: 'bytes a second', queueLimit: 10, links, scale: 1000 },
      kind: { unit: 'kB/s', min: 0, max: 1000, step: 1 },
      default: 0,
      more: true,
    },
  ];
}

/** `retryPauseUs` as people read it: "Retry pause". */
function inWords(param: string): string {
  const words = param.replace(/Us$/, '').replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return `${words.slice(0, 1).toUpperCase()}${words.slice(1)}`;
}

/** Knobs for parameters that the scenario has none for, in the parameter's own unit. */
function paramKnobs(scenario: Scenario, module: ProtocolModule): readonly Knob[] {
  const known = new Set(scenario.knobs.flatMap((k) => ('param' in k.bind ? [k.bind.param] : [])));
  const names = Object.keys(module.protocol.params).filter((param) => !known.has(param));
  return names.flatMap((param): Knob | [] => {
    const label = inWords(param);
    const value = scenario.params?.[param] ?? module.protocol.params[param] ?? 0;
    const id = `param-${param.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    const common = { id, default: value, more: true };
    const words = module.choices[param];
    if (words) return { ...common, label, bind: { param }, kind: words.map((w) => ({ value: w, label: w })) };
    if (typeof value === 'boolean') return { ...common, label, bind: { param }, kind: 'switch' };
    // A name, such as that of a node, is no number that a slider could set.
    if (typeof value === 'string') return [];
    const inMicros = param.endsWith('Us');
    const unit = inMicros ? 1000 : 1;
    const min = Math.min(Number(value), module.least?.[param] ?? 0) / unit;
    return {
      ...common,
      label,
      default: Number(value) / unit,
      bind: { param, ...(inMicros ? { scale: 1000 } : {}) },
      kind: { unit: inMicros ? 'ms' : '', min, max: inMicros ? 2000 : 100, step: 1 },
    };
  });
}

export interface Offer {
  /** What the sandbox shows. The world is still made from the scenario itself. */
  readonly scenario: Scenario;
  /** The same settings in words that the scenario itself knows: it has none of the added knobs. */
  readonly inWorld: (variant: Variant) => Variant;
}

/** Each added knob starts where the world has it; `variant` is the world that is opened. */
export function everything(scenario: Scenario, module: ProtocolModule, variant: Variant = {}): Offer {
  const viewOf = (of: Variant): View => new World(worldConfig(scenario, module, of), module.protocol).view();
  const start = viewOf(variant);
  const ways = waysOf(scenario).flatMap((way, n) => linkKnobs(way, n, scenario.nodes));
  const added = [...paramKnobs(scenario, module), ...ways].map((knob) => ({
    ...knob,
    default: knobValue(knob, start),
  }));

  function inWorld({ knobs = {}, ...others }: Variant): Variant {
    const set = added.filter(({ id }) => Object.hasOwn(knobs, id));
    const ids = new Set(set.map(({ id }) => id));
    const own = Object.fromEntries(Object.entries(knobs).filter(([id]) => !ids.has(id)));
    const params = { ...others.params };
    const rules = new Map<string, { from: string; to: string; rules: Partial<LinkRules> }>();
    for (const way of others.rules ?? []) rules.set(`${way.from} ${way.to}`, way as never);
    let view = viewOf({ ...others, knobs: own });
    for (const knob of set) {
      const command = knobCommand(knob, knobs[knob.id] ?? knob.default, view);
      if (command.verb === 'set') params[command.param] = command.value;
      if (command.verb !== 'rule') continue;
      for (const { from, to } of command.links) {
        const known = rules.get(`${from} ${to}`)?.rules;
        rules.set(`${from} ${to}`, { from, to, rules: { ...known, ...command.rules } });
      }
      // The shape of a latency keeps its mean, which another of these knobs may just have set.
      const links = view.links.map((link) =>
        command.links.some(({ from, to }) => from === link.from && to === link.to)
          ? { ...link, rules: { ...link.rules, ...command.rules } }
          : link,
      );
      view = { ...view, links };
    }
    return {
      ...others,
      knobs: own,
      ...(Object.keys(params).length > 0 && { params }),
      ...(rules.size > 0 && { rules: [...rules.values()] as never }),
    };
  }

  return {
    scenario: {
      ...scenario,
      faults: VERBS.filter((verb) => verb !== 'set'),
      knobs: [...scenario.knobs, ...added],
    },
    inWorld,
  };
}
