import type { Attempt } from '#/course/grading/challenge';
import type { Player } from '#/web/player';

/** Returns the knobs that the learner has set and the commands of the player's run. */
export const getAttempt = (player: Player): Attempt => ({
  knobs: player.knobOverrides(),
  commands: player.userCommands().map(({ command }) => command),
});
