/** What the lab has besides to move time: undo and redo, the next thing of a kind, and a moment typed in. */

import { IconButton, Menu, NumberField, Popover, RedoIcon, UndoIcon } from '#/ui';
import { useRun, useRunState } from '../run';
import { Keys } from './Keys';

const stops = [
  { id: 'delivery', label: 'The next delivery' },
  { id: 'time-out', label: 'The next timeout' },
  { id: 'state change', label: 'The next change of state' },
  { id: 'end', label: 'The end' },
] as const;

export function LabTime() {
  const run = useRun();
  const canUndo = useRunState((s) => s.canUndo);
  const canRedo = useRunState((s) => s.canRedo);
  const at = useRunState((s) => s.at);
  const last = Math.floor(run.scenario.stop.atUs / 1000);
  return (
    <>
      <IconButton label="Undo" icon={<UndoIcon />} unavailable={!canUndo} onClick={() => run.undo()} />
      <IconButton label="Redo" icon={<RedoIcon />} unavailable={!canRedo} onClick={() => run.redo()} />
      <Menu
        label="Run until"
        variant="quiet"
        items={stops.map((stop) => ({ ...stop, onSelect: () => run.runUntil(stop.id) }))}
      />
      <Popover label="Go to" variant="quiet" align="end">
        <NumberField
          label="Moment"
          value={Math.round(at / 1000)}
          min={0}
          max={last}
          unit="ms"
          onCommit={(ms) => run.seek(ms * 1000)}
        />
        <Keys />
      </Popover>
    </>
  );
}
