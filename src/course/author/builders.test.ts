/** Checks that the builders produce data that passes the schemas and runs in the simulator. */

import { expect, it } from 'vitest';
import { runToEnd } from '#/engine/runs/finished-run';
import { command } from '#/engine/scenario/schema/command';
import { type Scenario, scenario, variant } from '#/engine/scenario/schema/scenario';
import { getEndCommand } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { check } from '../schema/claim';
import {
  bothWays,
  constantLatency,
  crash,
  cut,
  delay,
  drop,
  duplicate,
  heal,
  inFlight,
  invoke,
  link,
  message,
  ms,
  numbers,
  pause,
  restart,
  resume,
  rule,
  second,
  set,
  timedFault,
} from './index';

const detector = await loadProtocol('failure-detector');
const answerMessage = message('B', 'A', 'answer');

it.each([
  crash('B'),
  crash('B', { disk: 'lost', afterEffect: 1, on: 'question' }),
  restart('B'),
  pause('B'),
  resume('B'),
  cut(bothWays('A', 'B', 'C')),
  heal(bothWays('A', 'B')),
  rule(bothWays('A', 'B'), { loss: 0.3, ...constantLatency(20 * ms) }),
  drop(answerMessage),
  duplicate(answerMessage),
  delay(answerMessage, second),
  set('limit', 3),
  invoke('A', 'ask', 'B'),
  invoke('A', 'ask'),
])('builds a valid $verb command', (value) => {
  expect(command.parse(value)).toEqual(value);
  expect(command.safeParse({ ...value, verb: 'explode' }).success).toBe(false);
});

it('builds exact and range checks for numbers', () => {
  const checks = numbers({ orders: 20, pizzas: { atLeast: 21 } });
  expect(checks).toEqual([
    { number: 'orders', is: 20 },
    { number: 'pizzas', atLeast: 21 },
  ]);
  for (const numberCheck of checks) expect(check.parse(numberCheck)).toEqual(numberCheck);
});

const createScenario = (script: Scenario['script']): Scenario =>
  scenario.parse({
    name: 'asking',
    title: 'Asking',
    summary: 'A asks B.',
    protocol: 'failure-detector',
    seed: 1,
    nodes: [
      { id: 'A', role: 'monitor' },
      { id: 'B', role: 'responder' },
    ],
    links: [link('A', 'B', constantLatency(10 * ms))],
    params: { initialDelayUs: 0, repeats: false, timeoutUs: second },
    script,
    stop: { atUs: 2 * second },
    knobs: [],
    actions: [],
  });
const getEvents = (script: Scenario['script']) =>
  runToEnd(createScenario(script), detector).trace.map(({ type, at }) => `${type} at ${at / ms}`);

it('undoes a timed fault after its duration', () => {
  expect(getEvents([timedFault('crash', 5 * ms, 30 * ms, crash('B'))] as never)).toEqual(
    expect.arrayContaining(['crashed at 5', 'restarted at 35']),
  );
  expect(getEvents([timedFault('pause', 5 * ms, 30 * ms, pause('B'))] as never)).toEqual(
    expect.arrayContaining(['paused at 5', 'resumed at 35']),
  );
});

it.each([crash('B'), pause('B'), cut(bothWays('A', 'B'))])(
  'ends a timed $verb as the fault table does',
  (begin) => {
    expect(timedFault('fault', 0, ms, begin).endCommand).toEqual(getEndCommand(command.parse(begin)));
  },
);

it('applies an in-flight command only to the given message', () => {
  const { script = [] } = variant.parse({ script: [inFlight(drop(answerMessage), 4 * ms)] });
  const delivery = getEvents([]).find((value) => value.startsWith('delivered'));
  expect(delivery).toBeDefined();
  expect(getEvents(script)).toContain('dropped at 14');
  const otherMessageVariant = variant.parse({
    script: [inFlight(drop(message('A', 'B', 'answer')), 4 * ms)],
  });
  expect(getEvents(otherMessageVariant.script).some((value) => value.startsWith('dropped'))).toBe(false);
});
