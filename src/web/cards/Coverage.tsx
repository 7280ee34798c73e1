import type { DesignVerdict } from '#/engine/cards/judge-promises';
import { Disclosure } from '#/web/ui';

/** What a verdict covers, and what it assumes. */
export function Coverage({ verdict }: { verdict: DesignVerdict }) {
  return (
    <Disclosure summary="What the search covered">
      <p>{verdict.coverage.join(' ')}</p>
    </Disclosure>
  );
}
