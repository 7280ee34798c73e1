import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createKnobCommand, type Scalar } from '#/engine/scenario/knobs';
import { createPlaygroundScenario } from '#/engine/scenario/playground-scenario';
import { scenario } from '#/engine/scenario/schema/scenario';
import { openLink } from '#/engine/share-links/open';
import type { Micros, RunInput, View } from '#/engine/sim';
import { getCaseCount } from '#/engine/sim/testing/sample.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import callData from '#/protocols/rpc/scenarios/call';
import { loadScenario } from '#/protocols/scenarios.fixture';
import { coalesceInputs, createShareLink, loadSavedRun, nullTicker, Player, toSavedRun } from './index';
import { seekToEnd } from './seek-to-end.fixture';

/**
 * Returns a setter for each knob that dispatches a command in the middle of a run, as in runs saved by older
 * versions.
 */
const getKnobSetters = (player: Player) =>
  player.scenario.knobs
    .filter(({ bind }) => !('scripted' in bind))
    .map((knob) => ({
      knob,
      setValue: (value: Scalar) => player.dispatch(createKnobCommand(knob, value, player.view())),
    }));

const createSetStep = (index: number, at: number, value: number, param = 'queueCapacity'): RunInput => ({
  index,
  at,
  command: { verb: 'set', param, value },
});

describe('coalesceSteps', () => {
  it('drops superseded commands and renumbers the rest', () => {
    expect(
      coalesceInputs([
        createSetStep(3, 5, 1),
        createSetStep(4, 5, 2),
        createSetStep(5, 6, 3),
        createSetStep(9, 8, 4),
      ]),
    ).toEqual([createSetStep(3, 6, 3), createSetStep(7, 8, 4)]);
  });

  it.each([
    ['an event happened in between', [createSetStep(3, 5, 1), createSetStep(5, 5, 2)]],
    ['a different parameter is set', [createSetStep(3, 5, 1), createSetStep(4, 5, 2, 'retries')]],
    [
      'the commands for one parameter are not adjacent',
      [createSetStep(3, 5, 1), createSetStep(4, 5, 2, 'retries'), createSetStep(5, 5, 3)],
    ],
    [
      'the commands are relative',
      [5, 6].map(
        (index): RunInput => ({ index, at: 9, command: { verb: 'clock', node: 'a' as never, stepUs: 1 } }),
      ),
    ],
    [
      'time has passed on the clock',
      [5, 6].map(
        (index): RunInput => ({
          index,
          at: index,
          command: { verb: 'slow', node: 'a' as never, factor: index },
        }),
      ),
    ],
  ])('keeps all steps when %s', (_title, steps) => {
    expect(coalesceInputs(steps)).toBe(steps);
  });
});

/** The parts of a view that don't depend on event numbering. */
const normalizeView = ({ nodes, links, messages, params, ledger, at }: View) => ({
  nodes,
  links,
  params,
  ledger,
  at,
  messages: messages.map(({ entry: _, ...message }) => message),
});

it.each(['call', 'service', 'clock-store', 'raft-three'] as const)(
  'does not change a run of %s, for any slider drag at any time',
  async (name) => {
    const parsed = await loadScenario(name);
    const module = await loadProtocol(parsed.protocol);
    const createPlayer = () =>
      new Player({
        scenario: parsed,
        playground: createPlaygroundScenario(parsed, module),
        module,
        ticker: nullTicker,
      });
    const knobs = getKnobSetters(createPlayer());
    const drag = fc.record({
      at: fc.nat(parsed.stop.atUs / 4),
      knob: fc.nat(knobs.length - 1),
      fractions: fc.array(fc.double({ min: 0.1, max: 1, noNaN: true }), { minLength: 1, maxLength: 6 }),
      gapUs: fc.nat(3),
    });
    fc.assert(
      fc.property(fc.array(drag, { minLength: 1, maxLength: 4 }), (drags) => {
        const player = createPlayer();
        for (const { at, knob, fractions, gapUs } of [...drags].sort((a, b) => a.at - b.at)) {
          player.seek(at);
          for (const [i, fraction] of fractions.entries()) {
            player.seek((at + i * gapUs) as Micros);
            const setter = getKnobSetters(player)[knob];
            setter?.setValue(getValueAtFraction(setter.knob.kind, fraction));
          }
        }
        const { steps } = player.recording;
        const replayed = createPlayer();
        replayed.load(coalesceInputs(steps), {});
        const end = parsed.stop.atUs / 3;
        player.seek(end);
        replayed.seek(end);
        expect(normalizeView(replayed.view())).toEqual(normalizeView(player.view()));
      }),
      { numRuns: getCaseCount(40) },
    );
  },
);

function getValueAtFraction(
  kind: ReturnType<typeof getKnobSetters>[number]['knob']['kind'],
  fraction: number,
): Scalar {
  if (kind === 'switch') return fraction > 0.5;
  if ('min' in kind) return kind.min + Math.round((fraction * (kind.max - kind.min)) / kind.step) * kind.step;
  return kind[Math.floor(fraction * (kind.length - 1))]?.value ?? '';
}

describe('saved runs and share links', () => {
  const simulateDrag = async (commandCount: number) => {
    const parsed = scenario.parse(callData);
    const module = await loadProtocol(parsed.protocol);
    const player = new Player({ scenario: parsed, module, ticker: nullTicker });
    player.seek(20_000);
    for (let i = 0; i < commandCount; i++) player.dispatch({ verb: 'set', param: 'retries', value: i % 4 });
    seekToEnd(player);
    return {
      player,
      open: (text: string | null) => openLink(text ?? '', { scenarios: { call: parsed } }, loadProtocol),
    };
  };

  it('store a slider drag as one step', async () => {
    const { player, open } = await simulateDrag(700);
    expect(toSavedRun(player).steps).toHaveLength(1);
    const opened = await open(createShareLink(player));
    expect(opened.ok && opened.payload.steps).toEqual(toSavedRun(player).steps);
    player.seek(20_000);
    expect((await open(createShareLink(player))).ok).toBe(true);
    const digestBeforeLoad = player.view().digest;
    expect(loadSavedRun(player, toSavedRun(player))).toBeNull();
    expect(player.view().digest).not.toBe(digestBeforeLoad);
  });

  it('include the knob overrides', async () => {
    const { player, open } = await simulateDrag(1);
    const [knob] = player.scenario.knobs;
    if (!knob || typeof knob.kind !== 'object' || !('max' in knob.kind)) throw new Error('No slider.');
    player.setKnobs({ [knob.id]: knob.kind.max });
    const saved = toSavedRun(player);
    expect(saved.knobs).toEqual({ [knob.id]: knob.kind.max });
    const opened = await open(createShareLink(player));
    expect(opened.ok && opened.payload.variant?.knobs).toEqual(saved.knobs);
    player.restoreDefaults();
    expect(loadSavedRun(player, saved)).toBeNull();
    expect(player.getKnob(knob.id)).toBe(knob.kind.max);
    expect(loadSavedRun(player, { steps: [], knobs: { gone: 1 } })).toMatch(/earlier version/);
  });
});
