/** What stands in front of each lesson's figure decides something: set otherwise, the run comes to something else. */
import { expect, it } from 'vitest';
import { Player, stillness } from '#/player';
import type { ProtocolModule } from '#/protocols';
import type { Scalar } from '#/scenario/knobs';
import { wholeRun } from '#/scenario/metrics/whole-run';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Knob, type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { frontActions, frontKnobs } from './Front';

const found = import.meta.glob<{ default: unknown }>('/lessons/*/scenario.ts', { eager: true });
const lessons = Object.values(found).map(({ default: data }): Scenario => schema.parse(data));

type Settings = Readonly<Record<string, Scalar>>;

/** What the sentence is once the run is over, with an action pressed in it or none. */
function comesTo(scenario: Scenario, module: ProtocolModule, knobs: Settings, press?: string): string {
  const player = new Player({ scenario, module, ticker: stillness });
  player.set(knobs);
  const action = scenario.actions.find(({ id }) => id === press);
  // After a run, a fault is done at the moment that the scenario names for it.
  if (action) player.seek(player.film().end);
  if (action) player.press(action);
  if (!module.meter) {
    player.seek(player.film().end);
    return player.result()?.says ?? '';
  }
  const { steps } = player.recording.branch(player.store.getState().branch);
  return resultAt(scenario, module, wholeRun(scenario, module, player.variant, steps))?.says ?? '';
}

/** Of a slider its ends first, which say most. */
function valuesOf({ kind, default: usual }: Knob): readonly Scalar[] {
  if (kind === 'switch') return [!usual];
  if (Array.isArray(kind)) return kind.map(({ value }) => value).filter((value) => value !== usual);
  const { min, max, step } = kind;
  const at = (share: number) => min + step * Math.round(((max - min) * share) / step);
  return [max, min, at(0.5), at(0.25)].filter((value) => value !== usual);
}

/** The controls in front that decide nothing, as things stand or after one fault. */
async function idleIn(scenario: Scenario): Promise<readonly string[]> {
  const module = await loadProtocol(scenario.protocol);
  const front = frontKnobs(scenario);
  const presses = [undefined, ...frontActions(scenario).map(({ id }) => id)];
  const decides = (knob: Knob): boolean => {
    const needed = knob.only ? { [knob.only.knob]: knob.only.is } : {};
    const set = front
      .filter((other) => other !== knob)
      .flatMap((other) => valuesOf(other).map((value): Settings => ({ [other.id]: value })));
    // Some answer a fault only beside another: saved undos, where undos are made.
    const pairs = set.flatMap((one, i) => set.slice(i + 1).map((other) => ({ ...one, ...other })));
    return [{}, ...set, ...pairs].some((settings) =>
      presses.some((press) => {
        const says = (own: Settings) => comesTo(scenario, module, { ...needed, ...settings, ...own }, press);
        const usual = says({});
        return valuesOf(knob).some((value) => says({ [knob.id]: value }) !== usual);
      }),
    );
  };
  return front.filter((knob) => !decides(knob)).map(({ label }) => label);
}

it.each(lessons.map((scenario) => [scenario.name, scenario] as const))(
  'each control in front of %s changes what is said of the run',
  async (_, scenario) => expect(await idleIn(scenario)).toEqual([]),
);

it('a control that changes nothing is found', async () => {
  const [first] = lessons;
  const [link] = first?.links ?? [];
  if (!first || !link) throw new Error('The first lesson has no link.');
  const [from, to] = link.between;
  const order: Knob = {
    id: 'order',
    label: 'Keeps order',
    bind: { order: 'fifo', links: [{ from, to }] },
    kind: 'switch',
    default: false,
  };
  const scenario = { ...first, knobs: [...first.knobs, order], front: [...(first.front ?? []), 'order'] };
  expect(await idleIn(scenario)).toEqual(['Keeps order']);
});
