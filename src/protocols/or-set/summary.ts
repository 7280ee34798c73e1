/** Summarizes the converged list and any lost or resurrected items. */

import type { Summarizer } from '../summarizer';
import { getItems } from './payload';
import { findAnomalies, getConvergedItems, getPayloads } from './properties';

const joinWithAnd = (items: readonly string[]): string => items.join(' and ');

export const mergeSummary: Summarizer = {
  outcomes: {
    'nothing changed': { text: 'All lists {contents}.', tone: 'plain' },
    diverged: { text: 'The lists differ.', tone: 'waiting' },
    lost: { text: 'All lists {contents}. Missing: {lost}.', tone: 'bad' },
    resurrected: { text: 'All lists {contents}. Deleted, and back: {resurrected}.', tone: 'bad' },
    'lost and resurrected': {
      text: 'All lists {contents}. Missing: {lost}. Back: {resurrected}.',
      tone: 'bad',
    },
    converged: { text: 'All lists {contents}, as they should.', tone: 'good' },
  },
  summarize({ view, operations }) {
    const items = getConvergedItems(view);
    const { resurrected, lost } = findAnomalies(view, operations);
    const visibleItems = items ?? getPayloads(view).flatMap(getItems);
    const values = {
      contents: visibleItems.length === 0 ? 'are empty' : `say ${joinWithAnd(visibleItems)}`,
      lost: joinWithAnd(lost),
      resurrected: joinWithAnd(resurrected),
      'items lost': lost.length,
      'items resurrected': resurrected.length,
    };
    const getOutcome = (): string => {
      if (operations.length === 0) return 'nothing changed';
      if (items === null) return 'diverged';
      if (lost.length > 0) return resurrected.length > 0 ? 'lost and resurrected' : 'lost';
      return resurrected.length > 0 ? 'resurrected' : 'converged';
    };
    return { outcome: getOutcome(), values };
  },
};
