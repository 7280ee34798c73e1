/** What the words give is what the schemas take, and the engine does it. */

import { expect, it } from 'vitest';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { command } from '#/scenario/schema/command';
import { type Scenario, scenario, variant } from '#/scenario/schema/scenario';
import { check } from '../schema/claim';
import {
  crash,
  cut,
  delay,
  drop,
  duplicate,
  faults,
  invoke,
  lasting,
  link,
  mend,
  message,
  ms,
  numbers,
  onItsWay,
  pause,
  restart,
  resume,
  rule,
  second,
  set,
  steady,
  toMessages,
  toNodes,
  ways,
} from './index';

const ask = await loadProtocol('ask');
const answer = message('B', 'A', 'answer');

it.each([
  crash('B'),
  crash('B', { disk: 'lost', afterEffect: 1, on: 'question' }),
  restart('B'),
  pause('B'),
  resume('B'),
  cut(ways('A', 'B', 'C')),
  mend(ways('A', 'B')),
  rule(ways('A', 'B'), { loss: 0.3, ...steady(20 * ms) }),
  drop(answer),
  duplicate(answer),
  delay(answer, second),
  set('limit', 3),
  invoke('A', 'ask', 'B'),
  invoke('A', 'ask'),
])('$verb is a command', (it) => {
  expect(command.parse(it)).toEqual(it);
  expect(command.safeParse({ ...it, verb: 'explode' }).success).toBe(false);
});

it('lists faults in one order, whatever order they are named in', () => {
  expect(faults('invoke', toNodes, 'drop')).toEqual(faults('drop', 'invoke', toNodes));
  expect(faults(toMessages, 'set')).not.toContain('crash');
});

it('counts exactly or within a range', () => {
  const checks = numbers({ orders: 20, pizzas: { atLeast: 21 } });
  expect(checks).toEqual([
    { number: 'orders', is: 20 },
    { number: 'pizzas', atLeast: 21 },
  ]);
  for (const each of checks) expect(check.parse(each)).toEqual(each);
});

const asking = (script: Scenario['script']): Scenario =>
  scenario.parse({
    name: 'asking',
    title: 'Asking',
    summary: 'A asks B.',
    protocol: 'ask',
    seed: 1,
    nodes: [
      { id: 'A', role: 'asker', x: 0, y: 0 },
      { id: 'B', role: 'answerer', x: 9, y: 9 },
    ],
    links: [link('A', 'B', steady(10 * ms))],
    params: { firstUs: 0, again: false, patienceUs: second },
    script,
    stop: { atUs: 2 * second },
    faults: faults(toMessages, toNodes),
    knobs: [],
    actions: [],
    kinds: {},
    moments: {},
  });
const happened = (script: Scenario['script']) =>
  finish(asking(script), ask).trace.map(({ type, at }) => `${type} at ${at / ms}`);

it('ends by itself what lasts a while', () => {
  expect(happened([lasting('crash', 5 * ms, 30 * ms, crash('B'))] as never)).toEqual(
    expect.arrayContaining(['crashed at 5', 'restarted at 35']),
  );
  expect(happened([lasting('pause', 5 * ms, 30 * ms, pause('B'))] as never)).toEqual(
    expect.arrayContaining(['paused at 5', 'resumed at 35']),
  );
});

it('reaches a message on its way, and no other', () => {
  const { script = [] } = variant.parse({ script: [onItsWay(drop(answer), 4 * ms)] });
  const sent = happened([]).find((it) => it.startsWith('delivered'));
  expect(sent).toBeDefined();
  expect(happened(script)).toContain('dropped at 14');
  const other = variant.parse({ script: [onItsWay(drop(message('A', 'B', 'answer')), 4 * ms)] });
  expect(happened(other.script).some((it) => it.startsWith('dropped'))).toBe(false);
});
