/** What a lesson's `pictures.ts` exports for a `<Still>`. */

import type { Authored } from '#/engine/scenario/builders/authored';
import type { Condition } from '../schema/puzzle';

/** Verifies one claim of a still's caption. */
interface StillCheck {
  /** The caption's words for the claim. In order, the quotes of a still's checks make up its whole caption. */
  readonly quote: string;
  /** Selects a frame by its trial's title, if the still has several. Defaults to all of them. */
  readonly of?: string;
  /** Judged on the run that is shown. `now` is the moment that is drawn. */
  readonly expect: readonly Authored<Condition>[];
}

export interface StillDefinition {
  readonly kind: 'still';
  readonly checks: readonly StillCheck[];
}

/** Defines the checks of the `<Still>` that has this export's name. Its run and its caption come from the page. */
export const still = (options: Omit<StillDefinition, 'kind'>): StillDefinition => ({
  kind: 'still',
  ...options,
});

export const isStillDefinition = (value: unknown): value is StillDefinition => Object(value).kind === 'still';
