/** Summarizes the converged list and any lost or resurrected items. */

import type { Summarizer } from '../summarizer';
import { getItems } from './payload';
import { findAnomalies, getConvergedItems, getPayloads } from './properties';

const joinWithAnd = (items: readonly string[]): string => items.join(' and ');

export const mergeSummary: Summarizer = {
  outcomes: {
    'nothing changed': { text: 'All lists {say}.', tone: 'plain' },
    apart: { text: 'The lists differ.', tone: 'waiting' },
    lost: { text: 'All lists {say}. Missing: {lost}.', tone: 'bad' },
    back: { text: 'All lists {say}. Deleted, and back: {back}.', tone: 'bad' },
    'lost and back': { text: 'All lists {say}. Missing: {lost}. Back: {back}.', tone: 'bad' },
    right: { text: 'All lists {say}, as they should.', tone: 'good' },
  },
  summarize({ view, operations }) {
    const items = getConvergedItems(view);
    const { resurrected, lost } = findAnomalies(view, operations);
    const visibleItems = items ?? getPayloads(view).flatMap(getItems);
    const numbers = {
      say: visibleItems.length === 0 ? 'are empty' : `say ${joinWithAnd(visibleItems)}`,
      ...{
        lost: joinWithAnd(lost),
        back: joinWithAnd(resurrected),
        'items lost': lost.length,
        'items back': resurrected.length,
      },
    };
    const outcome = (): string => {
      if (operations.length === 0) return 'nothing changed';
      if (items === null) return 'apart';
      if (lost.length > 0) return resurrected.length > 0 ? 'lost and back' : 'lost';
      return resurrected.length > 0 ? 'back' : 'right';
    };
    return { outcome: outcome(), numbers };
  },
};
