import type { Player } from './player';

/** Seeks to where playback ends without animation frames, however far that is. */
export function seekToEnd(player: Player): void {
  const { end } = player.timeScale();
  player.recording.advance(end);
  player.seek(end);
}
