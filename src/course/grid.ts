/**
 * Deciding the cells of a grid. A run says which switches anybody has looked at. Two choices that agree on all of those
 * live through the same run, so one run decides many cells. `isWhole` runs every cell all the same, which tests do.
 */

import type { ProtocolModule } from '#/protocols';
import { finish } from '#/scenario/finish';
import { resultAt } from '#/scenario/result';
import type { Scenario, Variant } from '#/scenario/schema/scenario';
import type { GridSpec } from './schema/grid';

export interface GridCell {
  /** The properties that don't hold. */
  readonly broken: readonly string[];
  /** The result sentence of the run. */
  readonly says: string;
}

/** The switches that are on. */
export type Choice = readonly string[];

interface Decided {
  readonly choice: Choice;
  readonly lookedAt: readonly string[];
  readonly cell: GridCell;
}

export class Grid {
  private readonly decided = new Map<string, Decided[]>();
  /** How many runs it has taken so far. */
  runs = 0;

  constructor(
    private readonly scenario: Scenario,
    private readonly module: ProtocolModule,
    readonly spec: GridSpec,
    private readonly isWhole = false,
  ) {}

  /** The world of a cell, to be played. */
  variant(choice: Choice, world: string): Variant {
    const switches = this.spec.switches.map((id) => [id, choice.includes(id)] as const);
    return { knobs: { ...Object.fromEntries(switches), [this.spec.worlds.knob]: world } };
  }

  /** A cell that is decided already; null if it needs a run. */
  known(choice: Choice, world: string): GridCell | null {
    const same = (one: Decided) =>
      (this.isWhole ? this.spec.switches : one.lookedAt).every(
        (id) => one.choice.includes(id) === choice.includes(id),
      );
    return this.decided.get(world)?.find(same)?.cell ?? null;
  }

  cell(choice: Choice, world: string): GridCell {
    const known = this.known(choice, world);
    if (known) return known;
    const run = finish(this.scenario, this.module, this.variant(choice, world));
    const params = new Set(this.module.looksAt?.(run.trace) ?? []);
    const lookedAt = this.spec.switches.filter((id) => {
      const bind = this.scenario.knobs.find((knob) => knob.id === id)?.bind;
      return !this.module.looksAt || !bind || !('param' in bind) || params.has(bind.param);
    });
    const broken = this.spec.properties.flatMap(({ property }) =>
      this.module.properties[property]?.holds(run.view, run.operations) ? [] : [property],
    );
    const cell = { broken, says: resultAt(this.scenario, this.module, run)?.says ?? '' };
    this.decided.set(world, [...(this.decided.get(world) ?? []), { choice, lookedAt, cell }]);
    this.runs++;
    return cell;
  }

  /** In how many worlds a choice is met. */
  met(choice: Choice): number {
    return this.spec.worlds.values.filter((world) => this.cell(choice, world).broken.length === 0).length;
  }
}

/** Every choice there is, the smallest first. */
export function choicesOf(switches: readonly string[]): readonly Choice[] {
  const all = Array.from({ length: 1 << switches.length }, (_, bits) =>
    switches.filter((_id, i) => ((bits >> i) & 1) === 1),
  );
  return all.sort((a, b) => a.length - b.length);
}
