/** The panel on which puzzles are played. It stores nothing: pages pass the saved play in. */

export { Panel } from './Panel';
export { PlayStage } from './PlayStage';
export { PuzzlePanel } from './PuzzlePanel';
