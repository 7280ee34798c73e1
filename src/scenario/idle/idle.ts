/**
 * Settings that change nothing in a run as it is set now, and what to do first so that they do. Nobody has to write this
 * down: the run is compared with others that differ in one setting, or in that and in what might wake it.
 */

import type { ProtocolModule } from '#/protocols';
import { KernelError, type View, type WorldConfig } from '#/sim';
import { worldConfig } from '../build';
import { everything, type Offer } from '../everything';
import { knobCommand, knobIn, type Scalar } from '../knobs';
import { resultAt } from '../result';
import type { Knob, Scenario, Variant } from '../schema/scenario';
import { otherValues } from './values';
import { both, lossOf, pressOf, settingsOf, type Waker } from './wakers';
import { alike, type Watched, watched } from './watched';

export interface IdleQuestion {
  readonly scenario: Scenario;
  /** As the run was opened, without what has been set since. */
  readonly variant?: Variant;
  readonly knobs?: Readonly<Record<string, Scalar>>;
  /** What was done by hand. */
  readonly script?: Variant['script'];
}

/** In events. A page has no time for more; a test may have. */
export interface Patience {
  /** Of a longer run it is known what nobody looks at, and no more. */
  readonly compared: number;
  /** What may wake a setting shows by then, or is not worth waiting for. */
  readonly tried: number;
}
const OF_A_PAGE: Patience = { compared: 100_000, tried: 20_000 };
const MOST_WATCHED = 3_000_000;
/** Only in runs as short as these two things are tried together. */
const MOST_PAIRED = 300;

export class IdleSettings {
  private readonly scenario: Scenario;
  private readonly offer: Offer;
  private readonly set: Variant;
  private readonly run: Watched;
  private readonly own: ReadonlySet<string>;
  private readonly wakers: readonly Waker[];
  private readonly tries = new Map<Waker, Watched | null>();

  constructor(
    { scenario, variant = {}, knobs = {}, script = [] }: IdleQuestion,
    private readonly module: ProtocolModule,
    private readonly patience = OF_A_PAGE,
  ) {
    this.scenario = scenario;
    this.own = new Set(scenario.knobs.map(({ id }) => id));
    this.offer = everything(scenario, module, variant);
    this.set = {
      ...variant,
      knobs: { ...variant.knobs, ...knobs },
      script: [...(variant.script ?? []), ...script],
    };
    this.run = watched(this.worldOf(this.set), module.protocol, MOST_WATCHED);
    this.wakers = [
      ...scenario.knobs.flatMap((knob) => settingsOf(knob, this.set)),
      ...scenario.actions.map((action) => pressOf(action, scenario)),
      lossOf(scenario),
      // Of the lab's own sliders one value, since there are many.
      ...this.knobs
        .filter(({ id, bind }) => !this.own.has(id) && 'param' in bind)
        .flatMap((knob) =>
          settingsOf(knob, this.set).slice(0, typeof knob.default === 'number' ? 1 : undefined),
        ),
    ];
  }

  /** All that the lab shows, in its order. */
  get knobs(): readonly Knob[] {
    return this.offer.scenario.knobs;
  }

  /** Whether it changes nothing in this run; false also where the run is too long to say. */
  isIdle(knob: Knob): boolean {
    const { run } = this;
    const isKnown = this.isLeftAlone(knob, run) ? run.isWhole : run.digests.length <= this.patience.compared;
    return isKnown && !this.matters(knob, this.set, run);
  }

  /** What to do so that an idle one matters, as in "raise “Requests lost”"; null where nothing was found. */
  first(knob: Knob): string | null {
    const isOwn = this.own.has(knob.id);
    // The lab has the same rules for every direction of every link: too many to look for what would wake each.
    if ('links' in knob.bind && !isOwn) return null;
    const wakes = (waker: Waker): boolean => {
      if (waker.sets.includes(knob.id)) return false;
      const variant = waker.in(this.set);
      const run = this.tries.get(waker) ?? this.tried(variant);
      this.tries.set(waker, run);
      return run !== null && this.matters(knob, variant, run);
    };
    const found = this.wakers.find(wakes);
    if (found || !isOwn || this.run.digests.length > MOST_PAIRED) return found?.says ?? null;
    const own = this.wakers.filter(({ sets }) => sets.every((id) => this.own.has(id)));
    for (const [i, one] of own.entries()) {
      for (const other of own.slice(i + 1)) {
        const pair = both(one, other);
        if (new Set(pair.sets).size === pair.sets.length && wakes(pair)) return pair.says;
      }
    }
    return null;
  }

  private worldOf(variant: Variant): WorldConfig {
    return worldConfig(this.scenario, this.module, this.offer.inWorld(variant));
  }

  /** Null where the world can't be made, or its engine can't go on. */
  private tried(variant: Variant): Watched | null {
    return unlessStopped(() => watched(this.worldOf(variant), this.module.protocol, this.patience.tried));
  }

  /** Whether nothing in a run asks for what a knob sets. */
  private isLeftAlone({ bind }: Knob, { params, ways }: Watched): boolean {
    if ('links' in bind) return !bind.links.some(({ from, to }) => ways.has(`${from} ${to}`));
    if (!('param' in bind) || params.has(bind.param)) return false;
    // What goes wrong by itself may depend on it, too.
    return !(this.scenario.script ?? []).some((item) => 'only' in item && item.only?.param === bind.param);
  }

  /** Whether any value of a knob makes another run, or lets the figure say something else of the same one. */
  private matters(knob: Knob, variant: Variant, run: Watched): boolean {
    const isLeftAlone = this.isLeftAlone(knob, run);
    const said = this.said(run.view, run);
    return otherValues(knob, knobIn(knob, variant.knobs)).some((value) => {
      if (isLeftAlone) return said !== this.said(withParam(run.view, knob, value), run);
      const knobs = { ...variant.knobs, [knob.id]: value };
      const view = unlessStopped(() => alike(this.worldOf({ ...variant, knobs }), this.module.protocol, run));
      return view === 'other' || (view !== null && said !== this.said(view, run));
    });
  }

  private said(view: View, { operations }: Watched): string {
    const result = resultAt(this.scenario, this.module, { view, operations, metrics: null });
    return JSON.stringify([result, this.module.merged?.(view)]);
  }
}

/** What tells of a run may look at a parameter that no node has looked at. */
function withParam(view: View, knob: Knob, value: Scalar): View {
  const command = 'param' in knob.bind ? knobCommand(knob, value) : null;
  if (command?.verb !== 'set') return view;
  return { ...view, params: { ...view.params, [command.param]: command.value } };
}

function unlessStopped<T>(run: () => T): T | null {
  try {
    return run();
  } catch (error) {
    if (error instanceof KernelError) return null;
    throw error;
  }
}
