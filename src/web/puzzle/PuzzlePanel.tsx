import { BreakPanel } from './break/BreakPanel';
import { DefendPanel } from './defend/DefendPanel';
import { ActiveRegion } from './frame/ActiveRegion';
import { LivePanel } from './live/LivePanel';
import type { PuzzlePanelProps } from './puzzle-panel-props';

function renderPanel(props: PuzzlePanelProps) {
  const { puzzle } = props.loaded;
  switch (puzzle.kind) {
    case 'live':
      return <LivePanel {...props} loaded={{ ...props.loaded, puzzle }} />;
    case 'break':
      return <BreakPanel {...props} loaded={{ ...props.loaded, puzzle }} />;
    case 'defend':
      return <DefendPanel {...props} loaded={{ ...props.loaded, puzzle }} />;
  }
}

export const PuzzlePanel = (props: PuzzlePanelProps) => (
  <ActiveRegion key={props.loaded.puzzle.id}>{renderPanel(props)}</ActiveRegion>
);
