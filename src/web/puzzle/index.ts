/** The panel on which puzzles are played. It stores nothing: pages pass the saved play in. */

export { PuzzlePanel } from './PuzzlePanel';
export { DecidingEvent, PlayStage } from './stages/PlayStage';
