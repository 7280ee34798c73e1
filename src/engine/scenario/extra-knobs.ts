/** The Lab's knobs for every parameter and link rule that a scenario has none for. */

import type { ProtocolModule } from '#/engine/contracts';
import { type LinkRules, Simulation, SimulationError, type View } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { buildConfig } from './build-config';
import { createKnobCommand, readKnobValue, validateKnobValue } from './knobs';
import { getParamRange, isDurationParam } from './param-range';
import type { Knob, Scenario, Variant } from './schema/scenario';

const LATENCY_PROFILES = [
  { value: 'constant', label: 'constant' },
  { value: 'uniform', label: 'uniform' },
  { value: 'exponential', label: 'exponential' },
  { value: 'long-tailed', label: 'long-tailed' },
];

type Direction = { readonly from: string; readonly to: string };

/** Returns both directions of every link. */
const getDirections = (scenario: Scenario): readonly Direction[] =>
  scenario.links.flatMap(({ between: [a, b] }) => [
    { from: a, to: b },
    { from: b, to: a },
  ]);

const createKnobId = (prefix: string, index: number): string => `${prefix}-${index}`;

function createLinkKnobs(direction: Direction, index: number): readonly Knob[] {
  const links = [direction] as never;
  const percent = { unit: '%', min: 0, max: 100, step: 1 } as const;
  const createProbabilityKnob = (rule: 'loss' | 'duplicate' | 'reorder', label: string): Knob => ({
    id: createKnobId(rule, index),
    label,
    bind: { rule, links, scale: 0.01 },
    kind: percent,
    default: 0,
  });
  return [
    {
      id: createKnobId('latency', index),
      label: 'Latency',
      bind: { latency: 'current', links, scale: 1000 },
      kind: { unit: 'ms', min: 0, max: 2000, step: 1 },
      default: 10,
    },
    {
      id: createKnobId('shape', index),
      label: 'Latency distribution',
      bind: { shape: 'latency', links },
      kind: LATENCY_PROFILES,
      default: 'constant',
    },
    createProbabilityKnob('loss', 'Messages lost'),
    createProbabilityKnob('duplicate', 'Messages duplicated'),
    createProbabilityKnob('reorder', 'Messages reordered'),
    {
      id: createKnobId('order', index),
      label: 'Keep messages in order',
      bind: { order: 'fifo', links },
      kind: 'switch',
      default: false,
    },
    {
      id: createKnobId('bandwidth', index),
      label: 'Bandwidth, 0 for no limit',
      bind: { bandwidth: 'bytes-per-second', queueLimit: 10, links, scale: 1000 },
      kind: { unit: 'kB/s', min: 0, max: 1000, step: 1 },
      default: 0,
    },
  ];
}

/** Turns a parameter name into a label: `backoffBaseUs` becomes "Backoff base". */
function formatParamName(param: string): string {
  const spaced = param.replace(/Us$/, '').replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return capitalize(spaced);
}

/** Creates knobs for the parameters that have none. */
function createParamKnobs(scenario: Scenario, module: ProtocolModule): readonly Knob[] {
  const boundParams = new Set(scenario.knobs.flatMap((k) => ('param' in k.bind ? [k.bind.param] : [])));
  const names = Object.keys(module.protocol.params).filter((param) => !boundParams.has(param));
  return names.flatMap((param): Knob | [] => {
    const label = formatParamName(param);
    const value = scenario.params?.[param] ?? module.protocol.params[param] ?? 0;
    const id = `param-${param.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    const common = { id, default: value };
    const choices = module.choices[param];
    if (choices)
      return {
        ...common,
        label,
        bind: { param },
        kind: choices.map((choice) => ({ value: choice, label: choice })),
      };
    if (typeof value === 'boolean') return { ...common, label, bind: { param }, kind: 'switch' };
    // Free-form strings, such as node ids, have no suitable control.
    if (typeof value === 'string') return [];
    const isMicros = isDurationParam(param);
    const scale = isMicros ? 1000 : 1;
    const { min, max } = getParamRange(scenario, module, param);
    return {
      ...common,
      label,
      default: Number(value) / scale,
      bind: { param, ...(isMicros ? { scale: 1000 } : {}) },
      kind: {
        unit: isMicros ? 'ms' : '',
        min: min / scale,
        // A slider of two hours couldn't be set to a millisecond.
        max: isMicros ? Math.max(2000, Math.ceil((2 * Number(value)) / scale)) : max,
        step: 1,
      },
    };
  });
}

export interface ExtraKnobs {
  /** Saved runs have their ids, which therefore can't change. Each knob of a link is for one direction. */
  readonly knobs: readonly Knob[];
  /**
   * Translates values of the added knobs into parameters and rules, giving a variant of the original scenario.
   * @throws {SimulationError} If a knob is unknown, or can't take its value.
   */
  readonly toBaseVariant: (variant: Variant) => Variant;
}

/** Creates the knobs that a scenario lacks. They default to their initial values in `variant`. */
export function createExtraKnobs(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
): ExtraKnobs {
  const getInitialView = (target: Variant): View =>
    new Simulation(buildConfig(scenario, module, target), module.protocol).view();
  const initialView = getInitialView(variant);
  const linkKnobs = getDirections(scenario).flatMap(createLinkKnobs);
  const addedKnobs = [...createParamKnobs(scenario, module), ...linkKnobs].map((knob) => ({
    ...knob,
    default: readKnobValue(knob, initialView),
  }));

  function toBaseVariant({ knobs = {}, ...others }: Variant): Variant {
    const changedKnobs = addedKnobs.filter(({ id }) => Object.hasOwn(knobs, id));
    const ids = new Set(changedKnobs.map(({ id }) => id));
    const baseKnobs = Object.fromEntries(Object.entries(knobs).filter(([id]) => !ids.has(id)));
    const params = { ...others.params };
    const rules = new Map<string, { from: string; to: string; rules: Partial<LinkRules> }>();
    let view = getInitialView({ ...others, knobs: baseKnobs });
    for (const knob of changedKnobs) {
      const value = knobs[knob.id] ?? knob.default;
      const error = validateKnobValue(knob, value);
      if (error !== null) throw new SimulationError(error);
      const command = createKnobCommand(knob, value, view);
      if (command.verb === 'set') params[command.param] = command.value;
      if (command.verb !== 'rule') continue;
      for (const { from, to } of command.links) {
        const existingRules = rules.get(`${from} ${to}`)?.rules;
        rules.set(`${from} ${to}`, { from, to, rules: { ...existingRules, ...command.rules } });
      }
      // Update the view, since a later shape knob must keep the mean latency that this knob may have set.
      const links = view.links.map((link) =>
        command.links.some(({ from, to }) => from === link.from && to === link.to)
          ? { ...link, rules: { ...link.rules, ...command.rules } }
          : link,
      );
      view = { ...view, links };
    }
    return {
      ...others,
      knobs: baseKnobs,
      ...(Object.keys(params).length > 0 && { params }),
      ...(rules.size > 0 && { rules: [...(others.rules ?? []), ...rules.values()] as never }),
    };
  }

  return { knobs: addedKnobs, toBaseVariant };
}
