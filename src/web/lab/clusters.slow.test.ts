import { describe, expect, it } from 'vitest';
import { findCluster } from '#/course/lab/cluster';
import { readDefaultDiagram } from '#/course/puzzles/default-diagram';
import { expectTrueResults } from '#/course/results/lesson-results.fixture';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { readSpans } from '#/engine/presentation/read-trace';
import { CLUSTER_SIZES } from '#/engine/scenario/builders/cluster';
import { nodeId } from '#/engine/sim';
import { loadScenario, scenarioNames } from '#/protocols/scenarios.fixture';
import { openLab, type TestLab } from './test-lab.fixture';

const cases = ['raft', 'paxos', 'quorum'].flatMap((system) =>
  CLUSTER_SIZES.map((size) => ({ name: `${system}-${size}`, size, isPaxos: system === 'paxos' })),
);

const getLastAnswer = ({ player }: TestLab) => player.finishedRun().operations.at(-1)?.observation;

it('treats only the sized scenarios as clusters', () => {
  expect(scenarioNames.filter(findCluster).sort()).toEqual(cases.map(({ name }) => name).sort());
});

describe.each(cases)('$name', ({ name, size, isPaxos }) => {
  const update = isPaxos ? 'propose' : 'write';

  it('is valid, answers later requests, and keeps them in a share link', async () => {
    const lab = await openLab(name);
    expect(validateScenario(lab.scenario, lab.module)).toEqual([]);
    lab.skip().request('bob', { f: update, value: 'blue' });
    lab.skip().request('alice', isPaxos ? { f: update, value: 'green' } : { f: 'read' });
    // Paxos never changes a chosen value.
    expect(getLastAnswer(lab)?.value).toBe(isPaxos ? 'pizza' : 'blue');
    expect(lab.player.finalResult().status).toBe('ok');
    expect((await lab.follow()).player.finishedRun().operations).toEqual(lab.player.finishedRun().operations);
  });

  it('needs exactly a majority of its servers', async () => {
    const lab = await openLab(name);
    // The register's clients use S2 and the last server, so these crash last.
    const statuses = [1, 3, 4, 5]
      .slice(0, (size + 1) / 2)
      .map((server) => lab.pick(`Crash S${server}`).player.finalResult().status);
    expect(statuses.slice(-2)).toEqual(['ok', 'degraded']);
  });

  it('gives true results for random requests under random faults', async () => {
    const scenario = await loadScenario(name);
    const createRequest = (seed: number, i: number) => ({
      at: (seed * 37_000 + i * i * 90_000) % 900_000,
      command: {
        verb: 'invoke' as const,
        node: nodeId((seed + i) % 2 === 0 ? 'alice' : 'bob'),
        op: isPaxos || (seed + i) % 3 > 0 ? { f: update, value: String(i).padStart(8, 'v') } : { f: 'read' },
      },
    });
    // The shorter limit saves simulating heartbeats, and also covers runs that don't settle.
    return expectTrueResults({ ...scenario, stop: { atUs: 2_500_000 } }, (generator) =>
      Array.from({ length: 20 }, (_, seed) => {
        const { variant, commands } = generator.randomTrial(seed);
        const requests = Array.from({ length: seed % 4 }, (_item, i) => createRequest(seed, i));
        const all = [...commands, ...requests].sort((a, b) => a.at - b.at);
        return { variant, commands: all };
      }),
    );
  });
});

it('names the chosen Paxos value, and who knows it', async () => {
  const lab = await openLab('paxos-3');
  expect(lab.player.finalResult().text).toBe('“pizza” was chosen. Alice knows it.');
  expect(lab.seek(260_000).pick('Crash Alice').player.finalResult().text).toBe(
    '“pizza” was chosen. No proposer knows it yet.',
  );
});

describe('Raft with five servers', () => {
  /** Those that think so at the playhead, the latest last. */
  const listLeaders = ({ player }: TestLab) =>
    readSpans(player.labels, player.trace()).flatMap(({ kind, start, end }) =>
      kind === 'leader' && end === null ? start.node : [],
    );

  it('elects a leader among three, which takes a write, and the old one steps down after the repair', async () => {
    const lab = (await openLab('raft-5')).skip();
    expect(listLeaders(lab)).toEqual(['S1']);
    const minority = ['S1', 'S2'];
    lab.editor.cut(lab.model.links.filter(({ a, b }) => minority.includes(a) !== minority.includes(b)));
    expect(lab.bars.map(({ label }) => label)).toEqual(['S1 and S2 cut off']);
    const leaders = listLeaders(lab.skip());
    expect(leaders).toEqual(['S1', expect.stringMatching(/^S[345]$/)]);
    expect(getLastAnswer(lab.request('bob', { f: 'write', value: 'blue' }))?.as).toBe('value');
    const repairUs = lab.skip().player.now();
    lab.pick('Repair the partition');
    expect(lab.bars).toMatchObject([
      { label: 'S1 and S2 cut off', span: { toUs: repairUs } },
      { editing: 'whole' },
    ]);
    expect(listLeaders(lab.skip())).toEqual(leaders.slice(1));
    expect(getLastAnswer(lab.request('alice', { f: 'read' }))?.value).toBe('blue');
  });

  it('replaces one crashed leader after another, and keeps what each wrote', async () => {
    const lab = await openLab('raft-5');
    for (const value of 'abcdef') {
      const [leader] = listLeaders(lab.skip());
      lab.request('bob', { f: 'write', value }).skip().pick(`Crash ${leader}`).skip();
      expect(listLeaders(lab)).toEqual([expect.not.stringMatching(String(leader))]);
      expect(getLastAnswer(lab.request('alice', { f: 'read' }))?.value).toBe(value);
      lab.skip().pick(`Restart ${leader}`);
    }
    expect(lab.player.finalResult().status).toBe('ok');
  });
});

it('draws no delivery across a cut that lasts, whenever the run ends', async () => {
  for (let atUs = 700_000; atUs < 760_000; atUs += 5_000) {
    const lab = (await openLab('raft-3')).seek(300_000).pick('Cut off S1');
    const { player, scenario, module } = lab.seek(atUs).request('bob', { f: 'read' });
    const { arrows } = readDefaultDiagram({
      ...player.finishedRun(),
      scenario,
      module,
      judge: { meets: () => true },
    });
    const crossing = arrows.filter(
      ({ from, sender, receiver }) =>
        from > 300_000 && [sender, receiver].includes(0) && Math.max(sender, receiver) < 3,
    );
    expect([...new Set(crossing.map(({ fate }) => fate))]).toEqual(['lost']);
  }
});

it('says why the lanes of a long Raft run have no arrows once it only sends heartbeats', async () => {
  const lab = await openLab('raft-3');
  const { player, scenario, module } = lab.skip().pick('Crash S1').skip().request('bob', { f: 'read' });
  const { note } = readDefaultDiagram({
    ...player.finishedRun(),
    scenario,
    module,
    judge: { meets: () => true },
  });
  expect(note).toBe('Routine messages aren’t drawn');
});

it('gives two servers that are cut off separately one crack each', async () => {
  const lab = (await openLab('raft-5')).seek(300_000).pick('Cut off S1').pick('Cut off S2');
  expect(lab.model.cracks).toHaveLength(2);
});

it('joins a second server to a partition, and says why there are two leaders', async () => {
  const lab = (await openLab('raft-5')).skip().pick('Cut off S1').skip().pick('Cut off S1 and S2 together');
  expect(lab.model.links.find(({ a, b }) => a === 'S1' && b === 'S2')?.isCut).toBe(false);
  expect(lab.model.cracks).toHaveLength(1);
  expect(lab.player.finalResult().why).toMatch(
    /^S1 still thinks that it leads: it hasn’t heard that S[345] won term 2/,
  );
});

it('says after a repair who stepped down, and whose entry was overwritten', async () => {
  const lab = (await openLab('raft-3')).skip().pick('Cut off S1');
  lab.request('alice', { f: 'write', value: 'blue' });
  expect(lab.player.finalResult().why).not.toContain('overwritten');
  expect(lab.skip().pick('Repair the partition').player.finalResult().why).toBe(
    'S1 stepped down, and Alice’s entry on it was overwritten. A retry committed.',
  );
});

it('cuts only the drawn links that a line crosses', async () => {
  const lab = await openLab('raft-3');
  lab.editor.cut(lab.model.links.filter(({ a, b, isQuiet }) => isQuiet || (a === 'S1' && b === 'S3')));
  expect(lab.moves).toMatchObject([{ type: 'cut', a: 'S1', b: 'S3' }]);
});

it('keeps the cracks while only the time of a cut changes', async () => {
  const findCracks = async (atUs: number, server: string) =>
    (await openLab('raft-3')).seek(atUs).pick(`Cut off ${server}`).skip().model.cracks;
  const cracks = await findCracks(300_000, 'S1');
  expect(await findCracks(310_000, 'S1')).toBe(cracks);
  expect(await findCracks(310_000, 'S2')).not.toEqual(cracks);
});

it('cuts a client off only when it is picked, and gives that a bar of its own', async () => {
  const lab = (await openLab('raft-5')).seek(300_000).pick('Cut off S1');
  expect(lab.model.links.filter(({ isQuiet, isCut }) => isQuiet && isCut)).toEqual([]);
  expect(lab.pick('Cut off Alice').bars.map(({ label }) => label)).toEqual(['S1 cut off', 'Alice cut off']);
});
