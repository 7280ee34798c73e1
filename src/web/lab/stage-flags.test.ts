import { expect, test } from 'vitest';
import { ms } from '#/engine/units';
import { sampleScenario } from '#/web/stage/sample-scenario.fixture';
import { openLab } from './test-lab.fixture';

const openCall = async () => (await openLab(sampleScenario)).seek(70 * ms);

test.each([
  ['Crash payment and wipe', 'disk lost'],
  ['Pause payment', 'paused'],
  ['Make payment 4× slower', '4× slower'],
  ['Set its clock 200 ms back', 'clock 200 ms slow'],
  ['Cut only from payment', '← cut'],
  ['Lose half', '50 % lost'],
  ['Delay browser–payment', '+200 ms'],
])('“%s” has the flag “%s”', async (action, flag) => {
  const { nodes, links } = (await openCall()).pick(action).model;
  expect([...nodes.map(({ tag }) => tag?.text), ...links.map(({ tag }) => tag)].filter(Boolean)).toEqual([
    flag,
  ]);
});

test('a cut hides its link’s delay, and once repaired is shown again only at the end', async () => {
  const lab = (await openCall()).pick('Delay browser–payment').pick('Cut browser–payment');
  const listPhases = () => lab.model.cracks.map(({ phase }) => phase);
  expect(lab.model.links).toMatchObject([{ bend: 0, tag: '' }]);
  lab.seek(80 * ms).pick('Repair');
  expect(listPhases()).toEqual([]);
  lab.skip();
  expect(listPhases()).toEqual(['past']);
});
