// A cluster's run grows with each fault and request, which happen at the playhead.

import type { Locator } from '@playwright/test';
import {
  button,
  faultBars,
  openLabScenario,
  readLabState,
  resultLine,
  seekToEnd,
  watchClipboard,
} from './support/actions';
import { expect, test } from './support/fixtures';
import { drag, getCentre, move, nodeTarget, type Point, stageText } from './support/stage';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];

async function listLeaders(lab: Locator): Promise<string[]> {
  return (await stageText(lab).textContent())?.match(/S\d(?=: crown)/g) ?? [];
}

/** Draws a line that separates a server and its nearest neighbour from the other three. */
async function cutOffPair(lab: Locator, server: string): Promise<void> {
  const own = await getCentre(nodeTarget(lab, server));
  const points = await Promise.all(SERVERS.map((id) => getCentre(nodeTarget(lab, id))));
  const getDistance = ({ x, y }: Point) => Math.hypot(x - own.x, y - own.y);
  const neighbour = points.toSorted((a, b) => getDistance(a) - getDistance(b))[1] as Point;
  const centre = await getCentre(...SERVERS.map((id) => nodeTarget(lab, id)));
  const [dx, dy] = [neighbour.x - own.x, neighbour.y - own.y];
  const middle = move(centre, (own.x + dx / 2 - centre.x) / 3, (own.y + dy / 2 - centre.y) / 3);
  await button(lab, 'Partition').click();
  await drag(lab.page(), move(middle, -0.85 * dx, -0.85 * dy), move(middle, 0.85 * dx, 0.85 * dy));
}

test('five Raft servers are partitioned, elect a second leader, take a write, heal and are shared', {
  tag: '@slow',
}, async ({ page }) => {
  const readClipboard = await watchClipboard(page);
  const lab = await openLabScenario(page, 'raft-5');
  await seekToEnd(lab);
  await expect.poll(() => listLeaders(lab)).toHaveLength(1);
  const [oldLeader = ''] = await listLeaders(lab);
  await cutOffPair(lab, oldLeader);
  await expect(faultBars(lab)).toHaveText([/^S\d and S\d cut off$/]);
  await seekToEnd(lab);
  await expect.poll(() => listLeaders(lab)).toHaveLength(2);
  const newLeaders = (await listLeaders(lab)).filter((id) => id !== oldLeader);

  await button(lab, 'Write').click();
  await seekToEnd(lab);
  await button(lab, 'Repair the partition').press('Enter');
  await seekToEnd(lab);
  await expect(stageText(lab)).not.toContainText(': cut');
  await expect.poll(() => listLeaders(lab)).toEqual(newLeaders);
  expect((await stageText(lab).textContent())?.match(/blue of term \d+, committed/g)).toHaveLength(5);
  await expect(resultLine(lab)).toHaveText('All 3 requests were answered.');
  await expect(faultBars(lab)).toHaveText([/cut off$/, /^Bob: .*blue/]);

  const shared = await readLabState(lab);
  await button(lab, 'Share').click();
  await expect.poll(readClipboard).toContain('/lab/#s=');
  const link = await readClipboard();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(button(lab, 'Pause')).toBeVisible();
  await seekToEnd(lab);
  await expect.poll(() => readLabState(lab)).toEqual(shared);
  await expect(page.getByText('can’t be repeated exactly')).toHaveCount(0);
});

test('crashes one Raft leader after another, and keeps what was written', async ({ page }) => {
  const lab = await openLabScenario(page, 'raft-5');
  const replaceLeader = async () => {
    await seekToEnd(lab);
    const [leader = ''] = await listLeaders(lab);
    await nodeTarget(lab, leader).click();
    await seekToEnd(lab);
    await expect.poll(() => listLeaders(lab)).toEqual([expect.not.stringMatching(leader)]);
  };
  await seekToEnd(lab);
  await expect(resultLine(lab)).toContainText('“pizza” is committed');
  await replaceLeader();
  await button(lab, 'Write').click();
  await seekToEnd(lab);
  await expect(resultLine(lab)).toHaveText('All 3 requests were answered.');
  await replaceLeader();
  await button(lab, 'Read').click();
  await seekToEnd(lab);
  await expect(resultLine(lab)).toHaveText('All 4 requests were answered.');
  await expect(stageText(lab)).toContainText(/Bob: [^.]*blue/);
});

test('Ctrl+Z in a request’s value undoes the typing, and keeps the faults', async ({ page }) => {
  const lab = await openLabScenario(page, 'raft-3');
  await nodeTarget(lab, 'S1').click();
  const value = lab.getByLabel('Value');
  await value.press('x');
  await value.press('ControlOrMeta+z');
  await expect(value).toHaveValue('blue');
  await expect(faultBars(lab)).toHaveText(['S1 down']);
});

test('Back from another size of the cluster brings the run back, and its address has it', async ({
  page,
}) => {
  const lab = await openLabScenario(page, 'raft-5');
  await nodeTarget(lab, 'S1').click();
  await page.getByRole('link', { name: '7 servers' }).click();
  await expect(nodeTarget(lab, 'S7')).toBeAttached();
  await expect(faultBars(lab)).toHaveCount(0);
  await page.goBack();
  await expect(faultBars(lab)).toHaveText(['S1 down']);
  const other = await page.context().newPage();
  await other.goto(page.url());
  await expect(faultBars(other.locator('main'))).toHaveText(['S1 down']);
});
