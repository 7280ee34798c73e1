import type { Mark, Point } from '#/engine/contracts/scene';

const ROLLER_PITCH = 14.4;

/** Draws the belt that carries a node's queue, from its left end. */
export function drawConveyor(node: string, [left, y]: Point, width: number): Mark[] {
  const rollers = Math.round(width / ROLLER_PITCH);
  return [
    { type: 'token', node, at: [left + width / 2, y], width, height: 10, look: 'solid' },
    {
      type: 'dots',
      node,
      at: [left + 8, y],
      items: Array.from({ length: rollers }, () => ({ look: 'tint' })),
      size: 5,
      step: [(width - 16) / (rollers - 1), 0],
    },
  ];
}
