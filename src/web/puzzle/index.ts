/** The panel on which puzzles are played. It stores nothing: pages pass the saved play in. */

export { Panel, Verdict } from './Panel';
export { PlayStage } from './PlayStage';
export { PuzzlePanel } from './PuzzlePanel';
export type { PuzzlePanelProps } from './puzzle-panel-props';
