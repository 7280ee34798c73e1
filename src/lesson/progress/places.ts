/**
 * The names under which progress lies in the browser. Each version writes under a name of its own and only reads the
 * older ones, so that a tab that still runs an older lab, and one that already runs a newer, never write over each other.
 */

import { VERSION } from './progress';

/** Every name begins like this; versions 0 and 1 wrote here. */
export const OLD_KEY = 'faultline.progress';
export const KEY = `${OLD_KEY}.${VERSION}`;
/** What could not be read whole is put here, and stays until the learner deletes it. */
export const ASIDE_KEY = `${OLD_KEY}.unreadable`;

export function isOfNewerLab(name: string): boolean {
  const version = /^\.(\d+)$/.exec(name.slice(OLD_KEY.length))?.[1];
  return name.startsWith(OLD_KEY) && version !== undefined && Number(version) > VERSION;
}
