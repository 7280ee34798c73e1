import { useEffect, useState } from 'react';
import { DARES_TITLE, type Dare } from '#/course/cards/dares/dare';
import { Link } from '#/web/router';
import { getPreparedDarePath } from '../dare/dare-link';
import styles from './DareOffer.module.css';

/** Links to the dares that a brief prepares for. They load on demand, so that a lesson's download doesn't grow. */
export function DareOffer({ briefId }: { briefId: string }) {
  const [dares, setDares] = useState<readonly Dare[]>([]);
  useEffect(() => {
    import('#/course/cards/dares/prepared-dares').then(
      ({ PREPARED_DARES }) => setDares(PREPARED_DARES.filter((dare) => dare.briefId === briefId)),
      // A dare's page needs the same chunk, so its link wouldn't open either.
      () => setDares([]),
    );
  }, [briefId]);
  return dares.map((dare) => (
    <p key={dare.id} className={styles.offer}>
      {`${DARES_TITLE} Judge another design: `}
      <Link to={getPreparedDarePath(dare)}>{dare.title}</Link>
    </p>
  ));
}
