/** What the puzzles, the timeline and the sandbox share. */

import { run } from '#/course/author';

export const hasBobAdopted = run.has({ type: 'sent', from: 'bob', kind: 'accept', contains: 'Ann' });
export const isSoldTwice = run.violates('one value is chosen');
export const isUnsold = run.hasFacts({ chosen: [] });
export const soldTwice = { when: [isSoldTwice], text: 'Sold twice', status: 'violated' } as const;
export const unsold = { when: [isUnsold], text: 'Not sold', status: 'degraded' } as const;
export const hasCrashed = (node: string) => run.has({ type: 'crashed', node });

export const slowAnn = ['delay S1 ann 50ms', 'delay ann S2 50ms', 'delay ann S3 50ms'];
