/** "Did you mean…?" hints for errors about unknown names. */

const MAX_LISTED_NAMES = 40;

/** Returns a hint to append to an error, such as " Did you mean bob? There are: alice, bob." */
export function formatSuggestion(input: string, knownNames: readonly string[]): string {
  const closest = findClosestName(input, knownNames);
  const nameList = knownNames.slice(0, MAX_LISTED_NAMES).join(', ');
  const moreSuffix =
    knownNames.length > MAX_LISTED_NAMES ? ` and ${knownNames.length - MAX_LISTED_NAMES} more` : '';
  return `${closest === null ? '' : ` Did you mean ${closest}?`} There are: ${nameList || 'none'}${moreSuffix}.`;
}

/** Returns the known name that `input` is most likely a typo of, or null if none is close. */
export function findClosestName(input: string, knownNames: readonly string[]): string | null {
  const normalized = input.slice(0, 80).toLowerCase();
  let best: string | null = null;
  let bestDistance = Math.floor(normalized.length / 3) + 1;
  for (const name of knownNames) {
    const distance = editDistance(normalized, name.toLowerCase());
    // Skip names that have no characters in common with the input.
    if (distance >= Math.max(normalized.length, name.length)) continue;
    if (distance < bestDistance || (distance === bestDistance && best === null)) {
      best = name;
      bestDistance = distance;
    }
  }
  return best;
}

/** The Damerau–Levenshtein distance (optimal string alignment). */
export function editDistance(a: string, b: string): number {
  let previousRow: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const cost = a[i - 1] === b[j - 1] ? 0 : 1;
      const isTransposition = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      next.push(
        Math.min(
          (row[j] as number) + 1,
          (next[j - 1] as number) + 1,
          (row[j - 1] as number) + cost,
          isTransposition ? (previousRow[j - 2] as number) + 1 : Number.MAX_SAFE_INTEGER,
        ),
      );
    }
    previousRow = row;
    row = next;
  }
  return row[b.length] as number;
}
