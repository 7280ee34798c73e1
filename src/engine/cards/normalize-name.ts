/** Keeps a name from changing the direction of the sentences around it, wherever they are shown. */

/** The blocks that Unicode reserves for right-to-left scripts. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

export const removeBidiControls = (name: string): string => name.replace(/\p{Bidi_Control}/gu, '');

/**
 * Removes a name's own direction controls. If it has right-to-left letters, puts it between the invisible U+2068 and
 * U+2069, which are `<bdi>` for plain text. Doing it twice changes nothing more.
 */
export function normalizeName(name: string): string {
  const visible = removeBidiControls(name);
  return RIGHT_TO_LEFT.test(visible) ? `\u2068${visible}\u2069` : visible;
}
