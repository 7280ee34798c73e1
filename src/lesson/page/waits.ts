/** What Play waits for where the prediction comes first, from the first moment of the page on. */

import type { Waits } from '#/figure';

const whys = {
  answer: 'What do you think will happen? Answer first.',
  confidence: 'Say how sure you are first.',
};

/** Until the question is there, nobody can skip it: what is pressed before is kept until then. */
export const waitsFor = (what: keyof typeof whys, skip = () => {}): Waits => ({ why: whys[what], skip });
