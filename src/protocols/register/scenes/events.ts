/** Reads what a node has done in one event, for the scenes' `describeEvent`. */

import type { SceneEvent } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { Json, View } from '#/engine/sim';
import { type Cell, createCell } from '../cell';
import { getCells } from '../stored-cells';
import type { RegisterMessage, RegisterMessages } from '../types';

export const getSentMessages = ({ entries }: SceneEvent): readonly RegisterMessage[] =>
  entries.flatMap((entry) => (entry.type === 'sent' ? asMessage<RegisterMessages>(entry) : []));

/** Returns the node's copy before and after the event. */
export function getCopyChange({ trigger, before, after }: SceneEvent, initial: Json): readonly [Cell, Cell] {
  const read = ({ nodes }: View) => {
    const node = nodes.find(({ id }) => id === trigger.node);
    return (node && getCells(node)['']) ?? createCell(initial);
  };
  return [read(before), read(after)];
}
