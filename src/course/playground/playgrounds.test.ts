import { cross, mean, range, rollup } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  createChangeSource,
  listFinalOutcomes,
  playRandomly,
  type RecordedRun,
  recordSession,
} from '#/engine/running/random-play.fixture';
import type { Slider, Status } from '#/engine/running/running-system';
import { getLinkId, KEPT_GAPS } from '#/engine/running/session';
import { traceMessages } from '#/engine/running/trace-oracle.fixture';
import { type Meter, resizePlayground, startSession } from './playground';
import { getPlayground, PLAYGROUNDS } from './playgrounds.fixture';
import { readLanes } from './read-lanes';
import { readMeter } from './read-meter';
import { formatSettings, parseSettings, parseStep } from './settings-link';

/** The README states these limits. A second is one that a learner watches. */
const MAX_EVENTS_PER_SECOND = 150;
const MAX_OPEN_GAPS = 12;

const LARGER = PLAYGROUNDS.flatMap(([slug, playground]) =>
  (playground.sizes?.larger ?? []).map(
    ({ size }) => [`${slug}-${size}`, resizePlayground(playground, size)] as const,
  ),
);

// `verifyPlayground` checks this of a lesson's own size.
it.each(LARGER)('the playground of %s starts healthy, and has its lesson’s sliders', (_, playground) => {
  for (const { outcomes } of startSession(playground).runs)
    expect(new Set(outcomes.map(({ status }) => status))).toEqual(new Set(['right']));
  expect(Object.keys(playground.system.sliders)).toEqual(expect.arrayContaining([...playground.sliders]));
});

it('doesn’t rank the design that fails slowest as the best', () => {
  const playground = getPlayground('cascading');
  const session = startSession(playground);
  session.apply({ type: 'set', slider: 'work', value: 180 });
  const counts = range(60).map(() => {
    session.advance(session.nowUs + playground.system.gapUs / 2);
    return readMeter({ type: 'count', status: 'right', label: 'served' }, session).map(({ value }) => value);
  });
  expect(counts.filter(([retries, budget]) => Number(retries) > Number(budget))).toEqual([]);
});

it('reads a gauge of the state at the moment that an explanation shows', () => {
  const playground = getPlayground('eventual');
  const { system } = playground;
  const session = startSession(playground);
  const meter = { type: 'gauge', gauge: 'differences', label: 'items differ' } as const;
  session.apply({ type: 'cut', link: system.cuttable.map(getLinkId)[0] as string });
  session.advance(session.nowUs + 3 * system.gapUs);
  const before = session.runs.map(({ outcomes }) => outcomes[0]);
  const listDiffering = (explained: typeof before | null) =>
    readMeter(meter, session, explained).map(({ value }) => Number(value) > 1);
  expect([listDiffering(null), listDiffering(before)]).toEqual([
    [true, true, true],
    [false, false, false],
  ]);
});

it('reads only the steps that a playground has from a link', () =>
  expect(
    ['step:1', 'step:3', 'step:0', 'step:4', 'step:', 'step:1,delay:60'].map((text) =>
      parseStep(getPlayground('cap'), text),
    ),
  ).toEqual([0, 2, null, null, null, null]));

describe.each([...PLAYGROUNDS, ...LARGER])('the playground of %s', (_, playground) => {
  const { system, rows, meters } = playground;

  /** Counts harm from the last move of a slider that the row owns, and all else from the last change. */
  function count(
    recorded: RecordedRun,
    row: number,
    meter: { status: Status; clients?: string },
    changedAtUs: number,
  ): number {
    const own = (rows[row]?.ownSliders ?? []).flatMap((id) => system.sliders[id]?.getCommands(1) ?? []);
    const isOwn = (param: string) => own.some((command) => command.verb === 'set' && command.param === param);
    const fromUs =
      recorded.trace.findLast(
        (entry) => entry.type === 'command' && entry.command.verb === 'set' && isOwn(entry.command.param),
      )?.at ?? 0;
    const nodes = system.clientGroups.find(({ label }) => label === meter.clients)?.nodes;
    return listFinalOutcomes(recorded).filter(
      ({ startUs, status, node }) =>
        status === meter.status &&
        startUs >= (status === 'wrong' ? fromUs : changedAtUs) &&
        (nodes?.includes(node ?? '') ?? true),
    ).length;
  }

  /** Rebuilds from the traces which requests a rate is of. */
  function listCompared(runs: readonly RecordedRun[], nowUs: number, changedAtUs: number, clients?: string) {
    const groups = system.clientGroups.filter(({ label }) => label === (clients ?? label));
    const keptFromUs = (Math.floor(nowUs / system.gapUs) + 1 - KEPT_GAPS) * system.gapUs;
    const finals = runs.map((run) => new Map(listFinalOutcomes(run).map((outcome) => [outcome.id, outcome])));
    const settled = runs.map(({ trace }, row) => {
      const calls = trace
        .filter((entry) => entry.type === 'invoked')
        .filter(
          ({ at, node }) => at >= changedAtUs && groups.some(({ nodes }) => nodes.includes(node ?? '')),
        );
      const waitingUs = calls.find(({ op }) => !finals[row]?.has(op))?.at ?? Infinity;
      return calls.filter(({ at }) => at >= keptFromUs && at < waitingUs);
    });
    const recent = groups.flatMap(({ nodes }) =>
      (settled[0] ?? [])
        .filter(({ node }) => nodes.includes(node ?? ''))
        .filter(({ op }) => settled.every((calls) => calls.some((call) => call.op === op)))
        .slice(-system.recentCount),
    );
    return finals.map((outcomes) => recent.flatMap(({ op }) => outcomes.get(op) ?? []));
  }

  it('shows the numbers that its outcomes give, and can draw every request', () => {
    for (const seed of range(6)) {
      const { session, runs, wait } = recordSession(system, rows);
      const { drawChange, drawWaitUs } = createChangeSource(system, seed);
      wait(KEPT_GAPS * system.gapUs);
      for (const _ of range(12)) {
        session.apply(drawChange());
        wait(drawWaitUs());
        for (const meter of meters) {
          // A system's own test checks its gauges.
          if (meter.type === 'gauge' || meter.type === 'ruined') continue;
          const expected = runs.map((recorded, row) => {
            if (meter.type === 'count') return count(recorded, row, meter, session.changedAtUs);
            const compared = listCompared(runs, session.nowUs, session.changedAtUs, meter.clients)[row] ?? [];
            const answered = compared.filter(({ status }) => ['right', 'unsynced', 'wrong'].includes(status));
            const exact = mean(answered, ({ startUs, endUs }) => (endUs - startUs) / 1000);
            return exact === undefined ? null : Math.round(exact);
          });
          expect(readMeter(meter, session).map(({ value }) => value)).toEqual(expected);
        }
      }
      for (const run of session.runs)
        for (const outcome of run.outcomes) {
          const { diagram, fromUs, toUs } = readLanes(system, run, outcome.explain());
          expect(toUs).toBeGreaterThanOrEqual(fromUs);
          expect(diagram.arrows.filter(({ to }) => to <= fromUs)).toEqual([]);
          expect(diagram.arrows.flatMap(({ sender, receiver }) => [sender, receiver])).not.toContain(-1);
        }
    }
  });

  if (meters.some(({ type }) => type === 'wait'))
    it('has no wait while nobody is served', () => {
      const session = startSession(playground);
      for (const node of Object.keys(system.crashable)) session.apply({ type: 'crash', node });
      session.advance(session.nowUs + 2 * KEPT_GAPS * system.gapUs);
      for (const [row, run] of session.runs.entries())
        for (const { label, nodes } of system.clientGroups) {
          const isServed = run.outcomes.some(
            ({ node, status }) => nodes.includes(node ?? '') && status === 'right',
          );
          expect(readMeter({ type: 'wait', label, clients: label }, session)[row]?.value !== null).toBe(
            isServed,
          );
        }
    });

  it('shows no rate or wait of the requests before a change', () => {
    const session = startSession(playground);
    const [slider = '', { min, max, defaultValue }] = Object.entries(system.sliders)[0] as [string, Slider];
    session.apply({ type: 'set', slider, value: defaultValue === max ? min : max });
    const isOfRequests = (meter: Meter) =>
      meter.type === 'gauge' ? system.gauges[meter.gauge]?.requestCount : meter.type !== 'count';
    for (const meter of meters.filter(isOfRequests))
      expect(readMeter(meter, session).map(({ text }) => text)).toEqual(rows.map(() => '–'));
    expect(session.changedAtUs).toBe(session.nowUs);
  });

  it('names every status, and ends every request in time', () => {
    for (const seed of range(6)) {
      const { session, runs } = playRandomly(system, rows, seed);
      for (const { status } of runs.flatMap(listFinalOutcomes))
        expect(system.statusNames).toHaveProperty(status);
      for (const { startUs } of session.runs.flatMap(({ openRequests }) => openRequests))
        expect(session.nowUs - startUs).toBeLessThanOrEqual(MAX_OPEN_GAPS * system.gapUs);
    }
  });

  it('stays within its limit of events at every corner of its sliders, also with all links cut', () => {
    const ends = Object.entries(system.sliders).map(([slider, { min, max }]) =>
      [min, max].map((value) => ({ type: 'set', slider, value }) as const),
    );
    for (const [corner, isCut] of cross(range(2 ** ends.length), [false, true])) {
      const session = startSession(playground);
      for (const [bit, [low, high]] of ends.entries())
        session.apply(((corner >> bit) & 1 ? high : low) ?? { type: 'repair' });
      if (isCut) for (const link of system.cuttable.map(getLinkId)) session.apply({ type: 'cut', link });
      session.advance(session.nowUs + 30 * system.gapUs);
      const counts = session.runs.map(({ index }) => index);
      session.advance(session.nowUs + 10 * system.gapUs);
      for (const [row, { index }] of session.runs.entries())
        expect(index - (counts[row] ?? 0)).toBeLessThanOrEqual(
          ((10 * system.gapUs) / system.scenario.playbackUsPerSecond) * MAX_EVENTS_PER_SECOND,
        );
    }
  });

  if (system.sliders.loss)
    it('loses the same messages in every row', () => {
      const { session, runs, waitGaps } = recordSession(system, rows);
      session.apply({ type: 'set', slider: 'loss', value: 50 });
      waitGaps(60);
      const fates = rollup(
        runs.flatMap(({ trace }) => traceMessages(trace)).filter(({ end }) => end),
        (messages) => [...new Set(messages.map(({ fate }) => fate))].join(),
        ({ sent }) => `${sent.from} ${sent.to} ${sent.at}`,
      );
      expect(new Set(fates.values())).toEqual(new Set(['delivered', 'lost']));
    });

  it('runs the same at any frame rate', () => {
    const [coarse, fine] = [system.gapUs, 3331].map((frameUs) => {
      const { session, runs } = recordSession(system, rows);
      const { drawChange, drawWaitUs } = createChangeSource(system, 1);
      for (const _ of range(20)) {
        session.apply(drawChange());
        for (const toUs = session.nowUs + drawWaitUs(); session.nowUs < toUs; )
          session.advance(Math.min(toUs, session.nowUs + frameUs));
      }
      return JSON.stringify(runs.map(({ trace }) => trace));
    });
    expect(fine).toBe(coarse);
  });

  it('opens the settings of its own links', () => {
    const session = startSession(playground);
    const { drawChange } = createChangeSource(system, 2);
    for (const index of range(30)) {
      session.apply(drawChange());
      const query = formatSettings(playground, session.settings, index % rows.length);
      const linked = parseSettings(playground, new URLSearchParams(query).get('playground') ?? '');
      const copy = recordSession(system, rows).session;
      for (const change of linked?.changes ?? []) copy.apply(change);
      expect([linked?.row, copy.settings]).toEqual([index % rows.length, session.settings]);
    }
  });

  it.each([
    '',
    'row:none',
    'delay:',
    'delay:55.5',
    'delay:-99999',
    'delay:1e2',
    'delay:99999',
    'cut:A-Z',
    'crash:constructor',
    'toString:1',
    'delay:100,,',
    'delay:100,'.repeat(99),
  ])('rejects the link %#', (text) => expect(parseSettings(playground, text)).toBeNull());
});
