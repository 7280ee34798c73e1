/** Each button of each scenario in the lab changes the run, besides the entry of its own command, or says why it can't. */
import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { Player, stillness } from '#/player';
import { loadProtocol } from '#/scenario/protocol';
import { type Action, type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { allActions } from './Front';

const lessons = import.meta.glob('/lessons/*/scenario.ts', { eager: true, import: 'default' });
const others = await Promise.all(Object.values(scenarioLoaders).map((load) => load()));
const scenarios = [...Object.values(lessons), ...others].map((data) => schema.parse(data));

const MOST_EVENTS = 5_000;

/** What happens, without commands and without the numbers of entries, which a command shifts. */
function happenings(player: Player): readonly string[] {
  const { recording, store } = player;
  const { branch } = store.getState();
  recording.advance(branch, undefined, MOST_EVENTS);
  const entries = recording
    .branch(branch)
    .trace.filter(({ type }) => type !== 'command')
    .slice(0, MOST_EVENTS / 2)
    .map((entry) => JSON.stringify({ ...entry, id: 0, event: 0, cause: 0, causes: 0 }));
  // A node may learn something and tell no other, as a router does that reads along.
  const words = player.ahead()?.view.nodes.map((node) => node.words);
  return [...entries, JSON.stringify(words)];
}

async function deadIn(scenario: Scenario): Promise<readonly string[]> {
  const module = await loadProtocol(scenario.protocol);
  // Under load, only the first events are compared, so the button is pressed before them.
  const opening = module.meter ? { opening: { atUs: 0 } } : {};
  const open = () => new Player({ scenario, module, ticker: stillness, ...opening });
  const untouched = happenings(open()).join();
  const changes = (action: Action, player: Player) =>
    player.press(action) === null && happenings(player).join() !== untouched;
  const isDead = (action: Action): boolean => {
    const early = open();
    // It is grey, and a press says why.
    if (early.refusalOf(action) !== null) return early.press(action) === null;
    if (changes(action, early)) return false;
    // At first, the scenario's own script may do the same as the button.
    const late = open();
    if (!module.meter) late.seek(0.9 * late.film().end);
    return !changes(action, late);
  };
  return allActions(scenario)
    .filter(isDead)
    .map(({ label }) => `${scenario.name}: ${label}`);
}

it('no button is dead', async () => {
  expect((await Promise.all(scenarios.map(deadIn))).flat()).toEqual([]);
});

it('a button that only leaves its own entry is found, in every scenario', async () => {
  for (const scenario of scenarios) {
    const [from, to] = scenario.links[0]?.between ?? [];
    const nothing = {
      id: 'x',
      label: 'Nothing',
      command: { verb: 'rule', links: [{ from, to }], rules: {} },
    };
    const withIt = schema.parse({ ...scenario, faults: ['rule'], actions: [nothing] });
    expect(await deadIn(withIt)).toEqual([`${scenario.name}: Nothing`]);
  }
});
