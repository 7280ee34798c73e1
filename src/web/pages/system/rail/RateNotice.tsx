import { divideSystem, getDivisor } from '#/course/system/edit';
import { getTotalPerSecond, MAX_SIMULATED_PER_SECOND, type System } from '#/course/system/system';
import { formatList, formatNumber } from '#/engine/text';
import { Button, Notice } from '#/web/ui';

/** Says that a system's load is too high to simulate, and offers to scale it down as an edit that can be seen and undone. */
export function RateNotice({ system, onEdit }: { system: System; onEdit: (system: System) => void }) {
  const total = getTotalPerSecond(system);
  if (total <= MAX_SIMULATED_PER_SECOND) return null;
  const divisor = getDivisor(system);
  const divided = divideSystem(system, divisor);
  const roomier = formatList(divided.roomier.map(({ name }) => name));
  const tighter = formatList(divided.tighter.map(({ name }) => name));
  return (
    <Notice
      tone="warning"
      title="Too many requests to simulate"
      isAnnounced
      actions={<Button onClick={() => onEdit(divided.system)}>Divide rates and pools by {divisor}</Button>}
    >
      <p>
        Users send {formatNumber(Math.round(total))} per second, and the limit is {MAX_SIMULATED_PER_SECOND}.
        A smaller copy is only similar, because small pools have longer queues.
        {roomier && ` ${roomier} would keep one worker, and so look stronger than in reality.`}
        {tighter && ` Workers are rounded down, so ${tighter} would look weaker.`}
      </p>
    </Notice>
  );
}
