import { describe, expect, it } from 'vitest';
import { type Command, nodeId, type View } from '#/engine/sim';
import { ms } from '#/engine/units';
import { sampleScenario } from '#/web/stage/sample-scenario.fixture';
import { openLab, type TestLab } from './test-lab.fixture';

const [browser, payment] = [nodeId('browser'), nodeId('payment')];
const request = { from: browser, to: payment };
const reply = { from: payment, to: browser };

const countCuts = ({ links }: View) => links.filter(({ cut }) => cut).length;
const getStatus = ({ nodes }: View) => nodes[1]?.status;
const listSpans = ({ bars }: TestLab) =>
  bars.map(({ span }) => [span.fromUs / ms, span.toUs && span.toUs / ms]);
/** The card has been charged, and the receipt flies from 60 to 110 ms. */
const openCall = async () => (await openLab(sampleScenario)).seek(70 * ms);

it.each<[string, string, RegExp, (view: View) => unknown, unknown]>([
  ['Cut only from payment', 'Repair', /^Payment→browser cut$/, countCuts, 1],
  ['Pause payment', 'Resume', /^Payment paused$/, getStatus, 'paused'],
  ['Make payment 4× slower', 'Give payment', /^Payment 4× slower$/, ({ nodes }) => nodes[1]?.slowdown, 4],
  ['Crash payment and wipe', 'Restart', /^Payment down, disk lost$/, getStatus, 'crashed'],
  ['Hold', 'Release', /^Hold .*receipt/, ({ messages }) => messages[0]?.status, 'held'],
])('“%s” holds from the playhead until “%s”, as one bar', async (begin, end, label, read, faulty) => {
  const lab = await openCall();
  const healthy = read(lab.player.view());
  expect(read(lab.pick(begin).player.view())).toBe(faulty);
  expect(lab.bars).toMatchObject([
    { label: expect.stringMatching(label), editing: 'ends', span: { toUs: null } },
  ]);
  expect(
    read(
      lab
        .seek(80 * ms)
        .pick(end)
        .player.view(),
    ),
  ).toBe(healthy);
  expect(listSpans(lab)).toEqual([[70, 80]]);
  expect(lab.seek(70 * ms).pick(end).moves, 'ended at once').toEqual([]);
});

it.each<[string, (lab: TestLab) => unknown, unknown]>([
  ['Set its clock', ({ player }) => Math.sign(player.view().nodes[0]?.offsetUs ?? 0), 1],
  ['Duplicate', (lab) => lab.listTimesMs('delivered').length, 3],
  ['Delay only', (lab) => Number(lab.listTimesMs('delivered')[1]) > 110, true],
])('“%s” is a point on the timeline, and can be done twice', async (action, read, expected) => {
  const lab = (await openCall()).pick(action);
  expect(read(lab)).toBe(expected);
  expect(listSpans(lab.pick(action))).toEqual([
    [70, 70],
    [70.001, 70.001],
  ]);
});

it('wipes a disk', async () => {
  const lab = (await openCall()).pick('Crash payment and wipe').skip().pick('Restart');
  expect(lab.player.view().nodes[1]).toMatchObject({ status: 'running', hasDiskData: false });
});

it('drops the copy of a message that is clicked, and not the original', async () => {
  const lab = (await openCall()).pick('Duplicate').seek(80 * ms);
  const message = lab.player.view().messages.find(({ copy }) => copy > 0) ?? expect.fail('No copy.');
  lab.editor.listActions(lab.model, { type: 'message', message })[0]?.apply();
  expect(lab.player.view().messages).toMatchObject([{ copy: 0 }]);
});

it('shows a fault that begins in the moment of a request', async () => {
  const lab = (await openCall()).request('browser', { f: 'charge' }).pick('Pause payment');
  expect(getStatus(lab.player.view())).toBe('paused');
});

describe('a scenario’s own fault', () => {
  const openWith = (command: Command) => openLab({ ...sampleScenario, script: [{ at: 20 * ms, command }] });

  it.each<[string, Command, (view: View) => unknown, unknown]>([
    ['Repair the partition', { verb: 'cut', links: [request, reply] }, countCuts, 0],
    ['Restart', { verb: 'crash', node: payment, disk: 'kept' }, getStatus, 'running'],
    ['Resume', { verb: 'pause', node: payment }, getStatus, 'running'],
  ])('ends with “%s”, also after the end of the run', async (action, command, read, healthy) => {
    const lab = (await openWith(command)).skip();
    const endUs = lab.player.now();
    expect(read(lab.pick(action).player.view())).toBe(healthy);
    expect(lab.bars[0]).toMatchObject({ editing: 'none', span: { fromUs: 20 * ms, toUs: endUs } });
    expect(lab.player.endUs).toBeGreaterThan(endUs);
  });

  it('has the same label as the learner’s', async () => {
    const scripted = await openWith({ verb: 'pause', node: payment });
    expect(scripted.bars[0]?.label).toBe((await openCall()).pick('Pause payment').bars[0]?.label);
  });

  it('has a bar that ends when the learner stops the loss on its link', async () => {
    const lab = await openWith({ verb: 'rule', links: [request, reply], rules: { loss: 0.1 } });
    lab.seek(30 * ms).pick('Lose half');
    lab.seek(40 * ms).pick('Stop losing');
    expect(lab.player.view().links.map(({ rules }) => rules.loss)).toEqual([0, 0]);
    expect(listSpans(lab)).toEqual([
      [20, 40],
      [30, 40],
    ]);
  });

  it('has a repair that also ends the bar of an earlier crash', async () => {
    const lab = await openWith({ verb: 'crash', node: payment, disk: 'kept' });
    lab.seek(40 * ms).pick('Restart');
    expect(listSpans(lab.seek(10 * ms).pick('Crash payment')).at(-1)).toEqual([10, 40]);
  });

  it.each([30, 40])(
    'is repaired at %d ms together with the learner’s cut on the same crack',
    async (atMs) => {
      const lab = (await openWith({ verb: 'cut', links: [reply] })).seek(30 * ms).pick('Also cut');
      expect(
        countCuts(
          lab
            .seek(atMs * ms)
            .pick('Repair the partition')
            .player.view(),
        ),
      ).toBe(0);
      expect(lab.bars.filter(({ span }) => span.toUs !== atMs * ms)).toEqual([]);
    },
  );
});
