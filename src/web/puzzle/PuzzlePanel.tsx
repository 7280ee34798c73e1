import { ActiveRegion } from './ActiveRegion';
import { BreakPanel } from './BreakPanel';
import { DefendPanel } from './DefendPanel';
import { LivePanel } from './LivePanel';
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
