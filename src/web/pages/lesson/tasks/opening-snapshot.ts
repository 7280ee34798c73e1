/** What a reload keeps of a lesson's opening: the try, the one before and the active task. */

import { isTooLongToSave, type Player } from '#/web/player';
import type { OpeningSnapshot } from './restore-opening';
import type { TaskRunner } from './task-runner';

/** Returns null for an opening that is untouched. */
export function takeOpeningSnapshot(player: Player, runner: TaskRunner): OpeningSnapshot | null {
  const { narration, narrationStop, hasStarted, tries } = player.store.getState();
  const { active, status } = runner.store.getState();
  if (narration === 'ready' && status === 'open' && tries.length === 0) return null;
  const run = player.tries?.current ?? { knobs: {}, commands: player.userCommands() };
  return {
    active,
    isAnswered: status === 'answered',
    tries,
    narrationStop: narration === 'off' ? null : narrationStop,
    run:
      isTooLongToSave(player) && player.isEndless
        ? null
        : { ...run, at: hasStarted ? Math.round(player.now()) : null },
  };
}
