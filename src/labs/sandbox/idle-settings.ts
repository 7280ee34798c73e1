/** Asks a worker which settings of the lab change nothing, each time that the run is set anew. */

import { type IdleSource, type IdleWord, idleText } from '#/figure';
import type { Player } from '#/player';
import { createSimulationClient, type SimulationClient } from '#/workers/clients';

type Listener = (status: IdleWord | 'all') => void;

// Advice about one knob must not wait for the analysis of all knobs.
const allKnobsClient = createSimulationClient();
const adviceClient = createSimulationClient();

/** Whoever drags a slider changes the run again and again: the worker waits until it has been still for so long. */
const STILL_MS = 300;

/** Asks about the run as it is now; returns how to stop. */
function askIdle(player: Player, client: SimulationClient, listener: Listener, knobId?: string): () => void {
  const controller = new AbortController();
  const { signal } = controller;
  // Without an answer everything is shown, and nothing is said of it.
  const fail = () => {
    if (signal.aborted) return;
    for (const { id } of player.scenario.knobs) listener({ id, idle: false });
    listener('all');
  };
  const begin = setTimeout(() => {
    const { scenario, variant = {} } = player.options;
    const { steps } = player.recording.branch(player.store.getState().branch);
    const script = steps.flatMap((step) =>
      'command' in step ? [{ at: step.at, command: step.command }] : [],
    );
    const request = { scenario, variant, knobs: player.settings(), script, knobId };
    client
      .run('findIneffectiveKnobs', request, { signal, onProgress: listener })
      .then(() => listener('all'), fail);
  }, STILL_MS);
  return () => {
    clearTimeout(begin);
    controller.abort();
  };
}

export function idleSource(player: Player, client = allKnobsClient): IdleSource {
  const own = new Set(player.options.scenario.knobs.map(({ id }) => id));
  return { isOwn: ({ id }) => own.has(id), ask: (listener) => askIdle(player, client, listener) };
}

/** Lets the figure say of the setting that was changed last what to do first, where it changes nothing. Returns how to stop. */
export function adviseOnChange(player: Player, client = adviceClient): () => void {
  let stop = () => {};
  let changed: string | undefined;
  let [known, made] = [player.settings(), player.store.getState().run];
  const leave = player.store.subscribe(({ run }) => {
    if (run === made) return;
    made = run;
    const now = player.settings();
    // A slider that is let go makes the run once more, with nothing changed since it was last dragged.
    changed = Object.keys(now).find((id) => now[id] !== known[id]) ?? changed;
    known = now;
    stop();
    if (changed === undefined) return;
    const listener: Listener = (word) => {
      const unchanged = word === 'all' ? null : idleText(word);
      if (unchanged) player.store.setState({ unchanged });
    };
    stop = askIdle(player, client, listener, changed);
  });
  return () => {
    leave();
    stop();
  };
}
