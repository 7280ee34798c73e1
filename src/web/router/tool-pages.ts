import type { ReactElement } from 'react';

interface ToolPage {
  readonly element: ReactElement;
  /** Defaults to the tool's name. */
  readonly title?: string;
  /** Defaults to the tool's description. */
  readonly description?: string;
}

/**
 * What a side tool's `web/pages.ts` exports as `pages`. Every visit loads that file, so it imports the pages on
 * demand. Paths are relative to the base, such as 'history/'.
 */
export interface ToolPages {
  /** Loads the page at one of the tool's addresses in `SIDE_TOOLS`. */
  load(path: string): Promise<ToolPage>;
}
