import { useState } from 'react';
import type { NodeId } from '#/engine/sim';
import type { Run } from '../run';

export type SectionId = 'timeline' | 'events' | 'state' | 'checks' | 'failures' | 'runs' | 'settings';

interface DetailsState {
  readonly isOpen: boolean;
  readonly section: SectionId;
  /** The node whose state is shown, or null for the first. */
  readonly nodeId: NodeId | null;
  readonly showsAllEvents: boolean;
}

export interface DetailsControls extends DetailsState {
  update(changes: Partial<DetailsState>): void;
  close(): void;
}

/** Holds the state of a figure's Details drawer, which remembers its section while it is closed. */
export function useDetails(run: Run, startsOpen: boolean): DetailsControls {
  const [state, setState] = useState<DetailsState>({
    isOpen: startsOpen,
    section: 'timeline',
    nodeId: null,
    showsAllEvents: false,
  });
  const update = (changes: Partial<DetailsState>) => setState((previous) => ({ ...previous, ...changes }));

  return {
    ...state,
    update,
    close() {
      update({ isOpen: false });
      run.select(null);
    },
  };
}
