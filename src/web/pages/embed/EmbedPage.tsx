/**
 * A figure for embedding in an iframe. Shows a scenario, or the run in `#s=`. `?hide=log,knobs` hides parts
 * of the figure (unknown names are ignored), and `?lock` disables faults.
 */
import { useEffect, useMemo, useState } from 'react';
import type { ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { OpenLinkResult } from '#/engine/share-links/open';
import { FIGURE_PARTS, type FigurePart } from '#/web/figure';
import { FallbackNotice } from '#/web/pages/lab/playground/FallbackNotice';
import { openLinkInWorker } from '#/web/pages/lab/playground/open-link';
import { ScenarioFigure } from '#/web/pages/lab/playground/ScenarioFigure';
import { useHash, useSearch } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Notice } from '#/web/ui';

interface EmbedProps {
  scenario: Scenario;
  module: ProtocolModule;
}

export function EmbedPage({ scenario, module }: EmbedProps) {
  const search = useSearch();
  const { hide, locked } = useMemo(() => parseFlags(search), [search]);
  const linkResult = useSharedRun(scenario);
  const result = typeof linkResult === 'string' ? null : linkResult;
  const failure = result?.ok === false ? result : null;
  const payload = result?.ok ? result.payload : failure?.fallback?.payload;
  return (
    <>
      <PageTitle className="visually-hidden">{scenario.title}</PageTitle>
      {failure?.fallback && <FallbackNotice fallback={failure.fallback} />}
      {failure && !failure.fallback && (
        <Notice tone="warning" title="The run in this link cannot be shown">
          {failure.reason} Here is the scenario from its beginning.
        </Notice>
      )}
      {linkResult === 'opening' ? (
        // Don't show the default run, which could be mistaken for the shared one.
        <p role="status">Opening the run from the link…</p>
      ) : (
        <ScenarioFigure
          key={payload?.digest}
          scenario={scenario}
          module={module}
          size="lesson"
          hide={hide}
          locked={locked}
          {...(payload && {
            steps: payload.steps,
            opening: payload.cursor,
            variant: payload.variant ?? DEFAULT_VARIANT,
          })}
        />
      )}
    </>
  );
}

const DEFAULT_VARIANT = {};

/** Opens the run in the URL hash, if there is one. */
function useSharedRun(scenario: Scenario): OpenLinkResult | 'none' | 'opening' {
  const hash = useHash();
  const [linkResult, setLinkResult] = useState<{ hash: string; result: OpenLinkResult } | null>(null);
  const hasLink = hash.includes('s=');
  useEffect(() => {
    if (!hasLink) return;
    let isCancelled = false;
    const content = { lessons: [], scenarios: { [scenario.name]: scenario } };
    void openLinkInWorker(hash, content).then((result) => isCancelled || setLinkResult({ hash, result }));
    return () => {
      isCancelled = true;
    };
  }, [hasLink, hash, scenario]);
  if (!hasLink) return 'none';
  return linkResult?.hash === hash ? linkResult.result : 'opening';
}

function parseFlags(search: string): { hide: readonly FigurePart[]; locked: boolean } {
  const flags = new URLSearchParams(search);
  const names = (flags.get('hide') ?? '').split(',').slice(0, 40);
  return { hide: FIGURE_PARTS.filter((part) => names.includes(part)), locked: flags.has('lock') };
}
