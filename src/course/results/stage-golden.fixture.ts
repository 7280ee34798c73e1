/**
 * Writes down what a lesson's stage shows, for its `stage.txt`.
 *
 * A file has the default run in a few frames, and then how other runs end. `+` and `-` list the marks that came and
 * went. The hash after a run's name covers the rest: more frames, both layouts, positions and screen reader text.
 */

import { expect } from 'vitest';
import type { ProtocolModule } from '#/engine/contracts';
import { getFaultDefaults, getNodeLinks } from '#/engine/scenario/faults';
import type { Knob, Scenario } from '#/engine/scenario/schema/scenario';
import type { Command } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { drawRun } from '../node/golden/draw-run';
import { formatChanges, formatList } from '../node/golden/format-marks';
import { getKnobExtremes } from './learner-trials.fixture';
import type { LearnerTrial } from './result-oracle.fixture';
import { findSceneErrors } from './scene-oracle.fixture';

const PRINTED_FRAMES = 5;
const PRINTED_MESSAGES_PER_KIND = 4;
/** See `drawRun`. A fix under load has short states, such as a half-open breaker. */
const FRAME_GROWTH = { normal: 1.15, load: 2, fixedLoad: 1.05 };

type NamedTrial = readonly [name: string, trial: LearnerTrial];

function drawTrial(scenario: Scenario, module: ProtocolModule, trial: LearnerTrial, growth: number) {
  const drawn = drawRun(scenario, module, trial, growth);
  const { shown, runHash, end } = drawn;
  // So that `--update` can't pin a false stage, or a reason that no oracle knows.
  expect(findSceneErrors(scenario, shown), JSON.stringify(trial)).toEqual([]);
  return { ...drawn, outcome: `#${runHash} ${end.headline} ${end.why ?? '(no reason)'}` };
}

const listKnobTrials = (knob: Knob): NamedTrial[] =>
  getKnobExtremes(knob)
    .filter((value) => value !== knob.default)
    .map((value) => [`${knob.id} = ${value}`, { variant: { knobs: { [knob.id]: value } }, commands: [] }]);

/** Returns each knob's extremes, a crash and a cut, by name. */
function listTrials(scenario: Scenario): NamedTrial[] {
  const { atUs } = getFaultDefaults(scenario);
  const withFault = (command: Command): LearnerTrial => ({ variant: {}, commands: [{ at: atUs, command }] });
  return [
    ...scenario.knobs.flatMap(listKnobTrials),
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

/**
 * Runs a lesson under load with each switch and option, which are its fixes. The sliders' extremes would take too
 * long. A fix acts in mid-run, so this also lists the new marks on the way, except for ever-changing numbers.
 */
function formatFixes(scenario: Scenario, module: ProtocolModule, defaultMarks: readonly string[]): string[] {
  const switches = scenario.knobs.filter(({ kind }) => typeof kind === 'string' || Array.isArray(kind));
  return switches.flatMap(listKnobTrials).flatMap(([name, trial]) => {
    const { frames, end, outcome } = drawTrial(scenario, module, trial, FRAME_GROWTH.fixedLoad);
    const earlier = frames.flatMap(({ marks }) => marks).filter((mark) => !/\d/.test(mark));
    const newMarks = [...new Set([...earlier, ...end.marks])].filter((mark) => !defaultMarks.includes(mark));
    return [`${name}: ${outcome}`, ...formatChanges([], newMarks)];
  });
}

function formatStage(scenario: Scenario, module: ProtocolModule): string[] {
  const growth = module.meter ? FRAME_GROWTH.load : FRAME_GROWTH.normal;
  const { frames, end, tokensByKind, outcome } = drawTrial(
    scenario,
    module,
    { variant: {}, commands: [] },
    growth,
  );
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

  if (module.meter)
    return [
      ...lines,
      ...formatFixes(
        scenario,
        module,
        frames.flatMap(({ marks }) => marks),
      ),
    ];
  for (const [name, trial] of listTrials(scenario)) {
    const other = drawTrial(scenario, module, trial, growth);
    const newMarks = other.end.marks.filter((mark) => !end.marks.includes(mark));
    lines.push(`${name}: ${other.outcome}`, ...formatChanges([], newMarks));
  }
  return lines;
}

export async function formatStageGolden(scenario: Scenario): Promise<string> {
  const lines = formatStage(scenario, await loadProtocol(scenario.protocol));
  return `${lines.join('\n')}\n`;
}
