/** Keeps the learner's moves in the address, so that reload, Back, a bookmark and a copied address all have them. */

import { useEffect, useState } from 'react';
import { useHash } from '#/web/router';

/** Returns the part of a fragment that names the scenario or the run. */
export const omitMoves = (hash: string): string => hash.replace(/#?&move=.*/, '');

/** An empty `move` stands for none, where a link's own moves have been removed. */
function readMoveIds(hash: string): string[] | null {
  const ids = new URLSearchParams(hash).getAll('move');
  return ids.length > 0 ? ids.filter((id) => id !== '') : null;
}

/**
 * @param runHash The fragment to which the moves belong, without any.
 * @returns The unchecked ids, which are null until the run has been changed, and their setter.
 */
export function useAddressMoves(runHash: string) {
  const hash = useHash();
  const [moveIds, setMoveIds] = useState<readonly string[] | null>(() => readMoveIds(hash));
  useEffect(() => {
    if (omitMoves(hash) === runHash) setMoveIds(readMoveIds(hash));
  }, [hash, runHash]);

  function change(ids: readonly string[]): void {
    setMoveIds(ids);
    const query = new URLSearchParams((ids.length > 0 ? ids : ['']).map((id) => ['move', id]));
    try {
      history.replaceState(history.state, '', `${runHash || '#'}&${query}`);
    } catch {
      // Safari limits how often the address changes, which a held arrow key can exceed.
    }
  }
  return [moveIds, change] as const;
}
