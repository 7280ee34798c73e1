import { describe, expect, it } from 'vitest';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { openLink } from '#/engine/share-links/open';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import bookingData from '#/protocols/two-phase-commit/scenarios/two-phase-commit';
import { createShareLink, findStepBeforeCrash, nullTicker, Player } from '#/web/player';
import { seek } from '#/web/stage/check-scene.fixture';
import { listActions, listCrashPointActions } from '#/web/stage/stage-actions';
import { createStageModel, type StageNode } from '#/web/stage/stage-model';
import { findCrashPoints, formatCrashPoint } from './find-crash-points';

const scenario = schema.parse(bookingData);
const module = await loadProtocol(scenario.protocol);
const site = nodeId('site');
const LOGS_COMMIT = 'writes “commit” to its log';
const SITE_STEPS = [
  'writes “started” to its log',
  'sends “prepare” to Hotel',
  'sends “prepare” to Airline',
  LOGS_COMMIT,
  'sends “commit” to Hotel',
  'sends “commit” to Airline',
];

const playToEnd = (run: Player) => seek(run, run.timeScale().end);
const listLabels = (run: Player, node = site) => findCrashPoints(run, node).map(({ label }) => label);
const listTimes = (run: Player, type: 'crashed' | 'restarted') =>
  run.lookahead()?.trace.flatMap((entry) => (entry.type === type ? entry.at / 1000 : []));

function createRun(downtime = 4): Player {
  const run = new Player({ scenario, module, ticker: nullTicker });
  run.tries?.play({ knobs: { downtime } });
  playToEnd(run);
  return run;
}

function crashAfter(run: Player, step: string): Player {
  listCrashPointActions(run, site)
    .find(({ label }) => label === step)
    ?.apply();
  playToEnd(run);
  return run;
}

describe('findCrashPoints', () => {
  it('offers each write and message of a node, in order', () => {
    expect(listLabels(createRun(0))).toEqual(SITE_STEPS);
    expect(listLabels(createRun(0), nodeId('hotel'))).toEqual([
      'writes “prepared” to its disk',
      'sends “yes” to Site',
      'writes “committed” to its disk',
    ]);
  });

  it.each(SITE_STEPS)('crashes the site right after it %s', (step) => {
    const run = crashAfter(createRun(0), step);
    const done = run
      .trace()
      .filter(({ node, type }) => node === site && ['sent', 'persisted'].includes(type));
    expect(done).toHaveLength(SITE_STEPS.indexOf(step) + 1);
    expect(run.result().nodesDown).toEqual([site]);
    const names = run
      .userCommands()
      .map((timed) => formatCrashPoint(run, timed.command, findStepBeforeCrash(run.trace(), timed)));
    expect(names).toContain(`Crash Site after it ${step}`);
  });

  it('still offers the later steps, and replaces the earlier choice', () => {
    const run = crashAfter(createRun(0), 'sends “prepare” to Hotel');
    expect(listLabels(run)).toEqual(SITE_STEPS);
    expect(crashAfter(run, LOGS_COMMIT).tries?.current.commands).toHaveLength(1);
    expect(listTimes(run, 'crashed')).toEqual([420]);
  });

  it('leaves the restart to the outage slider', () => {
    const run = crashAfter(createRun(), LOGS_COMMIT);
    expect(listTimes(run, 'restarted')).toEqual([4500]);
    run.setKnobs({ downtime: 1 });
    expect([listTimes(run, 'crashed'), listTimes(run, 'restarted')]).toEqual([[420], [1500]]);
  });

  it('crashes at a step that follows a restart', () => {
    expect(listTimes(crashAfter(createRun(), 'sends “commit” to Airline'), 'crashed')).toEqual([500, 4700]);
  });

  it('keeps the crash in a share link that is made before it strikes', async () => {
    const run = crashAfter(createRun(), LOGS_COMMIT);
    seek(run, 100_000);
    const opened = await openLink(
      createShareLink(run) ?? '',
      { scenarios: { [scenario.name]: scenario } },
      loadProtocol,
    );
    if (!opened.ok) throw new Error(opened.reason);
    const { steps, variant, cursor } = opened.payload;
    const copy = new Player({
      scenario,
      module,
      steps,
      variant: variant ?? {},
      opening: cursor,
      ticker: nullTicker,
    });
    expect(listTimes(copy, 'crashed')).toEqual([420]);
    expect(copy.lookahead()?.result.text).toBe('Site decided to commit, but Hotel and Airline aborted.');
  });
});

it('restarts a site that never recovered from its crash point, and keeps that crash', () => {
  const run = crashAfter(createRun(0), LOGS_COMMIT);
  const end = run.now();
  const model = createStageModel(run, 'wide');
  listActions(run, model, { type: 'node', node: model.nodes[0] as StageNode })[0]?.apply();
  expect(listTimes(run, 'crashed')).toEqual([420]);
  expect(listTimes(run, 'restarted')).toEqual([end / 1000]);
});
