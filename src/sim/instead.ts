/** What to say after "there is no X called Y": the one that was probably meant, and all there are. */

/** Beyond this many a list helps nobody. */
const MOST_LISTED = 40;

export function insteadOf(wrong: string, known: readonly string[]): string {
  const near = nearest(wrong, known);
  const listed = known.slice(0, MOST_LISTED).join(', ');
  const more = known.length > MOST_LISTED ? ` and ${known.length - MOST_LISTED} more` : '';
  return `${near === null ? '' : ` Did you mean ${near}?`} There are: ${listed || 'none'}${more}.`;
}

/** The name that a slip of the hand turns into the wrong one; null where none is near. */
export function nearest(wrong: string, known: readonly string[]): string | null {
  const said = wrong.slice(0, 80).toLowerCase();
  let best: string | null = null;
  let least = Math.floor(said.length / 3) + 1;
  for (const name of known) {
    const away = distance(said, name.toLowerCase());
    // With every letter another it is another name.
    if (away >= Math.max(said.length, name.length)) continue;
    if (away < least || (away === least && best === null)) {
      best = name;
      least = away;
    }
  }
  return best;
}

/** How many letters are to be put in, left out, replaced, or swapped with their neighbour. */
function distance(a: string, b: string): number {
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1] ? 0 : 1;
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      next.push(
        Math.min(
          (row[j] as number) + 1,
          (next[j - 1] as number) + 1,
          (row[j - 1] as number) + same,
          swapped ? (before[j - 2] as number) + 1 : Number.MAX_SAFE_INTEGER,
        ),
      );
    }
    before = row;
    row = next;
  }
  return row[b.length] as number;
}
