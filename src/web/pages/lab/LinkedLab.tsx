/** The Lab's panel with a link's run, or with a scenario from its start. Reload and Back keep the learner's changes. */

import { useMemo } from 'react';
import { createLabSystem, type LinkedRun } from '#/course/lab/lab-system';
import type { ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { LabPanel } from '#/web/lab/LabPanel';
import type { LabPart } from '#/web/lab/lab-parts';
import { useSiteUrl } from '#/web/pages/puzzles/use-site-url';
import { ActiveRegion } from '#/web/puzzle/frame/ActiveRegion';
import { Button, ErrorBoundary, Notice } from '#/web/ui';
import { useAddressMoves } from './use-address-moves';

export interface OpenedRun {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly link?: LinkedRun | undefined;
  /** Says how the run differs from the link's, if that no longer replays. */
  readonly difference?: string | undefined;
}

interface LinkedLabProps {
  /** Give the component a new key with each new run. */
  run: OpenedRun;
  /** The address's fragment, to which the changes belong. */
  hash: string;
  hidden?: readonly LabPart[] | undefined;
  /** Waits for Play, also at the start of a run. */
  isPaused?: boolean;
}

export function LinkedLab({
  run: { scenario, module, link, difference },
  hash,
  hidden,
  isPaused,
}: LinkedLabProps) {
  const system = useMemo(() => createLabSystem(scenario, module, link), [scenario, module, link]);
  const [changedIds, onChange] = useAddressMoves(hash);
  const moveIds = changedIds ?? system.linked?.moveIds ?? [];
  const getUrl = useSiteUrl();
  const startUs = scenario.tryStartUs ?? 0;
  const atUs = Math.max(startUs, link?.cursor.at ?? 0);
  return (
    <>
      {difference && (
        <Notice
          tone="warning"
          title="This run can’t be repeated exactly in this version of Faultline"
          isAnnounced
        >
          {difference}
        </Notice>
      )}
      <ErrorBoundary
        resetKey={moveIds.join()}
        fallback={({ message, retry }) => (
          <Notice
            tone="error"
            title="This system can’t run with these settings"
            isAnnounced
            actions={
              <>
                <Button onClick={retry}>Try again</Button>
                {moveIds.length > 0 && <Button onClick={() => onChange(moveIds.slice(0, -1))}>Undo</Button>}
              </>
            }
          >
            {message}
          </Notice>
        )}
      >
        <ActiveRegion>
          <LabPanel
            scenario={scenario}
            module={module}
            system={system}
            moveIds={moveIds}
            onChange={onChange}
            cue={{ atUs, isPaused: isPaused || atUs > startUs }}
            getUrl={getUrl}
            hidden={hidden}
          />
        </ActiveRegion>
      </ErrorBoundary>
    </>
  );
}
