/** Generates what a learner might do to a scenario: single faults, extreme settings and random schedules. */

import type { ProtocolModule } from '#/engine/contracts';
import { getActionCommands } from '#/engine/scenario/action-commands';
import { buildConfig } from '#/engine/scenario/build-config';
import {
  getFaultCommands,
  getFaultDefaults,
  getNodeLinks,
  NODE_FAULTS,
  type TimedCommand,
} from '#/engine/scenario/faults';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Knob, Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, type EntryOf, type Micros, Simulation } from '#/engine/sim';
import type { LearnerTrial } from './result-oracle.fixture';

/** Returns both limits of a slider, or every value of a switch or a list of options. */
export function getKnobExtremes({ kind }: Knob): readonly Scalar[] {
  if (kind === 'switch') return [false, true];
  return Array.isArray(kind) ? kind.map(({ value }) => value) : [kind.min, kind.max];
}

/** The Park–Miller generator. Returns integers from 0 to `bound` − 1. */
function createRandom(seed: number): (bound: number) => number {
  let state = 1 + ((seed * 2_654_435_761) % 2_147_483_646);
  return (bound) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % Math.max(1, bound);
  };
}

export class LearnerTrials {
  /** The messages of the run without faults, other than routine ones. Faults are aimed at their times. */
  private readonly messages: EntryOf<'sent'>[] = [];

  constructor(
    private readonly scenario: Scenario,
    module: ProtocolModule,
  ) {
    new Simulation(buildConfig(scenario, module), module.protocol, {
      trace: null,
      sink: (entry) => entry.type === 'sent' && !module.isRoutine?.(entry) && this.messages.push(entry),
    }).run();
  }

  /** Every fault of every node and link, at the start, the suggested moment, and two later moments. */
  singleFaults(): LearnerTrial[] {
    const { scenario, messages } = this;
    const later = [0.5, 1].map((share) => (messages[Math.floor(share * (messages.length - 1))]?.at ?? 0) + 1);
    const moments = new Set([
      0,
      getFaultDefaults(scenario).atUs,
      ...later.filter((at) => at <= scenario.stop.atUs),
    ]);
    return [...moments]
      .flatMap((at): (readonly TimedCommand[])[] => [
        ...scenario.nodes.flatMap(({ id: node }) => [
          ...NODE_FAULTS.map((fault) => getFaultCommands(scenario, node, fault, at)),
          [
            { at, command: { verb: 'crash', node, disk: 'lost' } },
            { at, command: { verb: 'restart', node } },
          ] as const,
        ]),
        ...scenario.links.flatMap(({ between: [a, b] }) => {
          const links = getNodeLinks(scenario, a, b);
          return [
            [{ at, command: { verb: 'cut', links } }] as const,
            [{ at, command: { verb: 'rule', links, rules: { loss: 0.5 } } }] as const,
          ];
        }),
      ])
      .map((commands) => ({ variant: {}, commands }));
  }

  /** Each knob at each of its limits or options. */
  extremeSettings(): LearnerTrial[] {
    return this.scenario.knobs.flatMap((knob) =>
      getKnobExtremes(knob).map((value) => ({ variant: { knobs: { [knob.id]: value } }, commands: [] })),
    );
  }

  /** One to three faults or button presses. Two trials in three also change some settings. */
  randomTrial(seed: number): LearnerTrial {
    const { scenario, messages } = this;
    const random = createRandom(seed);
    const pick = <T>(items: readonly T[]) => items[random(items.length)] as T;
    const { downtimeUs, delayUs } = getFaultDefaults(scenario);
    const knobs: Record<string, Scalar> = {};
    if (random(3) > 0)
      for (const knob of scenario.knobs) if (random(3) === 0) knobs[knob.id] = pick(getKnobExtremes(knob));

    const createFault = (): readonly TimedCommand[] => {
      const target = pick<EntryOf<'sent'> | undefined>(messages);
      const at = random(6) === 0 ? 0 : (target?.at ?? 0) + pick([1, random(delayUs)]);
      const node = pick(scenario.nodes).id;
      const [a, b] = pick(scenario.links)?.between ?? [node, node];
      const links = getNodeLinks(scenario, a, b).slice(random(4) === 0 ? 1 : 0);
      const now = (command: Command): TimedCommand[] => [{ at, command }];
      const endAt: Micros = at + pick([0, downtimeUs, random(3 * downtimeUs)]);
      const withRepair = (command: Command, repair: Command, isRepaired = random(2) === 0) => [
        ...now(command),
        ...(isRepaired ? [{ at: endAt, command: repair }] : []),
      ];
      const onMessage = (): readonly TimedCommand[] => {
        if (!target) return [];
        const { from, to, kind, nth } = target;
        const message = { from, to, kind, nth };
        const verb = pick(['drop', 'duplicate', 'hold', 'delay'] as const);
        return [
          { at: target.at, command: verb === 'delay' ? { verb, message, byUs: delayUs } : { verb, message } },
        ];
      };
      const pressButton = (): readonly TimedCommand[] => {
        const action = pick(scenario.actions);
        if (!action) return [];
        return getActionCommands(action).map(({ afterUs, command }) => ({ at: at + afterUs, command }));
      };
      return pick([
        () => getFaultCommands(scenario, node, pick(NODE_FAULTS), at),
        () => withRepair({ verb: 'crash', node, disk: 'kept' }, { verb: 'restart', node }, true),
        () => withRepair({ verb: 'crash', node, disk: 'lost' }, { verb: 'restart', node }, true),
        () => withRepair({ verb: 'cut', links }, { verb: 'heal', links }),
        () => withRepair({ verb: 'pause', node }, { verb: 'resume', node }),
        () => now({ verb: 'rule', links, rules: pick([{ loss: 0.5 }, { loss: 1 }, { delayUs }]) }),
        () =>
          now(
            pick([
              { verb: 'slow', node, factor: 4 },
              { verb: 'clock', node, stepUs: pick([-1, 1]) * delayUs },
            ]),
          ),
        onMessage,
        pressButton,
      ])();
    };
    const commands = Array.from({ length: 1 + random(3) }, createFault)
      .flat()
      .filter(({ at }) => at <= scenario.stop.atUs)
      .sort((first, second) => first.at - second.at);
    return { variant: Object.keys(knobs).length > 0 ? { knobs } : {}, commands };
  }
}
