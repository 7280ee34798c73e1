/** What the orders promise, asked of what each screen has shown so far. */

import type { View } from '#/sim';
import { of } from '../by-role';
import type { Property } from '../module';
import { follows, type Post, postsAt, same } from './post';

export const screensIn = (view: View): readonly (readonly Post[])[] => of(view, 'screen').map(postsAt);

/** Whether one of two screens shows the beginning of what the other shows. */
const agree = (a: readonly Post[], b: readonly Post[]): boolean =>
  a.every((post, i) => b[i] === undefined || same(post, b[i]));

/**
 * Everybody's own post comes after what they had seen, and its call ends once they see it. So a run in which this holds is
 * sequentially consistent, and one in which it does not is not.
 */
export const oneOrder: Property = {
  words: 'All screens show the posts in the same order, though some may be late.',
  holds(view) {
    const screens = screensIn(view);
    return screens.every((a, i) => screens.slice(i + 1).every((b) => agree(a, b)));
  },
};

/** Of what a screen shows, the first post whose writer had seen something that was not there yet. */
export const tooEarly = (posts: readonly Post[]): Post | undefined =>
  posts.find((post, i) => !follows(post, posts.slice(0, i)));

export const causesFirst: Property = {
  words: 'No screen shows a reply before the post it replies to.',
  holds: (view) => screensIn(view).every((posts) => tooEarly(posts) === undefined),
};
