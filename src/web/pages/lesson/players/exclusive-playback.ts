import type { Player } from '#/web/player';

const isPlaying = (player: Player): boolean => player.store.getState().mode === 'playing';

/** Lets only one of a page's players play at a time: starting one pauses the others. */
export class ExclusivePlayback {
  private readonly players = new Set<Player>();

  /** Adds a player, which may already be playing. Returns a function that removes it. */
  add(player: Player): () => void {
    const pauseOthers = () => {
      for (const other of this.players) if (other !== player && isPlaying(other)) other.pause();
    };
    this.players.add(player);
    if (isPlaying(player)) pauseOthers();
    const unsubscribe = player.store.subscribe(({ mode }, previous) => {
      if (mode === 'playing' && previous.mode !== 'playing') pauseOthers();
    });
    return () => {
      unsubscribe();
      this.players.delete(player);
    };
  }
}
