/** The displays of the consistency and clock lessons mark the failure as wrong, and nothing in the fixed run. */

import { expect, it } from 'vitest';
import type { Field, Item } from '#/engine/contracts';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import twoPhones from '#/protocols/or-set/scenarios/crdts';
import quizShow from '#/protocols/ordered-broadcast/scenarios/sequential';
import groupChat from '#/protocols/ordered-broadcast/scenarios/spectrum';
import sharedShoppingList from '#/protocols/register/scenarios/eventual';
import twoReplicas from '#/protocols/register/scenarios/linearizability';
import geoReplicas from '#/protocols/register/scenarios/pacelc';
import sharedDinnerPlan from '#/protocols/register/scenarios/vector-clocks';
import cancelledOrder from '#/protocols/time/scenarios/central-time';
import replicatedLamp from '#/protocols/time/scenarios/clocks';
import { playTrial } from './check-stage.fixture';

type Knobs = NonNullable<Variant['knobs']>;

/** Returns the wrong items and fields at the end of a run, such as "B: off, 360 ms". */
async function getWrongItems(system: object, knobs: Knobs): Promise<string[]> {
  const scenario = schema.parse({ name: 'test', title: 'Test', summary: 'Test.', ...system }) as Scenario;
  const run = playTrial(scenario, await loadProtocol(scenario.protocol), {
    variant: { knobs },
    commands: [],
  });
  const { nodes, groundTruth } = run.cards(run.now());
  run.destroy();
  return [...nodes, { id: 'groundTruth', views: groundTruth?.views ?? [] }].flatMap(({ id, views }) =>
    views
      .flatMap((view): readonly (Item | Field)[] =>
        view.type === 'thing'
          ? [view]
          : view.type === 'list' || view.type === 'fields' || view.type === 'shelf'
            ? view.items
            : [],
      )
      .filter(({ status }) => status === 'wrong')
      .map((item) => `${id}: ${'text' in item ? item.text : item.value}`),
  );
}

it.each<[string, object, Knobs, Knobs]>([
  ['ann: stale $10', geoReplicas, {}, { 'write-quorum': 3 }],
  ['bob: stale 0', twoReplicas, {}, { 'bob-start': 20 }],
  ['Oslo: Lisbon has Ben first', quizShow, {}, { order: 'last is sequencer' }],
  ['K: cheese is lost', sharedShoppingList, {}, { merge: 'siblings' }],
  ['B: off, 360 ms', replicatedLamp, { 'b-clock': -120 }, { 'b-clock': -120, gap: 300 }],
  ['A: pizza lost silently', sharedDinnerPlan, {}, { gap: 150 }],
  ['A: cancelled, 28 ms', cancelledOrder, {}, { wait: 14 }],
  ['kim: cheese is back', twoPhones, {}, { merge: 'observed-remove set' }],
])('marks “%s” only in the failing run', async (item, system, failing, fixed) => {
  expect(await getWrongItems(system, failing)).toContain(item);
  expect(await getWrongItems(system, fixed)).toEqual([]);
});

it.each(['first is sequencer', 'causal', 'arrival'])(
  'marks no anomaly that “%s” allows',
  async (consistency) => {
    expect(await getWrongItems(groupChat, { consistency })).toEqual([]);
  },
);
