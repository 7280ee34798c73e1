import fc from 'fast-check';
import { assert, describe, expect, it } from 'vitest';
import { SEED_SETTING } from '#/course/lab/lab-system';
import { linkSavedRun } from '#/course/lab/link-saved-run';
import { endsFault } from '#/course/lab/read-moves';
import { getSpan } from '#/course/puzzles/fault-spans';
import { getLiveMoveId, isLasting } from '#/course/puzzles/live-moves';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { recordRun } from '#/engine/runs/record-run';
import { withTimeLimit } from '#/engine/scenario/time-limit';
import { encodeLink } from '#/engine/share-links/codec';
import { openLink } from '#/engine/share-links/open';
import { createPayload } from '#/engine/share-links/payload';
import { formatDigest, nodeId } from '#/engine/sim';
import { isSampleRun } from '#/engine/sim/testing/sample.fixture';
import { second } from '#/engine/units';
import { loadProtocol } from '#/protocols/load-protocol';
import { sampleScenario } from '#/web/stage/sample-scenario.fixture';
import { openLab, type TestLab } from './test-lab.fixture';

function summarize({ player }: TestLab) {
  const { status, text, why, numbers, nodesDown } = player.finalResult();
  return { status, text, why, numbers, nodesDown };
}

/** A setting that changes nothing makes the Lab run a link's moves, in place of its steps. */
const runFromMoves = (lab: TestLab) =>
  lab.set({ [SEED_SETTING]: lab.setup.variant.seed ?? lab.scenario.seed });

/** Lists the moves with the spans of their bars. A link joins a separate repair with the fault that it ends. */
function listFaults({ bars }: TestLab): string[] {
  const moves = bars.flatMap((bar) => bar.moves.map((move) => ({ ...move, span: bar.span })));
  const isJoined = (move: (typeof moves)[number]) =>
    move.type === 'command' &&
    moves.some(
      (other) => other.span.toUs === move.span.fromUs && isLasting(other) && endsFault(move.command, other),
    );
  return moves
    .filter((move) => !isJoined(move))
    .map(getLiveMoveId)
    .sort();
}

/** False if the run rejects a command, moves one to its message, or adds to a link's own loss. */
const isAppliedAsGiven = ({ player: { recording }, setup, system, moves }: TestLab) =>
  !recording.trace.some(
    (entry) =>
      entry.type === 'command' &&
      entry.rejection !== null &&
      setup.commands.some(({ command }) => command === entry.command),
  ) &&
  moves.every((move) => {
    if (move.type === 'lose') return !recording.viewAt(0).links.some(({ rules }) => rules.loss > 0);
    return (
      move.type !== 'command' ||
      setup.commands.some(
        ({ at, command }) => command === move.command && at === getSpan(system, moves, move).fromUs,
      )
    );
  });

/** On a link that loses more anyway, the end of a loss changes nothing. It lengthens the run, but no link has it as a step. */
const hasIdleRepair = ({ setup, system, moves }: TestLab) =>
  moves.some((move) => {
    const toUs = move.type === 'lose' ? getSpan(system, moves, move).toUs : null;
    return toUs !== null && setup.commands.every(({ at }) => at !== toUs);
  });

const edit = fc.record({
  kind: fc.constantFrom('action', 'action', 'repair', 'setting'),
  percent: fc.nat(100),
  choice: fc.noBias(fc.nat(999)),
});

it.each(['neither', 'cap', 'two-phase-commit', 'raft-3', 'paxos-3', 'quorum-3'])(
  '%s: a link keeps the result and the moves of any edits',
  async (name) => {
    const numRuns = isSampleRun ? 20 : 100;
    let comparedCount = 0;
    const property = fc.asyncProperty(
      fc.array(edit, { minLength: 1, maxLength: 6 }),
      fc.context(),
      async (edits, context) => {
        const lab = await openLab(name);
        for (const { kind, percent, choice } of edits) {
          const choose = <T>(items: readonly T[]) => items[choice % items.length];
          lab.seek((lab.player.endUs * percent) / 100);
          if (kind !== 'setting') {
            choose(
              lab.listActions().filter(({ label }) => kind === 'action' || /^(Re|Give|Stop)/.test(label)),
            )?.apply();
            continue;
          }
          const { id, kind: range } = choose(lab.system.knobs) ?? expect.fail('No knob.');
          if (range === 'switch') lab.set({ [id]: percent > 50 });
          else if (Array.isArray(range)) lab.set({ [id]: range[percent % range.length]?.value ?? '' });
          else lab.set({ [id]: percent > 50 ? range.max : range.min, [SEED_SETTING]: choice });
        }
        context.log(lab.moveIds.join('; '));
        const copy = await lab.follow();
        expect(summarize(copy)).toEqual(summarize(lab));
        if (isAppliedAsGiven(lab)) {
          comparedCount++;
          expect(listFaults(copy)).toEqual(listFaults(lab));
        }
        if (!hasIdleRepair(lab)) expect(summarize(runFromMoves(copy))).toEqual(summarize(lab));
      },
    );
    await fc.assert(property, { numRuns, seed: 1 });
    expect(comparedCount).toBeGreaterThan(numRuns / 2);
  },
);

it('replays a fuzzer’s counterexample exactly, and also from its moves', async () => {
  const lab = await openLab('raft-row');
  const fuzzer = fuzzScenario(lab.scenario, lab.module, { mutant: 'forgets-vote', extraEvents: 0 });
  let step = fuzzer.next();
  while (!step.done) step = fuzzer.next();
  const { link, payload } = step.value.counterexample ?? expect.fail('No counterexample.');
  const copy = await lab.follow(link);
  expect(copy.player.recording.steps).toEqual(payload.steps);
  expect(formatDigest(copy.player.recording.viewAt(payload.cursor.index).digest)).toBe(payload.digest);
  expect(copy.player.result().status).toBe('violated');
  expect(summarize(runFromMoves(copy)).status).toBe('violated');
});

describe('a cluster’s link without a time limit, as in 2.0', () => {
  async function createLateRun() {
    const lab = await openLab('raft-3');
    const { scenario, module } = lab;
    const at = 110 * second;
    const commands = [
      { at: 40 * second, command: { verb: 'crash', node: nodeId('S1'), disk: 'kept' } },
    ] as const;
    const { recording } = recordRun({ scenario: withTimeLimit(scenario, at), variant: {}, commands }, module);
    return { lab, payload: createPayload({ scenario, module, recording, index: recording.indexAt(at), at }) };
  }

  it('replays far beyond the scenario’s limit, and can be continued', async () => {
    const { lab, payload } = await createLateRun();
    const copy = await lab.follow(encodeLink(payload));
    expect(copy.moveIds).toEqual(['crash S1 from 40000ms']);
    const atUs = copy.player.now();
    expect(copy.pick('Restart S1').listTimesMs('restarted')).toEqual([atUs / 1000]);
  });

  it('keeps its late steps if it no longer replays exactly', async () => {
    const {
      lab: { scenario },
      payload,
    } = await createLateRun();
    const hash = encodeLink({ ...payload, variant: { knobs: { retired: 1 } } }) ?? '';
    const opened = await openLink(hash, { scenarios: { 'raft-3': scenario } }, loadProtocol);
    assert(!opened.ok && opened.fallback?.payload);
    expect((await openLab(scenario, opened.fallback.payload)).listTimesMs('crashed')).toEqual([40_000]);
  });
});

describe('a saved run', () => {
  const node = nodeId('payment');
  const pause = { index: 0, at: 0, command: { verb: 'pause', node } } as const;

  async function openSaved(run: Parameters<typeof linkSavedRun>[2]) {
    const hash = linkSavedRun(sampleScenario, await loadProtocol('rpc'), run) ?? '';
    return openLink(hash, { scenarios: { sample: sampleScenario } }, loadProtocol);
  }

  it('opens with its steps and settings', async () => {
    const [steps, knobs] = [[pause], { timeout: 500 }];
    expect(await openSaved({ steps, knobs })).toMatchObject({
      ok: true,
      payload: { steps, variant: { knobs } },
    });
  });

  it.each([
    ['step', { steps: [pause, { index: 1, at: 1, command: { verb: 'restart', node } }] }],
    ['setting', { steps: [pause], knobs: { retired: 1 } }],
  ] as const)('says that a %s no longer applies', async (_, run) => {
    expect(await openSaved(run)).toMatchObject({
      fallback: {
        payload: { steps: [pause] },
        description: expect.stringContaining('1 change from the link no longer applies'),
      },
    });
  });
});
