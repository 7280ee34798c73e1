/** Nora orders over a café's Wi-Fi, and the learner controls the router. */

import { ms, param, range, slider, type Variant } from '#/course/author';
import scenario from '#/protocols/orders/scenarios/network-is-secure';

export default scenario;

export const withBitSlider = {
  ...scenario,
  playbackUsPerSecond: 60 * ms,
  knobs: [
    ...scenario.knobs,
    slider('bit', 'Flip bit 1–8', param('flippedBit'), range(0, 8, 1), {
      default: 0,
      help: 'Counted from the left. At 0, no bit is flipped.',
    }),
  ],
};

const PROTECTIONS = ['encrypt', 'mac', 'certificate'] as const;
export type Protection = (typeof PROTECTIONS)[number];

export const withAttack = (attack: string, ...protections: readonly Protection[]): Variant => ({
  knobs: { attack, ...Object.fromEntries(PROTECTIONS.map((id) => [id, protections.includes(id)])) },
});

export const noAttack = withAttack('none', 'encrypt');
/** The default: the order is only encrypted, and the router flips a bit. */
export const bitFlipped: Variant = {};
export const bitFlippedWithOnlyMac = withAttack('flip', 'mac');
export const impersonated = withAttack('impersonate', 'encrypt', 'mac');
export const impersonatedWithCertificate = withAttack('impersonate', 'encrypt', 'mac', 'certificate');

export const replayed = withAttack('copy', 'encrypt', 'mac', 'certificate');

/** The router passes a first order on, and flips a bit in a second one. */
export const secondOrderFlipped = (...protections: readonly Protection[]): Variant => ({
  ...withAttack('each in turn', ...protections),
  workload: [
    { id: 'first-order', at: 10 * ms, node: 'phone', op: { f: 'order', value: 1 } },
    { id: 'second-order', at: 600 * ms, node: 'phone', op: { f: 'order', value: 1 } },
  ],
});

/** All three protections are on, but Sam remembers no IDs. */
export const withoutIds = (attack: string): Variant => ({
  ...withAttack(attack, ...PROTECTIONS),
  params: { deduplication: 'never' },
});
