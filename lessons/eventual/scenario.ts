import { cut, ms, type Variant } from '#/course/author';
import { phoneLinks } from '#/protocols/register/scenarios/eventual';

export { default } from '#/protocols/register/scenarios/eventual';

export const offline: Variant = {};
export const brieflyOffline: Variant = { knobs: { offline: 1 } };
/** Kim's phone stays offline until the run ends. */
export const staysOffline: Variant = { script: [{ at: 4600 * ms, command: cut(phoneLinks) }] };

/** Kim is online at 2.5 s, but her phone doesn't resend its list until 3 s. */
export const backBeforeHam: Variant = { knobs: { offline: 2 } };
export const hamAfterSync: Variant = { knobs: { offline: 2, sam: 4 } };
export const hamFirst: Variant = { knobs: { offline: 2, sam: 0.5 } };
