/** How an author's page is divided: from one second-level heading to the next. */

import { isValidElement, type ReactNode } from 'react';

export function sections(nodes: readonly ReactNode[]): ReactNode[][] {
  const found: ReactNode[][] = [[]];
  for (const node of nodes) {
    if (isValidElement(node) && node.type === 'h2') found.push([]);
    found.at(-1)?.push(node);
  }
  return found.filter((section) => section.length > 0);
}
