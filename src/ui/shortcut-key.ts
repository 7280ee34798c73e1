/**
 * Returns the lower-case key to compare with a letter shortcut, on any keyboard layout.
 *
 * Latin layouts (AZERTY, QWERTZ, Dvorak) use the character that was typed. Other scripts use the QWERTY letter of the
 * physical key, which is also printed on such keyboards.
 */
export function getShortcutKey({ key, code }: Pick<KeyboardEvent, 'key' | 'code'>): string {
  // An input method reports "Process" in place of the character.
  const isNonLatin = key === 'Process' || /[^\p{Script=Latin}\p{Script=Common}]/u.test(key);
  const physicalLetter = isNonLatin ? /^Key([A-Z])$/.exec(code)?.[1] : undefined;
  return (physicalLetter ?? key).toLowerCase();
}
