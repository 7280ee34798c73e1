/**
 * Opening a run that was sent or saved: it is replayed here and now, and taken only if it comes out as it was.
 * If it does not, a sentence says why, and what still can be shown is offered. Of a long run only the beginning is
 * replayed here: whoever shows it takes it on from there, and compares it when it has come to where it was left.
 */

import { type Catalogue, scenarioNamed } from '#/course/catalogue/read';
import type { ProtocolModule } from '#/protocols';
import { digestText, insteadOf, LAST_MOMENT, Recording } from '#/sim';
import { worldConfig } from '../build';
import type { Scenario } from '../schema/scenario';
import { type RunPayload, scenarioHash } from './payload';
import { type Refused, readLink, refused } from './text';
import { ENGINE_VERSION } from './version';

/** As much is replayed here: a slip, or an unkind hand, must not hang the page. */
const MOST_EVENTS = 20_000;
/** Nothing here looks at what happened, so that next to none of it is kept. */
const KEPT = 100;

/** What can be shown instead: the scenario from its start, or as much of the run as still replays. */
export interface Nearest {
  readonly scenario: Scenario;
  readonly payload: RunPayload | null;
  /** What it is, as an offer: "the first 2 of 5 steps". */
  readonly words: string;
}

export type Opened =
  | {
      readonly ok: true;
      readonly payload: RunPayload;
      readonly scenario: Scenario;
      readonly module: ProtocolModule;
      /** False where the run is longer than what was replayed of it. */
      readonly whole: boolean;
    }
  | (Refused & { readonly nearest: Nearest | null });

/** Reads and replays a link. Never throws; `load` finds the protocol. */
export async function openLink(
  text: string,
  catalogue: Catalogue,
  load: (protocol: string) => Promise<ProtocolModule>,
): Promise<Opened> {
  const read = readLink(text);
  if (!read.ok) return { ...read, nearest: null };
  const scenario = scenarioNamed(catalogue, read.payload.scenario);
  if (!scenario) return unknownScenario(read.payload.scenario, catalogue);
  return openRun(read.payload, scenario, await load(scenario.protocol));
}

export const unknownScenario = (name: string, { scenarios }: Catalogue): Opened => ({
  ...refused(
    'unknown scenario',
    `This link is to a scenario called “${name}”, and this lab has none of that name.${insteadOf(name, Object.keys(scenarios))}`,
  ),
  nearest: null,
});

/** Replays a run of this very scenario. Never throws. */
export function openRun(payload: RunPayload, scenario: Scenario, module: ProtocolModule): Opened {
  const replayed = replay(payload, scenario, module);
  const start: Nearest = { scenario, payload: null, words: 'the scenario from its start' };
  const changed = payload.hash !== scenarioHash(scenario, module);
  const older = payload.engine !== ENGINE_VERSION ? ' It was made with another version of the engine.' : '';
  if (replayed.ok) {
    if (!changed) return { ok: true, payload, scenario, module, whole: replayed.whole };
    const nearest = {
      scenario,
      payload: replayed.payload,
      words: 'the same steps in the scenario as it is now',
    };
    return { ...refused('scenario changed', 'The scenario has changed since this link was made.'), nearest };
  }
  const { kept, why } = replayed;
  const nearest =
    kept === null
      ? start
      : { scenario, payload: kept, words: `the first ${kept.steps.length} of ${payload.steps.length} steps` };
  if (changed) {
    const said = `The scenario has changed since this link was made, and the run no longer replays. ${why}`;
    return { ...refused('scenario changed', said), nearest };
  }
  return { ...refused('does not replay', `This run no longer replays. ${why}${older}`), nearest };
}

type Replayed =
  | { readonly ok: true; readonly payload: RunPayload; readonly whole: boolean }
  /** `kept`: the part of it that does replay, if there is one. */
  | { readonly ok: false; readonly kept: RunPayload | null; readonly why: string };

function replay(payload: RunPayload, scenario: Scenario, module: ProtocolModule): Replayed {
  let recording: Recording | null = null;
  let applied = 0;
  const stop = (why: string): Replayed => ({
    ok: false,
    kept:
      recording && applied > 0
        ? cutAfter({ ...payload, hash: scenarioHash(scenario, module) }, applied, recording)
        : null,
    why,
  });
  const now = { ...payload, hash: scenarioHash(scenario, module), engine: ENGINE_VERSION };
  try {
    const config = worldConfig(scenario, module, payload.variant);
    recording = new Recording(config, module.protocol, { window: KEPT });
    for (const step of payload.steps) {
      const which = `Step ${applied + 1} of ${payload.steps.length}`;
      const before = recording.frontier(0);
      if (step.index < before) return stop(`${which} comes before the one before it.`);
      const come = runOn(recording, step.index);
      if (come === 'further') return { ok: true, payload: now, whole: false };
      if (come === 'over') return stop(`The run ends before step ${applied + 1}.`);
      const { refused: no } = recording.act(0, step.index, step.at, step.command);
      if (no !== null) return stop(`${which} cannot be done. ${no}`);
      applied++;
    }
    const { index, at } = payload.cursor;
    const come = runOn(recording, index);
    if (come === 'further') return { ok: true, payload: now, whole: false };
    if (come === 'over') return stop('The run ends before the place it was left at.');
    if (at < recording.timeAt(0, index)) return stop('It was left at a time that does not fit its place.');
    const digest = digestText(recording.viewAt(0, index).digest);
    // Runs on to its end, so that nothing it holds can stop the figure later.
    recording.advance(0, LAST_MOMENT, Math.max(0, MOST_EVENTS - recording.frontier(0)));
    if (digest === payload.digest) return { ok: true, payload: now, whole: true };
    return {
      ok: false,
      kept: { ...now, digest },
      why: 'All its steps can be repeated, but the result is different.',
    };
  } catch (error) {
    return stop(error instanceof Error ? error.message : 'It cannot be run.');
  }
}

/** Runs on to a position: whether it is there, the run is over before it, or it is further than is replayed here. */
function runOn(recording: Recording, index: number): 'there' | 'over' | 'further' {
  recording.advance(0, LAST_MOMENT, Math.max(0, Math.min(index, MOST_EVENTS) - recording.frontier(0)));
  if (recording.frontier(0) >= index) return 'there';
  return recording.nextAt(0) === null ? 'over' : 'further';
}

/** The run up to its `applied` steps that took place, seen from where it stopped. */
function cutAfter(payload: RunPayload, applied: number, recording: Recording): RunPayload {
  const index = Math.min((payload.steps[applied - 1]?.index ?? 0) + 1, recording.frontier(0));
  return {
    ...payload,
    engine: ENGINE_VERSION,
    steps: payload.steps.slice(0, applied),
    cursor: { index, at: recording.timeAt(0, index) },
    digest: digestText(recording.viewAt(0, index).digest),
  };
}
