/** Recognises what the progress holds of the sandboxes, with which lessons ended up to 4.0. */

/** The ids of the harder goals that sandboxes had up to 3.2. */
const HARDER_GOAL_IDS = ['sandbox-1', 'sandbox-2', 'retry-in-silence', 'unconfirmed-price'];

/** True for the play of a round or a harder goal. Its key starts with the id of one of its lesson's puzzles. */
export function isRoundKey(key: string): boolean {
  const [, name = ''] = key.split('/');
  return name.startsWith('round ') || HARDER_GOAL_IDS.includes(name);
}

/** True for any play of a sandbox. */
export const isSandboxKey = (key: string): boolean => isRoundKey(key) || key.endsWith('/free play');
