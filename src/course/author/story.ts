/** The runs that a page shows: one told in steps, or two side by side. */

import type { Authored, Beat, World } from '../schema/lesson';

/** The story: one world's run, told in steps. */
export const tell = (variant: World, beats: readonly Authored<Beat>[]) => ({ variant, beats });

/** The run plays until this happens: `step('The receipt is lost', { type: 'dropped' }).says('…')`. */
export const step = (title: string, until: Authored<Beat>['until']) => ({
  says: (caption: string) => ({ title, until, caption }),
});

/** `compare('No retry', world.lost, 'One retry', world.retried).differs('in the second run, the browser asks again')`. */
export const compare = (leftName: string, left: World, rightName: string, right: World) => ({
  differs: (differs: string) => ({ left, right, names: { left: leftName, right: rightName }, differs }),
});
