import { describe, expect, it } from 'vitest';
import { nodeId } from '#/engine/sim';
import { openLab, type TestLab } from './test-lab.fixture';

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

const listLabels = (lab: TestLab, node = site) =>
  lab.editor.listCrashPoints?.(node).map(({ label }) => label);
const openBooking = async (downtime: number) => (await openLab('two-phase-commit')).set({ downtime }).skip();

function crashAfter(lab: TestLab, step: string): TestLab {
  (lab.editor.listCrashPoints?.(site).find(({ label }) => label === step) ?? expect.fail(step)).apply();
  return lab.skip();
}

describe('findCrashPoints', () => {
  it('offers each write and message of a node from the playhead on, in order', async () => {
    const lab = await openBooking(0);
    expect(listLabels(lab)).toEqual(SITE_STEPS);
    expect(listLabels(lab, nodeId('hotel'))).toEqual([
      'writes “prepared” to its disk',
      'sends “yes” to Site',
      'writes “committed” to its disk',
    ]);
    expect(listLabels(lab.seek(300_000))).toEqual(SITE_STEPS.slice(3));
  });

  it.each(SITE_STEPS)('crashes the site right after it %s', async (step) => {
    const { player, bars } = crashAfter(await openBooking(0), step);
    const done = player
      .trace()
      .filter(({ node, type }) => node === site && ['sent', 'persisted'].includes(type));
    expect(done).toHaveLength(SITE_STEPS.indexOf(step) + 1);
    expect(player.result().nodesDown).toEqual([site]);
    expect(bars.map(({ label }) => label)).toEqual(['Site crashes between two steps']);
  });

  it('leaves the restart to the outage slider', async () => {
    const lab = crashAfter(await openBooking(4), LOGS_COMMIT);
    expect(lab.listTimesMs('restarted')).toEqual([4500]);
    lab.set({ downtime: 1 });
    expect([lab.listTimesMs('crashed'), lab.listTimesMs('restarted')]).toEqual([[420], [1500]]);
  });

  it('crashes at a step that follows a restart', async () => {
    expect(crashAfter(await openBooking(4), 'sends “commit” to Airline').listTimesMs('crashed')).toEqual([
      500, 4700,
    ]);
  });

  it('keeps the crash in a share link that is made before it strikes', async () => {
    const copy = await crashAfter(await openBooking(4), LOGS_COMMIT)
      .seek(100_000)
      .follow();
    expect(copy.listTimesMs('crashed')).toEqual([420]);
    expect(copy.player.finalResult().text).toBe('Site decided to commit, but Hotel and Airline aborted.');
  });
});

it('restarts a site that never recovered from its crash point, and keeps that crash', async () => {
  const lab = crashAfter(await openBooking(0), LOGS_COMMIT);
  const endUs = lab.player.now();
  lab.pick('Restart Site');
  expect([lab.listTimesMs('crashed'), lab.listTimesMs('restarted')]).toEqual([[420], [endUs / 1000]]);
  expect(lab.bars).toMatchObject([{ span: { toUs: endUs } }]);
});
