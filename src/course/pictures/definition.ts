/**
 * What the builder of a kind returns, and the options that all kinds share.
 *
 * A builder passes `definePicture` its controls and a `draw` function. `createControl('handle', …)` adds something to
 * drag, and `createStepControl` steps through a run. To show all outcomes at once, loop over `positions` in `draw`. To
 * compute in the browser, put the input in the frame, and the function in a module that imports no simulator.
 */

import type { Status } from '#/engine/results/result';
import type { Authored, Variant } from '#/engine/scenario/builders/authored';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Check } from '../schema/claim';
import type { ScenarioRunner } from '../verify/scenario-runner';
import type { ComputedPicture, PictureVerdict } from './computed-picture';
import type { Controls, Values } from './controls';
import type { PictureRun } from './picture-run';

/** Verifies part of a caption. */
export interface PictureCheck<V = Readonly<Record<string, unknown>>> {
  /** Selects positions by the controls' values. A control that is left out has every value. */
  readonly at?: { readonly [Name in keyof V]?: V[Name] | readonly V[Name][] };
  /** Selects positions by a condition, which must hold at one or more. */
  readonly where?: (values: V) => boolean;
  /** Selects a run by its label, if a frame has several. */
  readonly of?: string;
  /** `run.hasStatus` tests the status that the picture shows. Without a run, only it and `run.counts` apply. */
  readonly expect: readonly Authored<Check>[];
  /** Holds at exactly this many of the selected positions. Defaults to all of them. */
  readonly count?: number;
}

export interface PictureOptions<V> {
  /** The claim under the picture. `checks` must cover each outcome and number in it. */
  readonly caption: string;
  readonly checks: readonly PictureCheck<NoInfer<V>>[];
  /** Judges each run by these properties of its spec alone, as when a timeout is beside the point. */
  readonly properties?: readonly string[];
  /** The name of one of the lesson's `extraScenarios`, which the Lab must list too. In a guide, any of the Lab's. Defaults to the lesson's scenario. */
  readonly extraScenario?: string;
}

/**
 * The bold sentence and its reason. The status is never written by hand, but `neutral` leaves out the tick beside bad
 * news that the spec allows.
 */
export type Wording = readonly [headline: string, reason?: string, look?: 'neutral'];

export const toVerdict = (status: Status, [headline, reason = '', look]: Wording): PictureVerdict => ({
  status: status === 'ok' && look === 'neutral' ? 'running' : status,
  headline,
  reason,
});

/** A value, or a function that gives it. */
export type Dynamic<T, Args extends readonly unknown[]> = T | ((...args: Args) => T);

export const resolve = <T, Args extends readonly unknown[]>(value: Dynamic<T, Args>, ...args: Args): T =>
  typeof value === 'function' ? (value as (...args: Args) => T)(...args) : value;

/** A frame before it is reduced to JSON. */
export interface FrameSource<Drawing> {
  readonly drawing: Drawing;
  readonly verdict: PictureVerdict;
  /** The runs that the frame shows. Each gets a lab link, and the checks apply to each. */
  readonly runs?: readonly PictureRun[];
  /** Numbers from a checker, a tally or a formula, which `run.counts` can test. */
  readonly numbers?: Readonly<Record<string, number>>;
}

export interface PictureContext<V> {
  readonly runner: ScenarioRunner;
  /** The controls' values at every position. */
  readonly positions: readonly V[];
  /** Simulates a variant, or returns the cached run. */
  readonly simulate: (variant: Variant, label?: string, commands?: readonly TimedCommand[]) => PictureRun;
}

interface KindOptions<Kind extends string, C extends Controls, Shared, Drawing> {
  readonly kind: Kind;
  /** The author's controls, and the kind's own handle or steps. */
  readonly controls: C;
  /** True if an outcome is calculated instead of simulated. The caption must then say "formula". */
  readonly isFormula?: boolean;
  /** `shared` and each `drawing` must be plain JSON. */
  draw(context: PictureContext<Values<C>>): {
    readonly shared: Shared;
    getFrame(values: Values<C>): FrameSource<Drawing>;
  };
}

export interface PictureDefinition<Kind extends string = string, Shared = unknown, Drawing = unknown>
  extends KindOptions<Kind, Controls, Shared, Drawing>,
    PictureOptions<Values<Controls>> {}

/** The computed form of a builder's pictures: `Computed<typeof crashPoint>`. */
export type Computed<Builder extends (options: never) => unknown> =
  ReturnType<Builder> extends PictureDefinition<infer Kind, infer Shared, infer Drawing>
    ? ComputedPicture<Kind, Shared, Drawing>
    : never;

/** Combines an author's options with a kind's drawing. Nothing is simulated until the picture is computed. */
export function definePicture<Kind extends string, C extends Controls, Shared, Drawing>(
  options: Omit<PictureOptions<unknown>, 'checks'> & { readonly checks: readonly object[] },
  kind: KindOptions<Kind, C, Shared, Drawing>,
): PictureDefinition<Kind, Shared, Drawing> {
  return { ...options, ...kind } as unknown as PictureDefinition<Kind, Shared, Drawing>;
}
