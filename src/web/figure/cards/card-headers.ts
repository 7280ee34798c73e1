import type { Cards } from '#/engine/scenario/cards';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { View } from '#/engine/sim';
import { formatNode } from '../format/names';
import type { CardHeader } from './CardDrawing';

export const GROUND_TRUTH_HEADER: CardHeader = {
  icon: 'groundTruth',
  title: 'Only you see this',
  captions: [],
  variant: 'groundTruth',
};

/** Combines a card's own header with the faults of its node, and of the nodes that it hosts. */
export function getCardHeader(card: Cards['nodes'][number], view: View, scenario: Scenario): CardHeader {
  const node = view.nodes.find(({ id }) => id === card.id);
  const title = card.title ?? formatNode(scenario, card.id);
  const status = node?.status ?? 'running';
  if (status !== 'running') return { icon: status, title, captions: [status], variant: status };

  const stopped = view.nodes.find(
    (other, i) => scenario.nodes[i]?.host === card.id && other.status !== 'running',
  );
  // A role such as "follower · term 2" falls back to each of its parts.
  const roles = card.role ? [card.role, ...card.role.split(' · ').reverse()] : [];
  const captions = [
    ...(stopped ? [`${formatNode(scenario, stopped.id)} ${stopped.status}`, `user ${stopped.status}`] : []),
    ...(node && node.slowdown > 1 ? [`${node.slowdown}× slower`] : []),
    ...roles,
  ];
  return card.isLeader
    ? { icon: 'leader', title, captions, variant: 'leader' }
    : { icon: card.icon, title, captions, variant: 'node' };
}
