/** The Lab page: the start page, or the scenario or shared run that the URL's hash names. */

import { lazy, Suspense, useState } from 'react';
import { useHash } from '#/web/router';
import { Status } from '#/web/ui';
import { LabStart } from './LabStart';
import { omitMoves } from './use-address-moves';

const LabRun = lazy(async () => {
  const [{ LabRun: Run }, content] = await Promise.all([
    import('./LabRun'),
    import('./load-content').then(({ loadContent }) => loadContent()),
  ]);
  return { default: ({ hash }: { hash: string }) => <Run content={content} hash={hash} /> };
});

const namesRun = (hash: string) => /[#&](s|scenario)=/.test(hash);

export function LabPage() {
  const hash = omitMoves(useHash());
  const [runHash, setRunHash] = useState(namesRun(hash) ? hash : '');
  // Other hashes, such as the skip link's, leave the page as it is.
  if (hash !== runHash && (hash === '' || namesRun(hash))) setRunHash(hash);
  if (runHash === '') return <LabStart />;
  return (
    <Suspense fallback={<Status>Opening the run…</Status>}>
      <LabRun hash={runHash} />
    </Suspense>
  );
}
