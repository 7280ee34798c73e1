import { BreakPanel } from './BreakPanel';
import { DefendPanel } from './DefendPanel';
import type { PuzzlePanelProps } from './puzzle-panel-props';

export function PuzzlePanel(props: PuzzlePanelProps) {
  const { puzzle } = props.loaded;
  return puzzle.kind === 'break' ? (
    <BreakPanel key={puzzle.id} {...props} loaded={{ ...props.loaded, puzzle }} />
  ) : (
    <DefendPanel key={puzzle.id} {...props} loaded={{ ...props.loaded, puzzle }} />
  );
}
