/** The panel on which questions are answered. It stores nothing: pages pass the saved responses in. */

export { QuestionPanel } from './QuestionPanel';
export type { SavedResponses } from './question-panel-props';
