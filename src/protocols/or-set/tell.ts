/** What the lists say in the end, and whose change is gone. */

import type { Teller } from '../telling';
import { agreed, payloadsIn, wrongIn } from './judge';
import { itemsOf } from './payload';

const both = (items: readonly string[]): string => items.join(' and ');

export const merging: Teller = {
  outcomes: {
    'nothing changed': { says: 'All lists {say}.', tone: 'plain' },
    apart: { says: 'The lists differ.', tone: 'waiting' },
    lost: { says: 'All lists {say}. Missing: {lost}.', tone: 'bad' },
    back: { says: 'All lists {say}. Deleted, and back: {back}.', tone: 'bad' },
    'lost and back': { says: 'All lists {say}. Missing: {lost}. Back: {back}.', tone: 'bad' },
    right: { says: 'All lists {say}, as they should.', tone: 'good' },
  },
  read({ view, operations }) {
    const items = agreed(view);
    const { back, lost } = wrongIn(view, operations);
    const shown = items ?? payloadsIn(view).flatMap(itemsOf);
    const numbers = {
      say: shown.length === 0 ? 'are empty' : `say ${both(shown)}`,
      ...{ lost: both(lost), back: both(back), 'items lost': lost.length, 'items back': back.length },
    };
    const outcome = (): string => {
      if (operations.length === 0) return 'nothing changed';
      if (items === null) return 'apart';
      if (lost.length > 0) return back.length > 0 ? 'lost and back' : 'lost';
      return back.length > 0 ? 'back' : 'right';
    };
    return { outcome: outcome(), numbers };
  },
};
