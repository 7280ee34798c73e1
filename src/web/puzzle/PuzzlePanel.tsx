import type { BreakPuzzle, DefendPuzzle, LivePuzzle } from '#/course/schema/puzzle';
import { BreakPanel } from './break/BreakPanel';
import { DefendPanel } from './defend/DefendPanel';
import { ActiveRegion } from './frame/ActiveRegion';
import { LivePanel } from './live/LivePanel';
import type { PuzzlePanelProps } from './puzzle-panel-props';

/** Passes `loaded` on unchanged, because a copy would make a harder goal play its run again after each save. */
function renderPanel(props: PuzzlePanelProps) {
  switch (props.loaded.puzzle.kind) {
    case 'live':
      return <LivePanel {...(props as PuzzlePanelProps<LivePuzzle>)} />;
    case 'break':
      return <BreakPanel {...(props as PuzzlePanelProps<BreakPuzzle>)} />;
    case 'defend':
      return <DefendPanel {...(props as PuzzlePanelProps<DefendPuzzle>)} />;
  }
}

export const PuzzlePanel = (props: PuzzlePanelProps) => (
  <ActiveRegion key={props.loaded.puzzle.id}>{renderPanel(props)}</ActiveRegion>
);
