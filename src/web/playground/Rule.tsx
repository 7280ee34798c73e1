import { useStore } from 'zustand';
import { formatRowLabel, type Row } from '#/course/playground/playground';
import { attachUnits } from '#/web/ui';
import type { PlaygroundPlayer } from './playground-player';

/** Says what the design on the stage does. */
export function Rule({ player, className }: { player: PlaygroundPlayer; className: string | undefined }) {
  const row = useStore(player.store, (state) => player.playground.rows[state.row] as Row);
  const label = useStore(player.store, () => formatRowLabel(row, player.getShownValues()));
  return (
    <p className={className}>
      <b>{label}.</b> {attachUnits(row.rule)}
    </p>
  );
}
