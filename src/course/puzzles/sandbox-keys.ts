/** The names of a sandbox's rounds and free play, in addresses and in the progress. */

import type { Safeguard, Sandbox } from '../schema/sandbox';

export const FREE_PLAY_ID = 'free-play';

export const getRoundId = ({ id }: Safeguard): string => `round-${id}`;

/** Lists the goals that an address may name. */
export const listSandboxGoalIds = ({ switches }: Sandbox): string[] => [
  ...switches.map(getRoundId),
  FREE_PLAY_ID,
];

/** Plays are saved among the puzzles'. No puzzle's id has a slash, so no score counts them, and no goal's has a space. */
export const getRoundKey = ({ replays }: Sandbox, { id }: Safeguard): string => `${replays}/round ${id}`;

export const getFreePlayKey = ({ replays }: Sandbox): string => `${replays}/free play`;
