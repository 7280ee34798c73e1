import { type ComponentProps, useMemo } from 'react';
import { RUN_TO_END } from '#/engine/cards/by-hand/referee';
import { DarePanel } from '#/web/cards/dare/DarePanel';
import { parseDareHash } from '#/web/cards/dare/dare-link';
import { toRuling, useReferee } from '#/web/cards/dare/use-referee';
import { useHash } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Notice, Status } from '#/web/ui';

/** A dare as a page. If the address spells out legal moves that break a promise, it replays those instead. */
export function LinkedDare(props: Omit<ComponentProps<typeof DarePanel>, 'sent' | 'renderTitle'>) {
  const hash = useHash();
  const { attack } = useMemo(() => parseDareHash(hash), [hash]);
  const { program } = props.loaded;
  const input = useMemo(
    () => (attack && !attack.includes(RUN_TO_END) ? { program, ids: attack.filter(Boolean) } : null),
    [program, attack],
  );
  const { result, isPending } = useReferee('replayAttack', input);
  const { position, isTooLarge } = toRuling(result);
  if (isPending) return <Status>Checking the attack in this link…</Status>;
  const sent = position?.broken.length ? position : null;
  return (
    <>
      {attack && !sent && (
        <Notice tone="warning" isAnnounced>
          {isTooLarge
            ? 'The attack in this link is too large to check.'
            : 'The attack in this link is cut short, damaged or out of date. You can still attack the design yourself.'}
        </Notice>
      )}
      <DarePanel
        key={`${props.loaded.dare.id} ${hash}`}
        {...props}
        sent={sent}
        renderTitle={(title) => <PageTitle>{title}</PageTitle>}
      />
    </>
  );
}
