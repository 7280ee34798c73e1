/** A camera streams pictures of the oven to Sam's tablet, slightly faster than the link can carry them. */

import { second, set, type Variant } from '#/course/author';

export { default } from '#/protocols/live-updates/scenarios/bandwidth-is-infinite';

// The default: 150 kB per picture.
export const largePictures: Variant = {};
export const withPictures = (kB: number): Variant => ({ knobs: { picture: kB } });
export const withBuffer = (buffer: number): Variant => ({ knobs: { buffer } });
export const shortBuffer = withBuffer(6);

/** The time in which the camera takes four pictures of 250 kB. */
export const BURST = { from: 20.5 * second, until: 24.5 * second };
export const withBurst = (normalKB: number): Variant => ({
  ...withPictures(normalKB),
  script: [
    { at: BURST.from, command: set('pictureBytes', 250_000) },
    { at: BURST.until, command: set('pictureBytes', 1000 * normalKB) },
  ],
});

/** The pictures grow from 100 kB to 300 kB for a while. */
const withZoom = (kBPerSecond: number, startSeconds: number, seconds = 10): Variant => ({
  knobs: { link: kBPerSecond, picture: 100 },
  script: [
    { at: startSeconds * second, command: set('pictureBytes', 300_000) },
    { at: (startSeconds + seconds) * second, command: set('pictureBytes', 100_000) },
  ],
});
export const earlyZoom = withZoom(200, 20);
export const lateZoom = withZoom(200, 70);
export const zoomWithoutHeadroom = withZoom(100, 20);
export const longZoom = withZoom(200, 10, 30);

export const withBandwidth = (kBPerSecond: number): Variant => ({
  knobs: { link: kBPerSecond, picture: 200 },
});
