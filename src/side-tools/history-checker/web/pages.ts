import { createElement } from 'react';
import type { ToolPages } from '#/web/router/tool-pages';

export const pages: ToolPages = {
  async load() {
    const { HistoryPage } = await import('./HistoryPage');
    return { element: createElement(HistoryPage) };
  },
};
