/** Reads the order of a lesson's puzzles from the source of its `lesson.mdx`. */

/** Lists the ids of the puzzles that a page places. */
export const listPlacedIds = (mdxSource: string): readonly string[] =>
  mdxSource.match(/(?<=<(?:Opening\s+puzzle|Puzzle\s+id)=["'])[^"']+/g) ?? [];

/** Sorts puzzles as the page does. Those that it doesn't place come last, in their own order. */
export function sortByPlacement<Entry extends { readonly puzzle: { readonly id: string } }>(
  entries: readonly Entry[],
  mdxSource: string,
): readonly Entry[] {
  const ids = [...listPlacedIds(mdxSource), ...entries.map(({ puzzle }) => puzzle.id)];
  return entries.toSorted((a, b) => ids.indexOf(a.puzzle.id) - ids.indexOf(b.puzzle.id));
}
