/** Reads the order of a lesson's puzzles, and their stills, from the source of its `lesson.mdx`. */

/** Lists the ids of the puzzles that a page places. */
export const listPlacedIds = (mdxSource: string): readonly string[] =>
  mdxSource.match(/(?<=<(?:Opening\s+puzzle|Puzzle\s+id)=["'])[^"']+/g) ?? [];

/** Lists the stills in a puzzle's explanation: each caption, after the title of its trial if it names one. */
export function listStillCaptions(mdxSource: string, puzzleId: string): readonly string[] {
  const explanation = mdxSource.split(`<Explanation of="${puzzleId}"`)[1]?.split('</Explanation>')[0] ?? '';
  return (explanation.match(/<Still\s[\s\S]*?\/>/g) ?? []).map((tag) =>
    [/trial="([^"]*)"/, /caption="([^"]*)"/].flatMap((pattern) => pattern.exec(tag)?.[1] ?? []).join(': '),
  );
}

/** Sorts puzzles as the page does. Those that it doesn't place come last, in their own order. */
export function sortByPlacement<Entry extends { readonly puzzle: { readonly id: string } }>(
  entries: readonly Entry[],
  mdxSource: string,
): readonly Entry[] {
  const ids = [...listPlacedIds(mdxSource), ...entries.map(({ puzzle }) => puzzle.id)];
  return entries.toSorted((a, b) => ids.indexOf(a.puzzle.id) - ids.indexOf(b.puzzle.id));
}
