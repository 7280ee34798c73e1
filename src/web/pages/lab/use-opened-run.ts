/** Opens the scenario (`#scenario=…`) or the shared run (`#s=…`) in a fragment. */

import { useEffect, useState } from 'react';
import { type Content, findScenario } from '#/course/parse-content';
import { type LinkFailure, rejectUnknownScenario } from '#/engine/share-links/open';
import { loadProtocol } from '#/protocols/load-protocol';
import type { OpenedRun } from './LinkedLab';
import { openLinkInWorker } from './open-link';
import { loadPuzzleScenario } from './puzzle-scenarios';

export type OpenFailure = Pick<LinkFailure, 'reason' | 'unknownScenario'>;

const LOAD_FAILURE = {
  reason: 'This system could not be loaded. Check your connection and reload the page.',
};

async function openHash(hash: string, content: Content): Promise<OpenedRun | OpenFailure> {
  const [, name] = /^#scenario=([a-z0-9-]{1,60})$/.exec(hash) ?? [];
  if (name) {
    const scenario = findScenario(content, name) ?? (await loadPuzzleScenario(name));
    return scenario
      ? { scenario, module: await loadProtocol(scenario.protocol) }
      : rejectUnknownScenario(name);
  }
  const result = await openLinkInWorker(hash, content);
  if (result.ok) return { scenario: result.scenario, module: result.module, link: result.payload };
  if (!result.fallback) return result;
  const { scenario, payload, description } = result.fallback;
  return {
    scenario,
    module: await loadProtocol(scenario.protocol),
    link: payload ?? undefined,
    difference: description,
  };
}

/**
 * @param hash Null opens nothing.
 * @returns Null until the fragment has been opened, because an earlier run could be mistaken for its own.
 */
export function useOpenedRun(hash: string | null, content: Content): OpenedRun | OpenFailure | null {
  const [opened, setOpened] = useState<{ hash: string; result: OpenedRun | OpenFailure }>();
  useEffect(() => {
    if (hash === null) return;
    let isCurrent = true;
    void openHash(hash, content)
      .catch(() => LOAD_FAILURE)
      .then((result) => isCurrent && setOpened({ hash, result }));
    return () => {
      isCurrent = false;
    };
  }, [hash, content]);
  return opened?.hash === hash ? opened.result : null;
}
