/** Progress as files of the learner's own. */

import { learnersProgress } from './use-progress';

/** Gives the browser a text to save as a file. */
export function downloadText(name: string, text: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'application/json' }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

/** All of it, as a file that can be imported again. */
export const downloadProgress = (): void =>
  downloadText('faultline-progress.json', learnersProgress().exported());
