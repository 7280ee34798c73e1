/** The labs: the sandbox, the history lab and the chaos search, and the development gallery. */

export { Chaos } from './chaos/Chaos';
export { Gallery } from './gallery/Gallery';
export { HistoryLab } from './history/HistoryLab';
export { openLinkInWorker } from './sandbox/open-link';
export { Sandbox, type SavedRunStore } from './sandbox/Sandbox';
export { ScenarioFigure } from './sandbox/ScenarioFigure';
