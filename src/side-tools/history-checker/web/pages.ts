import { createElement } from 'react';
import type { ToolPages } from '#/web/router/tool-pages';

export const pages: ToolPages = {
  async load() {
    const { HistoryPage } = await import('#/web/pages/lab/history/HistoryPage');
    return { element: createElement(HistoryPage) };
  },
};
