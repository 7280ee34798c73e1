/** Checks that the cards of calls, orders and live updates mark the failure, and mark nothing once it is fixed. */

import { expect, it } from 'vitest';
import type { StateView } from '#/engine/contracts';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import pizzaCamera from '#/protocols/live-updates/scenarios/bandwidth-is-infinite';
import pizzaTracker from '#/protocols/live-updates/scenarios/transport-is-free';
import { loadProtocol } from '#/protocols/load-protocol';
import pizzaPaid from '#/protocols/orders/scenarios/idempotency-keys';
import pizzaTimeout from '#/protocols/orders/scenarios/network-is-homogeneous';
import pizzaLost from '#/protocols/orders/scenarios/network-is-reliable';
import pizzaFlipped from '#/protocols/orders/scenarios/network-is-secure';
import pizzaRenamed from '#/protocols/orders/scenarios/one-administrator';
import birthday from '#/protocols/orders/scenarios/optimistic-ui';
import call from '#/protocols/rpc/scenarios/call';
import { playTrial } from './check-stage.fixture';

type Knobs = NonNullable<Variant['knobs']>;

function getWrongTexts(view: StateView): readonly string[] {
  if (view.type === 'fields')
    return view.items.flatMap(({ label, value, status }) =>
      status === 'wrong' ? `${label} ${value}`.trim() : [],
    );
  if (view.type === 'thing') return view.status === 'wrong' ? [view.text] : [];
  if (view.type === 'list' || view.type === 'shelf')
    return view.items.flatMap(({ text, note, status }) => (status === 'wrong' ? `${text}: ${note}` : []));
  if (view.type === 'meter' && view.status === 'wrong') return [`${view.label} ${view.text}`];
  return view.type === 'units' && view.status === 'wrong' ? [`${view.label} ${view.value}`] : [];
}

/** Returns the texts that are marked wrong at the end of a run. */
async function findWrongTexts(data: unknown, knobs: Knobs): Promise<readonly string[]> {
  const scenario = schema.parse(data);
  const player = playTrial(scenario, await loadProtocol(scenario.protocol), {
    variant: { knobs },
    commands: [],
  });
  const { nodes, groundTruth } = player.cards(player.now());
  return [...nodes, groundTruth].flatMap((panel) => panel?.views.flatMap(getWrongTexts) ?? []);
}

const deduplicated = { deduplication: 'with the work' };

it.each<[string, unknown, Knobs, Knobs]>([
  ['duplicates 9', pizzaLost, {}, deduplicated],
  ['burnt', pizzaCamera, {}, { picture: 120 }],
  ['reads 9 pizzas', pizzaFlipped, {}, { attack: 'read' }],
  ['pizzas without an address 33', pizzaRenamed, {}, { 'dual-read': 5 }],
  ['at the door: not seen', pizzaTracker, { delivery: 'push', lost: 100 }, { delivery: 'push' }],
  ['$20', pizzaPaid, {}, { 'saves-key': 'with the work' }],
  ['Happy birthday: not sent', birthday, {}, { ...deduplicated, 'after-timeout': 'until confirmed' }],
])('marks “%s” as wrong, and nothing in the fixed run', async (text, scenario, broken, fixed) => {
  expect(await findWrongTexts(scenario, broken)).toContain(text);
  expect(await findWrongTexts(scenario, fixed)).toEqual([]);
});

it.each<[string, unknown, Knobs]>([
  ['an unknown outcome', call, { loss: 100 }],
  ['orders that were lost before anything confirmed them', pizzaLost, { sends: 'once' }],
  ['false alarms', pizzaTimeout, {}],
])('marks nothing as wrong for %s, which only degrade a run', async (_, scenario, knobs) => {
  expect(await findWrongTexts(scenario, knobs)).toEqual([]);
});
