import { createElement } from 'react';
import type { ToolPages } from '#/web/router/tool-pages';

export const pages: ToolPages = {
  async load(path) {
    if (path === 'teach/') {
      const { TeachPage } = await import('./TeachPage');
      return { element: createElement(TeachPage) };
    }
    const { AssignmentPage } = await import('./AssignmentPage');
    return {
      title: 'Assignment',
      description: 'Lessons, puzzles and exercises on distributed systems, chosen by your teacher.',
      element: createElement(AssignmentPage),
    };
  },
};
