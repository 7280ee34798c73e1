/** Checks that every primary knob of every lesson can change the result of the run. */
import { expect, it } from 'vitest';
import type { ProtocolModule } from '#/engine/contracts';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import type { Scalar } from '#/engine/scenario/knobs';
import { type Knob, type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { nullTicker, Player } from '#/web/player';
import { getPrimaryActions, getPrimaryKnobs, layOutSettings } from './settings-layout';

const modules = import.meta.glob<{ default: unknown }>('/lessons/*/scenario.ts', { eager: true });
const lessonScenarios = Object.values(modules).map(({ default: data }): Scenario => schema.parse(data));

type Settings = Readonly<Record<string, Scalar>>;

/** Returns the result text at the end of the run, optionally after an action. */
function getFinalResult(
  scenario: Scenario,
  module: ProtocolModule,
  knobs: Settings,
  actionId?: string,
): string {
  const player = new Player({ scenario, module, ticker: nullTicker });
  player.setKnobs(knobs);
  const action = scenario.actions.find(({ id }) => id === actionId);
  // At the end of a run, `runAction` seeks back to the time at which the scenario says the action applies.
  if (action) player.seek(player.timeScale().end);
  if (action) player.runAction(action);
  if (!module.meter) {
    player.seek(player.timeScale().end);
    return player.result()?.text ?? '';
  }
  const { steps } = player.recording;
  return getResult(scenario, module, simulateFullRun(scenario, module, player.variant, steps))?.text ?? '';
}

/** Returns non-default values to try, starting with a slider's extremes. */
function getSampleValues({ kind, default: defaultValue }: Knob): readonly Scalar[] {
  if (kind === 'switch') return [!defaultValue];
  if (Array.isArray(kind)) return kind.map(({ value }) => value).filter((value) => value !== defaultValue);
  const { min, max, step } = kind;
  const valueAtFraction = (fraction: number) => min + step * Math.round(((max - min) * fraction) / step);
  return [max, min, valueAtFraction(0.5), valueAtFraction(0.25)].filter((value) => value !== defaultValue);
}

/** Returns the labels of the primary knobs that never change the result, with or without one action. */
async function findIneffectiveKnobs(scenario: Scenario): Promise<readonly string[]> {
  const module = await loadProtocol(scenario.protocol);
  const primaryKnobs = getPrimaryKnobs(scenario);
  const actionIds = [undefined, ...getPrimaryActions(scenario).map(({ id }) => id)];
  const changesResult = (knob: Knob): boolean => {
    const prerequisite = knob.only ? { [knob.only.knob]: knob.only.is } : {};
    const singleChanges = primaryKnobs
      .filter((other) => other !== knob)
      .flatMap((other) => getSampleValues(other).map((value): Settings => ({ [other.id]: value })));
    // Some knobs matter only in combination with others.
    const pairs = singleChanges.flatMap((change, i) =>
      singleChanges.slice(i + 1).map((other) => ({ ...change, ...other })),
    );
    return [{}, ...singleChanges, ...pairs].some((settings) =>
      actionIds.some((actionId) => {
        const resultWith = (overrides: Settings) =>
          getFinalResult(scenario, module, { ...prerequisite, ...settings, ...overrides }, actionId);
        const baseline = resultWith({});
        return getSampleValues(knob).some((value) => resultWith({ [knob.id]: value }) !== baseline);
      }),
    );
  };
  return primaryKnobs.filter((knob) => !changesResult(knob)).map(({ label }) => label);
}

it.each(lessonScenarios.map((scenario) => [scenario.name, scenario] as const))(
  'every primary knob of %s can change the result',
  async (_, scenario) => expect(await findIneffectiveKnobs(scenario)).toEqual([]),
);

it('every lesson has room for all of its primary knobs, which include its failure slider and its fix', () => {
  const hidden = lessonScenarios.flatMap((scenario) =>
    getPrimaryKnobs(scenario)
      .filter((knob) => layOutSettings(scenario).overflow.includes(knob))
      .map(({ id }) => `${scenario.name}: ${id}`),
  );
  expect(hidden).toEqual([]);
});

it('detects a knob without an effect', async () => {
  const [first] = lessonScenarios;
  const [link] = first?.links ?? [];
  if (!first || !link) throw new Error('The first lesson has no link.');
  const [from, to] = link.between;
  const fifoKnob: Knob = {
    id: 'order',
    label: 'Keeps order',
    bind: { order: 'fifo', links: [{ from, to }] },
    kind: 'switch',
    default: false,
  };
  const scenario = {
    ...first,
    knobs: [...first.knobs, fifoKnob],
    primaryKnobs: [...(first.primaryKnobs ?? []), 'order'],
  };
  expect(await findIneffectiveKnobs(scenario)).toEqual(['Keeps order']);
});
