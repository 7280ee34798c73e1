import { expect, it } from 'vitest';
import { scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import dinner from '#/protocols/register/scenarios/vector-clocks';
import { lose, message, ms } from '../../author';
import { ScenarioRunner } from '../../verify/scenario-runner';
import { computePicture } from '../compute-picture';
import { control } from '../controls';
import { type CausalityPicture, causality } from './causality';

const scenario = scenarioSchema.parse(dinner);
const runner = new ScenarioRunner(scenario, await loadProtocol(scenario.protocol));
const compute = (definition: ReturnType<typeof causality>) =>
  computePicture(definition, runner).picture as CausalityPicture;
const listIds = (events: readonly { id: string }[]) => events.map(({ id }) => id).join(' ');

const ofRun = {
  caption: '',
  checks: [],
  lanes: ['A', 'B'],
  events: {
    pizza: { at: { type: 'persisted', node: 'A', contains: 'pizza' } },
    sushi: { at: { type: 'persisted', node: 'B', contains: 'sushi' } },
  },
  messages: { replicate: '' },
} as const;

it('finds the past and the future of each event of a script, also over several messages', () => {
  const { frames } = compute(
    causality({
      caption: '',
      checks: [],
      lanes: ['A', 'B', 'C'],
      clock: 'vector',
      script: [
        { id: 'a1', node: 'A', kind: 'send', message: 'm' },
        { id: 'c1', node: 'C', kind: 'local' },
        { id: 'b1', node: 'B', kind: 'receive', message: 'm' },
        { id: 'a2', node: 'A', kind: 'local' },
        { id: 'b2', node: 'B', kind: 'send', message: 'n' },
        { id: 'c2', node: 'C', kind: 'receive', message: 'n' },
      ],
      pick: 'a1',
      verdict: ({ get, past, future, concurrent }, { event }) => [
        [get(event).stamp, ...[past, concurrent, future].map(listIds)].join('|'),
      ],
    }),
  );
  expect(frames.map(({ verdict }) => verdict.headline)).toEqual([
    '1, 0, 0||c1|b1 a2 b2 c2',
    '0, 0, 1||a1 b1 a2 b2|c2',
    '1, 1, 0|a1|c1 a2|b2 c2',
    '2, 0, 0|a1|c1 b1 b2 c2|',
    '1, 2, 0|a1 b1|c1 a2|c2',
    '1, 2, 2|a1 c1 b1 b2|a2|',
  ]);
  const shaded = frames.map(
    ({ drawing }) => `${drawing.past ? 'past' : ''}|${drawing.future ? 'future' : ''}`,
  );
  expect(shaded).toEqual(['|future', '|future', 'past|future', 'past|', 'past|future', 'past|']);
});

it('puts a write in the past only once a message about it has arrived', () => {
  const { frames } = compute(
    causality({
      ...ofRun,
      controls: { gap: control.slider('Gap', [50, 150], { start: 50 }), isLost: control.toggle('Lost') },
      variant: ({ gap, isLost }) => ({
        knobs: { gap },
        script: isLost ? [lose(message('A', 'B', 'replicate'), 5 * ms)] : [],
      }),
      past: { of: 'sushi', label: 'Seen' },
      verdict: ({ past }) => [listIds(past)],
    }),
  );
  expect(frames.map(({ verdict }) => verdict.headline)).toEqual(['', '', 'pizza', '']);
});

it('follows a side channel into the past', () => {
  const { pizza, sushi } = ofRun.events;
  const { frames } = compute(
    causality({
      ...ofRun,
      variant: { knobs: { gap: 50 } },
      sideChannels: [{ text: 'phone call', from: pizza.at, until: sushi.at }],
      past: { of: 'sushi', label: 'Seen' },
      verdict: ({ past }) => [listIds(past)],
    }),
  );
  expect(frames[0]?.verdict.headline).toBe('pizza');
});

it('bends a cut around the events that it contains', () => {
  const { frames } = compute(
    causality({
      ...ofRun,
      variant: {},
      isToScale: true,
      cut: { label: 'Backup', atUs: () => 55 * ms, contains: ({ node }) => node === 'B' },
      verdict: () => [''],
    }),
  );
  const { events: [pizza, sushi] = [], cut } = frames[0]?.drawing ?? {};
  expect([pizza?.isHollow, sushi?.isHollow]).toEqual([true, false]);
  expect(cut?.crossings[0]).toBeLessThan(Number(pizza?.at));
  expect(cut?.crossings[1]).toBeGreaterThan(Number(sushi?.at));
});
