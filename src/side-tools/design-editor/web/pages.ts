import { createElement } from 'react';
import type { ToolPages } from '#/web/router/tool-pages';

export const pages: ToolPages = {
  async load() {
    const { DesignPage } = await import('#/web/pages/design/DesignPage');
    return { element: createElement(DesignPage) };
  },
};
