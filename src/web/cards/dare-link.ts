/** The addresses of dares. This module needs no interpreter. */

/**
 * Returns the site path that dares a colleague to break a design.
 * @param design Its id, from `formatArrangement`.
 */
export const getDarePath = (briefId: string, design: string): string =>
  `/dare/#${new URLSearchParams({ design, brief: briefId })}`;
