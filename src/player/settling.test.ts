import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { everything } from '#/scenario/everything';
import { knobCommand, type Scalar } from '#/scenario/knobs';
import { openLink } from '#/scenario/link/open';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario } from '#/scenario/schema/scenario';
import type { Micros, Step, View } from '#/sim';
import { keptRunOf, linkOf, Player, replay, settled, stillness } from './index';

/** As older runs have them: turned in the middle of a run. */
const knobsOf = (player: Player) =>
  player.scenario.knobs
    .filter(({ bind }) => !('scripted' in bind))
    .map((knob) => ({
      knob,
      turn: (value: Scalar) => player.act(knobCommand(knob, value, player.view())),
    }));

type Given = Extract<Step, { command: unknown }>;
const set = (index: number, at: number, value: number, param = 'room'): Given => ({
  index,
  at,
  command: { verb: 'set', param, value },
});

describe('settings that nothing has seen', () => {
  it('go, and what follows moves up', () => {
    expect(settled([set(3, 5, 1), set(4, 5, 2), set(5, 6, 3), set(9, 8, 4)])).toEqual([
      set(3, 6, 3),
      set(7, 8, 4),
    ]);
  });

  it.each([
    ['something happened in between', [set(3, 5, 1), set(5, 5, 2)]],
    ['another thing was set', [set(3, 5, 1), set(4, 5, 2, 'retries')]],
    ['the same thing was set before that', [set(3, 5, 1), set(4, 5, 2, 'retries'), set(5, 5, 3)]],
    [
      'it adds to what was there',
      [5, 6].map(
        (index): Given => ({ index, at: 9, command: { verb: 'clock', node: 'a' as never, stepUs: 1 } }),
      ),
    ],
    [
      'time has passed on the clock',
      [5, 6].map(
        (index): Given => ({
          index,
          at: index,
          command: { verb: 'slow', node: 'a' as never, factor: index },
        }),
      ),
    ],
  ])('stay where %s', (_title, steps) => {
    expect(settled(steps)).toBe(steps);
  });
});

/** What a view shows, but for the numbers that count what was done. */
const shown = ({ nodes, links, messages, params, ledger, at }: View) => ({
  ...{ nodes, links, params, ledger, at },
  messages: messages.map(({ entry: _, ...message }) => message),
});

it.each(['call', 'service', 'clock-store', 'raft-three'] as const)(
  'a run of %s comes out the same without them, whatever slider is dragged, and when',
  async (name) => {
    const read = scenario.parse(await scenarioLoaders[name]()) as Scenario;
    const module = await loadProtocol(read.protocol);
    const start = () =>
      new Player({ scenario: read, offered: everything(read, module), module, ticker: stillness });
    const knobs = knobsOf(start());
    const drag = fc.record({
      at: fc.nat(read.stop.atUs / 4),
      knob: fc.nat(knobs.length - 1),
      places: fc.array(fc.double({ min: 0.1, max: 1, noNaN: true }), { minLength: 1, maxLength: 6 }),
      moves: fc.nat(3),
    });
    fc.assert(
      fc.property(fc.array(drag, { minLength: 1, maxLength: 4 }), (drags) => {
        const one = start();
        for (const { at, knob, places, moves } of [...drags].sort((a, b) => a.at - b.at)) {
          one.seek(at);
          for (const [i, place] of places.entries()) {
            one.seek((at + i * moves) as Micros);
            const turned = knobsOf(one)[knob];
            turned?.turn(valueAt(turned.knob.kind, place));
          }
        }
        const { steps } = one.recording.branch(one.store.getState().branch);
        const again = start();
        again.reset(settled(steps as readonly Given[]));
        const end = read.stop.atUs / 3;
        one.seek(end);
        again.seek(end);
        expect(shown(again.view())).toEqual(shown(one.view()));
      }),
      { numRuns: 40 },
    );
  },
);

function valueAt(kind: ReturnType<typeof knobsOf>[number]['knob']['kind'], place: number): Scalar {
  if (kind === 'switch') return place > 0.5;
  if ('min' in kind) return kind.min + Math.round((place * (kind.max - kind.min)) / kind.step) * kind.step;
  return kind[Math.floor(place * (kind.length - 1))]?.value ?? '';
}

describe('a run that is taken along', () => {
  const drag = async (times: number) => {
    const read = scenario.parse(await scenarioLoaders.call()) as Scenario;
    const module = await loadProtocol(read.protocol);
    const one = new Player({ scenario: read, module, ticker: stillness });
    one.seek(20_000);
    for (let i = 0; i < times; i++) one.act({ verb: 'set', param: 'retries', value: i % 4 });
    one.runUntil('end');
    return {
      one,
      open: (text: string | null) =>
        openLink(text ?? '', { lessons: [], scenarios: { call: read } }, loadProtocol),
    };
  };

  it('holds a dragged slider once, in what is kept and in a link that opens', async () => {
    const { one, open } = await drag(700);
    expect(keptRunOf(one).steps).toHaveLength(1);
    const opened = await open(linkOf(one));
    expect(opened.ok && opened.payload.steps).toEqual(keptRunOf(one).steps);
    one.seek(20_000);
    expect((await open(linkOf(one))).ok).toBe(true);
    const [from, to] = [one.view().digest, replay(one, keptRunOf(one))];
    expect(to).toBeNull();
    expect(one.view().digest).not.toBe(from);
  });

  it('holds what was set for all of it', async () => {
    const { one, open } = await drag(1);
    const [knob] = one.scenario.knobs;
    if (!knob || typeof knob.kind !== 'object' || !('max' in knob.kind)) throw new Error('No slider.');
    one.set({ [knob.id]: knob.kind.max });
    const kept = keptRunOf(one);
    expect(kept.knobs).toEqual({ [knob.id]: knob.kind.max });
    const opened = await open(linkOf(one));
    expect(opened.ok && opened.payload.variant?.knobs).toEqual(kept.knobs);
    one.restore();
    expect(replay(one, kept)).toBeNull();
    expect(one.knob(knob.id)).toBe(knob.kind.max);
    expect(replay(one, { steps: [], knobs: { gone: 1 } })).toMatch(/earlier version/);
  });
});
