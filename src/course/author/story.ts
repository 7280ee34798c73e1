import type { Authored, Variant } from '#/engine/scenario/builders/authored';
import type { StoryStep } from '../schema/lesson';

/** Defines a lesson's story: the default run, narrated in steps. `variant` must be empty. */
export const defineStory = (variant: Variant, steps: readonly Authored<StoryStep>[]) => ({
  variant,
  steps,
});

/**
 * Builds a story step, which plays until the pattern matches.
 * @example step('The receipt is lost', { type: 'dropped' }, { asks: 'Was the card charged?' }).caption('…')
 */
export const step = (
  title: string,
  until: Authored<StoryStep>['until'],
  options: Pick<Authored<StoryStep>, 'pointsAt' | 'asks' | 'answers' | 'afterUs'> = {},
) => ({
  caption: (caption: string) => ({ title, until, caption, ...options }),
});
