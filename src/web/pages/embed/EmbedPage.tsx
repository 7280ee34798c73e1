/**
 * The Lab's panel, for embedding in an iframe. Shows a scenario, or the run in `#s=`. `?hide=log,knobs` hides parts of
 * it (unknown names are ignored), and `?lock` hides all that would change the run.
 */

import { useMemo } from 'react';
import { LAB_PARTS, type LabPart } from '#/web/lab/lab-parts';
import { LinkedLab, type OpenedRun } from '#/web/pages/lab/LinkedLab';
import { omitMoves } from '#/web/pages/lab/use-address-moves';
import { useOpenedRun } from '#/web/pages/lab/use-opened-run';
import { useHash, useSearch } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Notice, Status } from '#/web/ui';
import styles from './Embed.module.css';

const LOCKED_PARTS: readonly LabPart[] = ['faults', 'controls', 'knobs'];

function listHiddenParts(search: string): LabPart[] {
  const flags = new URLSearchParams(search);
  const names = [...(flags.get('hide') ?? '').split(',', 40), ...(flags.has('lock') ? LOCKED_PARTS : [])];
  return LAB_PARTS.filter((part) => names.includes(part));
}

export function EmbedPage(own: Pick<OpenedRun, 'scenario' | 'module'>) {
  const { scenario } = own;
  const hidden = listHiddenParts(useSearch());
  const hash = omitMoves(useHash());
  const linkHash = hash.includes('s=') ? hash : null;
  const content = useMemo(() => ({ lessons: [], scenarios: { [scenario.name]: scenario } }), [scenario]);
  const opened = useOpenedRun(linkHash, content);
  return (
    <div className={styles.run}>
      <PageTitle className="visually-hidden">{scenario.title}</PageTitle>
      {opened && 'reason' in opened && (
        <Notice tone="warning" title="The run in this link cannot be shown">
          {opened.reason} Here is the scenario from its beginning.
        </Notice>
      )}
      {linkHash && !opened ? (
        <Status>Opening the run from the link…</Status>
      ) : (
        <LinkedLab
          key={linkHash}
          run={opened && 'module' in opened ? opened : own}
          hash={hash}
          hidden={hidden}
          isPaused
        />
      )}
    </div>
  );
}
