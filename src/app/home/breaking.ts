/** The front page's small system and what was done to it so far: one fault at a time, each run from its start. */
import { useEffect, useState } from 'react';
import { usePlayer, usePlayerState } from '#/lesson';
import type { ProtocolModule } from '#/protocols';
import { type Result, resultAt } from '#/scenario/result';
import type { Scenario } from '#/scenario/schema/scenario';
import { type Seen, seenBy } from './seen';

/** Ids of the scenario's actions. */
export const faults = ['cut', 'crash', 'slow'] as const;
export type Fault = (typeof faults)[number];
export type World = Fault | 'calm';

/** The answer is on its way back. */
const FIRST_MOMENT_US = 140_000;
/** The question is half way, so whatever is done meets it. */
const PRESSED_AT_US = 40_000;
/** Twice the usual speed: it is the same short run each time. */
const FAST = 3;

export interface Breaking {
  readonly player: ReturnType<typeof usePlayer>;
  /** What is broken now. */
  readonly world: World;
  readonly playing: boolean;
  /** What A saw in each world that was tried. */
  readonly seen: Readonly<Partial<Record<World, Seen | undefined>>>;
  /** Every fault has been tried and seen to its end. */
  readonly all: boolean;
  /** What the run has come to. */
  readonly result: Result | null;
  /** Breaks it so, or repairs what is broken so; A asks again. */
  readonly press: (fault: Fault) => void;
}

export function useBreaking(scenario: Scenario, module: ProtocolModule): Breaking {
  const player = usePlayer({ scenario, module, opening: { atUs: FIRST_MOMENT_US } });
  const playing = usePlayerState(player, (state) => state.mode === 'playing');
  // The sentence about the run is read anew whenever something has happened in it.
  usePlayerState(player, (state) => state.index);
  const [world, setWorld] = useState<World>('calm');
  const [seen, setSeen] = useState<Breaking['seen']>(() => ({ calm: seenOf(player) }));
  const [all, setAll] = useState(false);
  const tried = faults.every((fault) => seen[fault] !== undefined);
  useEffect(() => {
    if (tried && !playing) setAll(true);
  }, [tried, playing]);

  const press = (fault: Fault): void => {
    const next = world === fault ? 'calm' : fault;
    player.reset();
    player.setSpeed(FAST);
    player.seek(PRESSED_AT_US);
    const action = scenario.actions.find(({ id }) => id === next);
    if (action) player.press(action);
    else player.play();
    setWorld(next);
    setSeen((before) => ({ ...before, [next]: seenOf(player) }));
  };

  const ahead = player.ahead();
  const end = ahead && resultAt(scenario, module, { ...ahead, metrics: null });
  return { player, world, playing, seen, all, result: playing ? player.result() : end, press };
}

/** The whole run is known at once; the page shows no more of it than has been played. */
const seenOf = (player: ReturnType<typeof usePlayer>): Seen | undefined =>
  seenBy('A', player.ahead()?.trace ?? []) ?? undefined;
