import type { ProtocolModule } from '#/engine/contracts';
import type { RunSetup } from '#/engine/runs/record-run';
import type { Micros } from '#/engine/sim';
import { animationTicker, Player } from '#/web/player';

/**
 * Returns a paused player for a run that plays in time.
 * @param atUs Where it stands. Defaults to where a try starts. Any time after the run's end gives its last frame.
 */
export const createTimedPlayer = (setup: RunSetup, module: ProtocolModule, atUs?: Micros): Player =>
  new Player({
    ...setup,
    module,
    opening: atUs === undefined ? undefined : { atUs },
    ticker: animationTicker,
  });
