/**
 * 1.0.0 didn't record whether a win was unaided, and its puzzles may have been retired since. Its work keeps the
 * grade that 1.1.0 gave it, when a failed design still counted as help.
 */

/** The Defends of 1.0.0 in which some design holds. Never change this list. */
const DEFEND_IDS: ReadonlySet<string> = new Set([
  'act-as-one-copy',
  'cancel-in-time',
  'cheap-live-map',
  'count-each-sale',
  'divide-the-workers',
  'fast-menu',
  'fix-the-cache',
  'fix-the-key',
  'flaky-or-dead',
  'fresh-and-fast',
  'grow-and-go-viral',
  'just-strong-enough',
  'keep-the-last-write',
  'one-pizza',
  'one-table',
  'reconnect',
  'recover',
  'rename-the-field',
  'safe-failover',
  'size-the-buffer',
  'still-waiting',
  'tune-the-monitor',
  'two-changes',
]);

/**
 * Returns true if a play that 1.0.0 saved records no hint and no failed design. Its dilemmas asked for no prediction,
 * and all their designs fail, so only hints count there.
 * @param win The best win, if any. In a Defend, it lists the designs up to the first that held.
 */
export function wasUnaidedInFirstRelease(id: string, win: readonly string[] | null, hints: number): boolean {
  const hasFailedDesign = DEFEND_IDS.has(id) && win !== null && win.length > 1;
  return hints === 0 && !hasFailedDesign;
}
