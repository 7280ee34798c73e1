import { ASSUMPTIONS, formatRemainingRisk, listBounds } from '#/engine/designs/format-report';
import type { Program } from '#/engine/designs/program';
import type { DesignReport } from '#/engine/designs/search/check-design';
import { Disclosure } from '#/web/ui';

/** What "it holds" covers, and what it assumes. */
export function Coverage({ program, report }: { program: Program; report: DesignReport }) {
  return (
    <Disclosure summary="What the attack covered">
      <p>
        {[
          'Every order of events, with crashes, slow steps, and lost or late messages.',
          formatRemainingRisk(report),
          ...listBounds(program, report),
          'It assumed this:',
          ...ASSUMPTIONS,
        ].join(' ')}
      </p>
    </Disclosure>
  );
}
