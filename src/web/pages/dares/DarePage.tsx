import { useMemo } from 'react';
import { type Dare, getProgressId } from '#/course/cards/dares/dare';
import { type LoadedDare, loadDare } from '#/course/cards/dares/dare-play';
import { PREPARED_DARES } from '#/course/cards/dares/prepared-dares';
import { getPreparedDarePath } from '#/web/cards/dare/dare-link';
import { findPlace } from '#/web/pages/puzzles/puzzle-list';
import { Link } from '#/web/router';
import { DareFrame } from './DareFrame';
import { SavedDare } from './SavedDare';

export const findPreparedDare = (id: string) => PREPARED_DARES.find((dare) => dare.id === id);

/** One of the prepared dares. */
export function DarePage({ dare }: { dare: Dare }) {
  const loaded = useMemo(() => loadDare(dare) as LoadedDare, [dare]);
  const { next, listPath } = findPlace(getProgressId(dare));
  return (
    <DareFrame listPath={listPath} links={<Link to={next.to}>Skip</Link>}>
      <SavedDare loaded={loaded} darePath={getPreparedDarePath(dare)} next={next} />
    </DareFrame>
  );
}
