/** The design in the address, from a brief. Without a design, the page lists the prepared dares. */

import { useEffect, useState } from 'react';
import { DARES_TITLE } from '#/course/cards/dares/dare';
import { useHash } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { Notice } from '#/web/ui';
import { DareFrame } from './DareFrame';
import { DareList } from './DareList';
import { type OpenedLink, openDareLink } from './open-dare-link';
import { SavedDare } from './SavedDare';

export function SharedDarePage() {
  const hash = useHash();
  const [settled, setSettled] = useState<{ hash: string; link: OpenedLink }>();
  useEffect(() => {
    if (hash) void openDareLink(hash).then((link) => hash === location.hash && setSettled({ hash, link }));
  }, [hash]);
  const link = settled?.hash === hash ? settled.link : undefined;
  return (
    <DareFrame>
      {typeof link === 'object' ? (
        <SavedDare {...link} />
      ) : (
        <>
          <PageHeader title={DARES_TITLE}>Would you approve it in a review?</PageHeader>
          {link && (
            <Notice tone="warning" isAnnounced title="This link can’t be opened">
              {link}
            </Notice>
          )}
          {hash && !link ? <p>Loading the cards…</p> : <DareList />}
        </>
      )}
    </DareFrame>
  );
}
