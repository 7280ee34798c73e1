import { useEffect, useState } from 'react';
import type { NodeId } from '#/engine/sim';
import type { Run } from '../run';

export type SectionId = 'timeline' | 'events' | 'state' | 'checks' | 'failures' | 'runs' | 'settings';

interface DetailsState {
  readonly isOpen: boolean;
  /** True if the drawer also covers the stage. */
  readonly isExpanded: boolean;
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
export function useDetails(run: Run): DetailsControls {
  const [state, setState] = useState<DetailsState>({
    isOpen: false,
    isExpanded: false,
    section: 'timeline',
    nodeId: null,
    showsAllEvents: false,
  });
  const update = (changes: Partial<DetailsState>) => setState((previous) => ({ ...previous, ...changes }));

  // Uncover the stage when playback starts, for example from a cell of the failure table.
  useEffect(() => {
    if (!state.isExpanded) return;
    let { mode } = run.store.getState();
    return run.store.subscribe(() => {
      const wasPlaying = mode === 'playing';
      ({ mode } = run.store.getState());
      if (mode === 'playing' && !wasPlaying) setState((previous) => ({ ...previous, isExpanded: false }));
    });
  }, [run, state.isExpanded]);

  return {
    ...state,
    update,
    close() {
      update({ isOpen: false, isExpanded: false });
      run.select(null);
    },
  };
}
