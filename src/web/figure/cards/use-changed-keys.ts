import { useState } from 'react';
import type { Panel } from '#/engine/contracts';
import type { Cards } from '#/engine/scenario/cards';
import { useRun } from '../run';
import { getItemKey } from './state-views';

type KeysByCard = ReadonlyMap<string, readonly string[]>;

const MAX_STEP_EVENTS = 4;

const getKeys = ({ views }: Panel): readonly string[] =>
  views.flatMap((view, viewIndex) => {
    if (view.type === 'thing') return getItemKey(viewIndex, 0, view);
    if (!('items' in view) || view.type === 'units') return [];
    return view.items.flatMap((item, i) =>
      'isLive' in item && item.isLive ? [] : getItemKey(viewIndex, i, item),
    );
  });

const getKeysByCard = ({ nodes, groundTruth }: Cards): KeysByCard =>
  new Map([
    ...nodes.map((card) => [card.id, getKeys(card)] as const),
    ['', groundTruth ? getKeys(groundTruth) : []],
  ]);

/**
 * Returns the keys of the items that changed last as the run moved forward, by node id. The ground truth panel's id is
 * the empty string. Under load everything changes all the time, so nothing is returned.
 */
export function useChangedKeys(cards: Cards): KeysByCard | undefined {
  const run = useRun();
  const { recordingId, branch, index, mode } = run.store.getState();
  const position = { runKey: `${recordingId} ${branch}`, index };
  const [state, setState] = useState<
    typeof position & { keys: KeysByCard; changed?: KeysByCard | undefined }
  >(() => ({
    ...position,
    keys: getKeysByCard(cards),
  }));
  if (run.isMetered || (state.runKey === position.runKey && state.index === index)) return state.changed;

  const keys = getKeysByCard(cards);
  const added = [...keys].map(
    ([id, all]) => [id, all.filter((key) => !state.keys.get(id)?.includes(key))] as const,
  );
  // After a long jump, nearly everything would be new.
  const isForward =
    state.runKey === position.runKey &&
    index > state.index &&
    (mode === 'playing' || index - state.index <= MAX_STEP_EVENTS);
  const hasChanges = added.some(([, list]) => list.length > 0);
  const changed = !isForward ? undefined : hasChanges ? new Map(added) : state.changed;
  setState({ ...position, keys, changed });
  return changed;
}
