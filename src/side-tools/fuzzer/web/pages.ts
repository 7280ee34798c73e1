import { createElement } from 'react';
import { loadProtocol } from '#/protocols/load-protocol';
import type { ToolPages } from '#/web/router/tool-pages';

const FIRST_SCENARIO = 'raft-row';

export const pages: ToolPages = {
  async load() {
    const [{ FuzzPage }, { loadContent }] = await Promise.all([
      import('./FuzzPage'),
      import('#/web/pages/lab/load-content'),
    ]);
    const content = await loadContent();
    const scenario = content.scenarios[FIRST_SCENARIO];
    if (!scenario) throw new Error(`The fuzzer opens with the scenario ${FIRST_SCENARIO}, which is missing.`);
    const initialSystem = { scenario, module: await loadProtocol(scenario.protocol) };
    return { element: createElement(FuzzPage, { initialSystem, content }) };
  },
};
