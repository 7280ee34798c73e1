/** The addresses of dares. This module needs no interpreter. */

/**
 * Returns the site path that dares a colleague to break a design. The brief comes last, so that a link that is cut
 * short can't open another design.
 * @param design Its id, from `formatArrangement`.
 */
export const getDarePath = (briefId: string, design: string): string =>
  `/dare/#${new URLSearchParams({ design, brief: briefId })}`;

export const getPreparedDarePath = ({ id }: { readonly id: string }): string => `/dare/${id}/`;

/** Adds the ids of an attack's moves to a dare's path. */
export const getAttackPath = (darePath: string, moveIds: readonly string[]): string =>
  `${darePath}${darePath.includes('#') ? '&' : '#'}${new URLSearchParams({ attack: moveIds.join(' ') })}`;

/** Reads the fragment of a dare's address. It checks nothing. */
export function parseDareHash(hash: string) {
  const fields = new URLSearchParams(hash.slice(1));
  return {
    briefId: fields.get('brief'),
    design: fields.get('design'),
    attack: fields.get('attack')?.split(' '),
  };
}
