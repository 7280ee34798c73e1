/**
 * Pins what each lesson's stage shows: marks, messages, tile and reason. After a deliberate change, run
 * `npx vitest run stage-golden --update` and read the diff.
 *
 * A file has the default run in a few frames, and then how other runs end. `+` and `-` list the marks that came and
 * went. The hash after a run's name covers the rest: more frames, both layouts, positions and screen reader text.
 */

import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import type { Mark, ProtocolModule } from '#/engine/contracts';
import type { Token } from '#/engine/contracts/scene';
import { buildConfig } from '#/engine/scenario/build-config';
import { createMarker } from '#/engine/scenario/displays';
import { getFaultDefaults, getNodeLinks } from '#/engine/scenario/faults';
import { createSnapshot, getDisplayStatus, getSpec } from '#/engine/scenario/result';
import { createSceneRun, getScene, type Layout } from '#/engine/scenario/scenes';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { formatStageReason, formatTile, getStageResult } from '#/engine/scenario/stage-result';
import { type Command, type Entry, type HistoryEvent, type Micros, Simulation } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { getKnobExtremes } from './learner-trials.fixture';
import { getGoldenPath, lessons } from './lesson-results.fixture';
import type { Trial } from './result-oracle.fixture';
import { findSceneErrors } from './scene-oracle.fixture';

const PRINTED_FRAMES = 5;
const PRINTED_MESSAGES_PER_KIND = 4;
/** Enough for what a scene reads of the trace. */
const KEPT_ENTRIES = 10_000;

/** Hashes data, whatever the order of its keys and the last digits of its fractions. */
function hash(data: unknown): string {
  const json = JSON.stringify(data, (_key, value) => {
    if (typeof value === 'number') return Math.round(value * 1_000);
    if (value?.constructor !== Object) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
  return createHash('sha256').update(json).digest('hex').slice(0, 8);
}

/** Lists equal items once: "a ×2, b". */
function formatList(items: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1);
  return [...counts].map(([item, count]) => (count > 1 ? `${item} ×${count}` : item)).join(', ');
}

const formatToken = ({ glyph, text, tone, look }: Token): string =>
  [glyph, text && `“${text}”`, tone, look].filter(Boolean).join(' ') || 'blank';

function formatMark(mark: Mark): string {
  switch (mark.type) {
    case 'text':
    case 'token':
      return formatToken(mark);
    case 'glyph':
      return `${mark.count ?? 1} ${formatToken(mark)}`;
    case 'person':
      return `${mark.name} ${mark.mood}`;
    case 'dots':
      return `dots (${formatList(mark.items.map((item) => formatToken(item ?? {})))})`;
    case 'body':
    case 'arrow':
    case 'arc':
      return `${mark.type} ${mark.tone ?? 'plain'}`;
    case 'timer':
    case 'dial':
      return mark.type;
  }
}

/** Returns a line with the marks that only `after` has, and one with those that only `before` has. */
function formatChanges(before: readonly string[], after: readonly string[]): string[] {
  const removed = [...before];
  const added: string[] = [];
  for (const item of after) {
    if (removed.includes(item)) removed.splice(removed.indexOf(item), 1);
    else added.push(item);
  }
  return [
    added.length > 0 && `  + ${formatList(added)}`,
    removed.length > 0 && `  - ${formatList(removed)}`,
  ].filter((line) => line !== false);
}

/** Simulates a trial, and draws its messages and a sample of its frames. */
function drawTrial(scenario: Scenario, module: ProtocolModule, { variant, commands }: Trial) {
  const scene = getScene(scenario, module);
  const config = buildConfig(scenario, module, variant);
  const history: HistoryEvent[] = [];
  const entries: Entry[] = [];
  const sink = (entry: Entry) => {
    if (entries.push(entry) > 2 * KEPT_ENTRIES) entries.splice(0, KEPT_ENTRIES);
  };
  const simulation = new Simulation(config, module.protocol, { trace: null, sink, history });
  const tokensByKind = new Map<string, Map<string, Token | null>>();
  let lastDrawnId = -1;

  function drawFrame(hasEnded: boolean) {
    const view = simulation.view();
    const checkpoint = hasEnded ? { config, state: simulation.checkpoint() } : null;
    const run = { view, history, metrics: null, checkpoint };
    const snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, hasEnded);
    const result = getStageResult(scenario, module, run, commands, snapshot);
    const displayRun = {
      view,
      history: snapshot,
      now: view.at,
      hasEnded,
      params: view.params,
      getName: snapshot.getName,
      mark: createMarker(() => result),
    };
    const getRecent = (durationUs: Micros) => entries.filter(({ at }) => at >= view.at - durationUs);
    const inLayout = (layout: Layout) => createSceneRun(scenario, scene, layout, displayRun, getRecent);
    const wide = inLayout('wide');
    for (const entry of entries) {
      if (entry.type !== 'sent' || entry.id <= lastDrawnId) continue;
      lastDrawnId = entry.id;
      const token = scene.drawMessage(entry, wide);
      const tokens = tokensByKind.get(entry.kind) ?? new Map<string, Token | null>();
      tokensByKind.set(entry.kind, tokens.set(token ? formatToken(token) : 'hidden', token));
    }
    const layouts = [wide, inLayout('narrow')].map((sceneRun) => [
      ...scene.draw(sceneRun),
      ...(scene.drawQueues?.(sceneRun) ?? []),
    ]);
    const summary = hasEnded ? scene.summarize(wide) : '';
    // So that `--update` can't pin a false stage, or a reason that no oracle knows.
    if (hasEnded)
      expect(
        findSceneErrors(scenario, { history, view, result, summary, marks: scene.draw(wide) }),
        JSON.stringify({ variant, commands }),
      ).toEqual([]);
    return {
      atUs: view.at,
      marks: (layouts[0] ?? []).map((mark) => `${mark.node ? `${mark.node}: ` : ''}${formatMark(mark)}`),
      tile: hasEnded ? `${getDisplayStatus(result)} “${formatTile(summary, result)}”` : '',
      why: formatStageReason(result) || null,
      hash: hash([layouts, scene.drawStrip?.(wide)]),
    };
  }

  const frames = [drawFrame(false)];
  // Every event of a short run, and then ever fewer.
  const growth = module.meter ? 2 : 1.15;
  let nextFrameIndex = 0;
  function runUntil(untilUs: Micros): void {
    while ((simulation.nextAt() ?? Number.POSITIVE_INFINITY) <= untilUs && simulation.next()) {
      if (simulation.index < nextFrameIndex) continue;
      nextFrameIndex = Math.floor(simulation.index * growth);
      frames.push(drawFrame(false));
    }
  }
  for (const { at, command } of commands) {
    runUntil(at);
    simulation.apply(command, at);
  }
  runUntil(scenario.stop.atUs);
  const end = drawFrame(true);
  const runHash = hash([frames, end, [...tokensByKind.values()].map((tokens) => [...tokens])]);
  return { frames, end, tokensByKind, outcome: `#${runHash} ${end.tile} ${end.why ?? '(no reason)'}` };
}

/** Returns each knob's extremes, a crash and a cut, by name. */
function listTrials(scenario: Scenario): (readonly [string, Trial])[] {
  const { atUs } = getFaultDefaults(scenario);
  const withFault = (command: Command): Trial => ({ variant: {}, commands: [{ at: atUs, command }] });
  return [
    ...scenario.knobs.flatMap((knob) =>
      getKnobExtremes(knob)
        .filter((value) => value !== knob.default)
        .map(
          (value) =>
            [`${knob.id} = ${value}`, { variant: { knobs: { [knob.id]: value } }, commands: [] }] as const,
        ),
    ),
    ...scenario.nodes
      .slice(-1)
      .map(({ id }) => [`crash ${id}`, withFault({ verb: 'crash', node: id, disk: 'kept' })] as const),
    ...scenario.links
      .slice(0, 1)
      .map(
        ({ between: [a, b] }) =>
          [`cut ${a}–${b}`, withFault({ verb: 'cut', links: getNodeLinks(scenario, a, b) })] as const,
      ),
  ];
}

function formatStage(scenario: Scenario, module: ProtocolModule): string {
  const { frames, end, tokensByKind, outcome } = drawTrial(scenario, module, { variant: {}, commands: [] });
  const lines = [`default: ${outcome}`];
  for (const [kind, tokens] of tokensByKind)
    lines.push(`message ${kind}: ${formatList([...tokens.keys()].slice(0, PRINTED_MESSAGES_PER_KIND))}`);
  const changed = frames.filter(({ marks }, i) => String(marks) !== String(frames[i - 1]?.marks));
  const printed = [
    ...changed.filter((_, i) => i % Math.ceil(changed.length / (PRINTED_FRAMES - 1)) === 0),
    end,
  ];
  for (const [i, { atUs, marks }] of printed.entries())
    lines.push(`at ${atUs / 1_000} ms`, ...formatChanges(printed[i - 1]?.marks ?? [], marks));

  // A run under load has up to a thousand times as many events.
  for (const [name, trial] of module.meter ? [] : listTrials(scenario)) {
    const other = drawTrial(scenario, module, trial);
    const newMarks = other.end.marks.filter((mark) => !end.marks.includes(mark));
    lines.push(`${name}: ${other.outcome}`, ...formatChanges([], newMarks));
  }
  return `${lines.join('\n')}\n`;
}

it.each(lessons)('the stage of %s matches its golden file', async (slug, scenario) => {
  const text = formatStage(scenario, await loadProtocol(scenario.protocol));
  await expect(text).toMatchFileSnapshot(getGoldenPath(slug, 'stage'));
});
