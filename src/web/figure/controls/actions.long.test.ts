/** Checks that every action of every scenario either changes the run or is rejected with a reason. */
import { expect, it } from 'vitest';
import { type Action, type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadAllScenarios } from '#/protocols/scenarios.fixture';
import { nullTicker, Player } from '#/web/player';
import { getAllActions } from './settings-layout';

const lessonScenarios = import.meta.glob('/lessons/*/scenario.ts', { eager: true, import: 'default' });
const protocolScenarios = await loadAllScenarios();
const scenarios = [...Object.values(lessonScenarios), ...protocolScenarios].map((data) => schema.parse(data));

const MAX_EVENTS = 5_000;

/** Serializes the run, without command entries and without the ids that a command shifts. */
function serializeRun(player: Player): readonly string[] {
  const { recording } = player;
  recording.advance(undefined, MAX_EVENTS);
  const entries = recording.trace
    .filter(({ type }) => type !== 'command')
    .slice(0, MAX_EVENTS / 2)
    .map((entry) => JSON.stringify({ ...entry, id: 0, event: 0, cause: 0, causes: 0 }));
  // Include node labels, because a node can change state without sending anything, like an eavesdropping
  // router.
  const nodeLabels = player.lookahead()?.view.nodes.map((node) => node.label);
  return [...entries, JSON.stringify(nodeLabels)];
}

async function findIneffectiveActions(scenario: Scenario): Promise<readonly string[]> {
  const module = await loadProtocol(scenario.protocol);
  // In a run under load, only the first events are compared, so apply the action at time 0.
  const opening = module.meter ? { opening: { atUs: 0 } } : {};
  // Any command would otherwise extend the run, which looks like an effect.
  const fixed = { ...scenario, runLength: 'fixed' } as const;
  const createPlayer = () => new Player({ scenario: fixed, module, ticker: nullTicker, ...opening });
  const baseline = serializeRun(createPlayer()).join();
  const changesRun = (action: Action, player: Player) =>
    player.runAction(action) === null && serializeRun(player).join() !== baseline;
  const isIneffective = (action: Action): boolean => {
    const playerAtStart = createPlayer();
    // A disabled action must also be rejected when run.
    if (playerAtStart.validateAction(action) !== null) return playerAtStart.runAction(action) === null;
    if (changesRun(action, playerAtStart)) return false;
    // Early on, the scenario's own script may do the same as the action, so try again later.
    const playerNearEnd = createPlayer();
    if (!module.meter) playerNearEnd.seek(0.9 * playerNearEnd.timeScale().end);
    return !changesRun(action, playerNearEnd);
  };
  return getAllActions(scenario)
    .filter(isIneffective)
    .map(({ label }) => `${scenario.name}: ${label}`);
}

it('every action has an effect', async () => {
  expect((await Promise.all(scenarios.map(findIneffectiveActions))).flat()).toEqual([]);
});

it('detects an action without an effect in every scenario', async () => {
  for (const scenario of scenarios) {
    const [from, to] = scenario.links[0]?.between ?? [];
    const noOp = {
      id: 'x',
      label: 'Nothing',
      command: { verb: 'rule', links: [{ from, to }], rules: {} },
    };
    const withNoOp = schema.parse({ ...scenario, actions: [noOp] });
    expect(await findIneffectiveActions(withNoOp)).toEqual([`${scenario.name}: Nothing`]);
  }
});
