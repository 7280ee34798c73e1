/** What the asker has come to know: who answered, and from whom it hears nothing. */

import type { View } from '#/sim';
import { of } from '../by-role';
import type { Teller } from '../telling';
import type { AskerState, Peer } from './index';

const peersOf = (view: View): [string, Peer][] =>
  Object.entries((of(view, 'asker')[0]?.state as unknown as AskerState | null)?.peers ?? {});

const silent = (view: View): string[] =>
  peersOf(view).flatMap(([name, peer]) => (peer.silentUs > 0 ? [name] : []));

/** The names the asker has heard nothing from, or that all answered. */
export function heard(view: View): string {
  const quiet = silent(view);
  return quiet.length === 0 ? 'all answer' : `nothing from ${quiet.join(', ')}`;
}

export const heardFrom: Teller = {
  outcomes: {
    'nothing asked': { says: 'Nothing has been asked yet.', tone: 'plain' },
    asked: { says: '{asker} has asked {peers}, and waits.', tone: 'waiting' },
    answered: { says: '{peers} answered, so {asker} knows what is running.', tone: 'good' },
    silence: { says: '{asker} hears nothing from {peers}, and can’t tell why.', tone: 'apart' },
  },
  read({ view }) {
    const asker = of(view, 'asker')[0]?.id ?? 'The asker';
    const peers = peersOf(view);
    const names = (those: readonly string[]) => ({ asker, peers: those.join(' and ') });
    const quiet = silent(view);
    if (peers.length === 0) return { outcome: 'nothing asked' };
    if (quiet.length > 0) return { outcome: 'silence', numbers: names(quiet) };
    const open = peers.flatMap(([name, { unanswered }]) => (unanswered > 0 ? [name] : []));
    if (open.length > 0) return { outcome: 'asked', numbers: names(open) };
    return { outcome: 'answered', numbers: names(peers.map(([name]) => name)) };
  },
};
