/** The state of progress storage. */

export interface StorageStatus {
  /** False if storage is unavailable, so that progress is lost when the page closes. */
  readonly isPersistent: boolean;
  /** True if the parser could not be loaded. Nothing is written in that case. */
  readonly parserFailed: boolean;
  /** True if storage holds progress from a newer version of the app. */
  readonly hasNewerVersion: boolean;
  /** Set when storage is full: `runs` if only merged runs are not being saved, `all` if nothing is. */
  readonly overflow: 'runs' | 'all' | null;
  /** True if there are saved runs, which can be deleted to make room. */
  readonly hasRuns: boolean;
  /** Keys of values that could not be fully parsed. */
  readonly quarantinedKeys: readonly string[];
  /**
   * True if the current key holds a value that cannot be parsed or quarantined. Nothing is written in that
   * case.
   */
  readonly isBlocked: boolean;
}

export const healthyStatus: StorageStatus = {
  isPersistent: true,
  parserFailed: false,
  hasNewerVersion: false,
  overflow: null,
  hasRuns: false,
  quarantinedKeys: [],
  isBlocked: false,
};

/** Says in one sentence what isn't being saved, or returns null if everything is. */
export function formatSaveFailure({
  isPersistent,
  parserFailed,
  overflow,
  isBlocked,
}: StorageStatus): string | null {
  if (!isPersistent || parserFailed || isBlocked || overflow === 'all')
    return 'This browser can’t save your progress. It lasts until you close or reload this page.';
  return overflow && 'This browser is nearly full. Your answers are still saved.';
}

/** Describes storage problems for the learner, or returns null if there are none. */
export function formatStorageWarning({
  isPersistent,
  parserFailed,
  hasNewerVersion,
  overflow,
  hasRuns,
  quarantinedKeys,
  isBlocked,
}: StorageStatus): string | null {
  const sentences: string[] = [];
  if (!isPersistent) {
    sentences.push(
      'This browser does not let Faultline keep anything. Your progress lasts until you close this page; save it as a file to take it with you.',
    );
  }
  if (parserFailed) {
    sentences.push(
      'What this browser keeps of your progress could not be read this time. Nothing of it was changed; reload the page to try again.',
    );
  }
  if (hasNewerVersion) {
    sentences.push(
      'This browser also keeps progress from a newer version of Faultline. It was left as it is. Reload the page to get the newer version.',
    );
  }
  if (quarantinedKeys.length > 0) {
    sentences.push(
      'Part of your progress could not be read. Everything else is here, and the unreadable part is kept as it was. Download it, or try again after Faultline has been updated.',
    );
  }
  if (hasNewerVersion && isBlocked) {
    sentences.push(
      'What you do now lasts until you close this page; save your progress as a file to take it with you.',
    );
  } else if (isBlocked) {
    sentences.push(
      'There is no room to put it aside, so what you do now lasts until you close this page. Download the unreadable part and delete it here to make room.',
    );
  }
  if (overflow === 'runs')
    sentences.push('This browser has no room left to update your saved runs. Your answers are kept.');
  if (overflow === 'all') {
    sentences.push(
      'This browser has no room left for your progress. What you do now lasts until you close this page.',
    );
  }
  if (overflow !== null) {
    sentences.push(
      hasRuns
        ? 'Export your progress to a file, then delete the saved runs to make room.'
        : 'Export your progress to a file to keep it.',
    );
  }
  return sentences.length > 0 ? sentences.join(' ') : null;
}
