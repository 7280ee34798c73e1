/**
 * One scenario in a frame on somebody else's page, or the run that the address holds after `#s=`. The address's `?hide=log,knobs` says which parts to leave out,
 * `?lock` that nothing may be done to the run. A word that is no part of a figure is passed over.
 */
import { useEffect, useMemo, useState } from 'react';
import { type FigurePart, figureParts } from '#/figure';
import { Bench, openLinkInWorker } from '#/labs';
import type { ProtocolModule } from '#/protocols';
import type { Opened } from '#/scenario/link/open';
import type { Scenario } from '#/scenario/schema/scenario';
import { Notice } from '#/ui';
import { useHash, useSearch } from '../router';
import { PageTitle } from '../shell/PageTitle';

interface EmbedProps {
  scenario: Scenario;
  module: ProtocolModule;
}

export function Embed({ scenario, module }: EmbedProps) {
  const search = useSearch();
  const { hide, locked } = useMemo(() => flagsOf(search), [search]);
  const sent = useSent(scenario);
  const run = sent !== 'none' && sent !== 'opening' && sent.ok ? sent : null;
  return (
    <>
      <PageTitle className="visually-hidden">{scenario.title}</PageTitle>
      {sent !== 'none' && sent !== 'opening' && !sent.ok && (
        <Notice tone="warning" title="The run in this link cannot be shown">
          {sent.reason} Here is the scenario from its beginning.
        </Notice>
      )}
      {sent === 'opening' ? (
        // Not the untouched scenario: it would be taken for the run that was sent.
        <p role="status">Opening the run from the link…</p>
      ) : (
        <Bench
          key={run?.payload.digest}
          scenario={scenario}
          module={module}
          size="lesson"
          hide={hide}
          locked={locked}
          {...(run && {
            steps: run.payload.steps,
            opening: run.payload.cursor,
            variant: run.payload.variant ?? NONE,
          })}
        />
      )}
    </>
  );
}

const NONE = {};

/** The run of this scenario that the address holds, if it holds one. */
function useSent(scenario: Scenario): Opened | 'none' | 'opening' {
  const hash = useHash();
  const [sent, setSent] = useState<{ hash: string; opened: Opened } | null>(null);
  const asked = hash.includes('s=');
  useEffect(() => {
    if (!asked) return;
    let gone = false;
    const catalogue = { lessons: [], scenarios: { [scenario.name]: scenario } };
    void openLinkInWorker(hash, catalogue).then((opened) => gone || setSent({ hash, opened }));
    return () => {
      gone = true;
    };
  }, [asked, hash, scenario]);
  if (!asked) return 'none';
  return sent?.hash === hash ? sent.opened : 'opening';
}

export function flagsOf(search: string): { hide: readonly FigurePart[]; locked: boolean } {
  const flags = new URLSearchParams(search);
  const wanted = (flags.get('hide') ?? '').split(',').slice(0, 40);
  return { hide: figureParts.filter((part) => wanted.includes(part)), locked: flags.has('lock') };
}
