import { Play } from '#/course/puzzles/play';
import type { SolutionStill } from '#/course/puzzles/solution-stills';
import type { ProtocolModule } from '#/engine/contracts';
import type { Player } from '#/web/player';
import { createPlayPlayer } from '#/web/puzzle/playback/create-play-player';
import { createTimedPlayer } from '#/web/puzzle/playback/create-timed-player';

/** Returns a player that stands at a still's frame. */
export const createStillPlayer = ({ frame }: SolutionStill, module: ProtocolModule): Player =>
  frame instanceof Play ? createPlayPlayer(frame) : createTimedPlayer(frame.setup, module, frame.atUs);
