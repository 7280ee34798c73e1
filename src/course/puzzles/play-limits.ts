/** Limits on a saved or handed-in play. They are far above any real play, and bound the time to replay one. */

export const MAX_MOVES = 500;
export const MAX_MOVE_LENGTH = 500;
