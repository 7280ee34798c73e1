/** Asks a worker which of the playground's settings have no effect on the current run. */

import type { KnobEffect, KnobEffectSource } from '#/web/figure';
import type { Player } from '#/web/player';
import { createSimulationClient, type SimulationClient } from '#/web/workers/clients';

/** Receives the result for each knob, and then `'all'` when the analysis is complete. */
type Listener = (status: KnobEffect | 'all') => void;

const allKnobsClient = createSimulationClient();

/** Dragging a slider changes the run many times, so wait until it stops. */
const DEBOUNCE_MS = 300;

/** Starts a debounced analysis of the current run. Returns a function that cancels it. */
function analyzeKnobs(player: Player, client: SimulationClient, listener: Listener): () => void {
  const controller = new AbortController();
  const { signal } = controller;
  // If the analysis fails, show every setting.
  const fail = () => {
    if (signal.aborted) return;
    for (const { id } of player.scenario.knobs) listener({ id, isIneffective: false });
    listener('all');
  };
  const timer = setTimeout(() => {
    // Any setting may matter later in an endless run.
    if (player.isEndless) return fail();
    const { scenario, variant = {} } = player.options;
    const script = player.userCommands().map(({ at, command }) => ({ at, command }));
    const request = { scenario, variant, knobs: player.knobOverrides(), script };
    client
      .run('findIneffectiveKnobs', request, { signal, onProgress: listener })
      .then(() => listener('all'), fail);
  }, DEBOUNCE_MS);
  return () => {
    clearTimeout(timer);
    controller.abort();
  };
}

export function createKnobEffectSource(player: Player, client = allKnobsClient): KnobEffectSource {
  const scenarioKnobIds = new Set(player.options.scenario.knobs.map(({ id }) => id));
  return {
    isScenarioKnob: ({ id }) => scenarioKnobIds.has(id),
    analyze: (listener) => analyzeKnobs(player, client, listener),
  };
}
