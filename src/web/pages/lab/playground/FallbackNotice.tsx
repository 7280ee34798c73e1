/** Says that the run on screen only approximates the one in the link. */

import type { ReactNode } from 'react';
import type { LinkFallback } from '#/engine/share-links/adapt-run';
import { Notice } from '#/web/ui';

export function FallbackNotice({ fallback, children }: { fallback: LinkFallback; children?: ReactNode }) {
  return (
    <Notice
      tone="warning"
      title="This link’s run can’t be repeated exactly in this version of Faultline"
      live="polite"
    >
      <p>
        {fallback.description} {children}
      </p>
    </Notice>
  );
}
