/** How progress is kept just now, and what of that a learner should know. */

export interface Keeping {
  /** Whether anything outlasts this page. */
  readonly lasts: boolean;
  /** What reads progress could not be fetched, so nothing is written over what is there. */
  readonly unread: boolean;
  /** There is progress of a newer lab. */
  readonly newer: boolean;
  /** What had no room any more. */
  readonly full: 'runs' | 'all' | null;
  /** The names of texts that could not be read whole. */
  readonly aside: readonly string[];
  /** What stands where progress is written can be neither read nor moved out of the way: nothing is written. */
  readonly blocked: boolean;
}

export const allWell: Keeping = {
  lasts: true,
  unread: false,
  newer: false,
  full: null,
  aside: [],
  blocked: false,
};

export function troubleOf({ lasts, unread, newer, full, aside, blocked }: Keeping): string | null {
  const said: string[] = [];
  if (!lasts) {
    said.push(
      'This browser does not let the lab keep anything. Your progress lasts until you close this page; save it as a file to take it with you.',
    );
  }
  if (unread) {
    said.push(
      'What this browser keeps of your progress could not be read this time. Nothing of it was changed; reload the page to try again.',
    );
  }
  if (newer) {
    said.push(
      'This browser also keeps progress from a newer version of the lab. It was left as it is. Reload the page to get the newer version.',
    );
  }
  if (aside.length > 0) {
    said.push(
      'Part of your progress could not be read. Everything else is here, and the unreadable part is kept as it was. Download it, or try again after the lab has been updated.',
    );
  }
  if (newer && blocked) {
    said.push(
      'What you do now lasts until you close this page; save your progress as a file to take it with you.',
    );
  } else if (blocked) {
    said.push(
      'There is no room to put it aside, so what you do now lasts until you close this page. Download the unreadable part and delete it here to make room.',
    );
  }
  if (full === 'runs') {
    said.push(
      'This browser has no room left for more saved runs. Your answers are kept, but new runs last only until you close this page. Export your progress to a file, then delete the saved runs to make room.',
    );
  }
  if (full === 'all') {
    said.push(
      'This browser has no room left for your progress. What you do now lasts until you close this page. Export your progress to a file, then delete the saved runs to make room.',
    );
  }
  return said.length > 0 ? said.join(' ') : null;
}
