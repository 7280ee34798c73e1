import { describe, expect, it } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import type { Shape } from '#/web/drawing/shapes';
import { findRoute, formatLink, type StageLink } from '#/web/stage/model/stage-model';
import { createMotion } from '#/web/stage/motion/draw-motion';
import { exportRun } from './export-run';
import { openLab, type TestLab } from './test-lab.fixture';

const [BROWSER, PAYMENT] = [
  [183, 176],
  [660, 176],
] as const;

const NO_LOSS = { knobs: { 'replies-lost': 0 } };

const setUp = (slug: string, variant: Variant = {}) =>
  openLab(getLessonScenario(slug), { variant, steps: [], cursor: { index: 0, at: 0 } });
const listCommands = ({ setup }: TestLab) =>
  setup.commands.map(({ at, command }) => `${command.verb} ${at / ms}`);
const listTexts = ({ model }: TestLab, node: string) =>
  model.marks.flatMap((mark) => (mark.node === node && 'text' in mark ? mark.text : []));
const clickNode = (lab: TestLab, node: string) => lab.click(lab.model.sceneRun.at(node));
const cutLink = (lab: TestLab) => lab.drag([380, 40], [380, 300]).finish();

describe('one-way cuts', () => {
  const cutReplies = async () => (await setUp('neither', NO_LOSS)).pick('Cut only from payment');

  it('stops only the messages of the cut direction, and says which that is', async () => {
    const { player, model } = (await cutReplies()).skip();
    const [browser, payment] = [nodeId('browser'), nodeId('payment')];
    expect(player.view().ledger).toMatchObject({ delivered: 1, dropped: 1 });
    expect(model.links.map(({ tag }) => tag)).toEqual(['← cut']);
    expect(findRoute(model, { from: browser, to: payment })?.crackAt).toBeNull();
    expect(findRoute(model, { from: payment, to: browser })?.crackAt).toBeGreaterThan(0);
  });

  it.each([
    ['a line', cutLink],
    ['the menu', (lab: TestLab) => lab.pick('Also cut from browser')],
  ])('cuts the other direction with %s, and repairs both at once', async (_, cutOther) => {
    const lab = await cutReplies();
    const countCuts = () => lab.player.view().links.filter(({ cut }) => cut).length;
    cutOther(lab.seek(20 * ms));
    expect(countCuts()).toBe(2);
    lab.seek(40 * ms).pick('Repair');
    expect(countCuts()).toBe(0);
  });
});

describe('faults', () => {
  it('begin at the playhead, and keep their moment through a setting and an earlier fault', async () => {
    const lab = (await setUp('neither'))
      .seek(100 * ms)
      .click(PAYMENT)
      .set({ retries: 2 });
    lab.seek(30 * ms).click(BROWSER);
    expect(lab.player.now()).toBe(30 * ms);
    expect(lab.model.nodes.map(({ status }) => status)).toEqual(['crashed', 'running']);
    expect(listCommands(lab)).toEqual(['crash 30', 'crash 100']);
    expect(lab.player.finalResult().nodesDown).toEqual(['browser', 'payment']);
  });

  it('are announced before they begin', async () => {
    const lab = (await setUp('neither')).seek(24 * ms).click(PAYMENT);
    const read = ({ model }: TestLab) => [model.nodes[1]?.tag?.text, model.cracks[0]?.phase];
    cutLink(lab);
    expect(read(lab)).toEqual(['crashed', 'present']);
    expect(read(lab.seek(0))).toEqual(['will crash', 'future']);
  });

  it('crash a node that the script has crashed and restarted', async () => {
    expect(clickNode((await setUp('outbox')).skip(), 'shop').player.finalResult().nodesDown).toEqual([
      'shop',
    ]);
  });

  it('are repaired at the end of a run, but begin at its start', async () => {
    const lab = await setUp('neither');
    const listVerbs = () => lab.setup.commands.map(({ command }) => command.verb);
    lab.click(PAYMENT).skip().click(PAYMENT);
    expect(listVerbs()).toEqual(['crash', 'restart']);
    lab.skip().click(PAYMENT);
    expect(lab.moveIds).toEqual(['crash payment']);
  });

  it('are not made by the button in the browser, which plays the run again', async () => {
    const lab = (await setUp('neither')).skip().click([BROWSER[0], BROWSER[1] + 8]);
    expect([lab.player.now(), lab.moves]).toEqual([0, []]);
  });
});

describe('a drop', () => {
  const dropReceipt = async () => (await setUp('neither', NO_LOSS)).seek(85 * ms).click([415, 165]);

  it('stays with its message when a delay moves that message', async () => {
    const lab = (await dropReceipt()).set({ timeout: 1000 });
    lab.seek(0).pick('Delay browser–payment');
    const drop = lab.player.recording.trace.find((entry) => entry.type === 'dropped');
    expect(drop).toMatchObject({ kind: 'receipt', reason: 'dropped manually' });
    expect(drop?.at).toBeGreaterThan(250 * ms);
  });

  it('is skipped while its message is never sent', async () => {
    const lab = (await dropReceipt()).skip();
    cutLink(lab);
    expect(lab.player.finalResult().text).toBe('Nothing was charged. The browser doesn’t know.');
    expect(lab.pick('Repair').player.finalResult().text).toBe(
      'The card was charged. The browser doesn’t know.',
    );
  });

  it('is offered for a heartbeat too if there is room, so that it needs no timing', async () => {
    const lab = (await setUp('raft')).seek(2_250 * ms);
    const { model, editor } = lab;
    const link = model.links.find(({ a, b }) => a === 'S1' && b === 'S3') as StageLink;
    editor
      .listActions(model, { type: 'link', link })
      .find(({ label }) => label === 'Drop the heartbeat from S1 to S3')
      ?.apply();
    expect(lab.player.finalResult().text).toContain('S3 leads term 2.');
  });
});

describe('the result', () => {
  it('is neutral if the browser crashes after the card was charged', async () => {
    const lab = (await setUp('neither', NO_LOSS)).seek(24 * ms).click(BROWSER);
    expect(lab.player.finalResult()).toMatchObject({
      text: 'Charged once. The browser crashed before it found out.',
      status: 'ok',
      isNeutral: true,
    });
  });

  it('is neutral if Raft has answered everything, but has no majority left', async () => {
    const lab = await setUp('raft-log');
    expect(lab.player.finalResult().isNeutral).toBe(false);
    lab
      .seek(lab.player.endUs - 1)
      .pick('Crash S2')
      .pick('Crash S3');
    expect(lab.player.finalResult()).toMatchObject({
      status: 'ok',
      isNeutral: true,
      why: 'But at the end, no leader has a majority.',
    });
  });
});

describe('a late message', () => {
  const message = { from: nodeId('payment'), to: nodeId('browser'), kind: 'receipt', nth: 1 };
  const makeLate = async () =>
    (await setUp('neither', NO_LOSS)).change([{ type: 'late', message, delayUs: 150 * ms }]);

  it('is the same move and run after a link, and in an export', async () => {
    const lab = await makeLate();
    const followed = await lab.follow();
    expect([followed.moveIds, followed.listTimesMs('delivered')]).toEqual([lab.moveIds, [60, 260]]);
    expect(exportRun(followed.player, 'mermaid')).toEqual(exportRun(lab.player, 'mermaid'));
    expect(exportRun(lab.player, 'mermaid')?.text).toContain('arrives too late');
  });

  it('keeps a link’s second delay of it', async () => {
    const followed = await (await makeLate())
      .seek(100 * ms)
      .pick('Delay only')
      .follow();
    expect(followed.change(followed.moves).listTimesMs('delayed')).toHaveLength(2);
  });
});

describe('the Delay tool', () => {
  const delay = (lab: TestLab, link = lab.model.links[0]) =>
    lab.pick(`Delay ${formatLink(lab.player, link as StageLink)}`);

  it('acts now and keeps the past', async () => {
    const lab = (await setUp('circuit-breaker')).seek(4_900 * ms);
    const { requests } = lab.player.result();
    delay(lab);
    expect([lab.player.now(), listCommands(lab), lab.player.result().requests]).toEqual([
      4_900 * ms,
      ['rule 4900'],
      requests,
    ]);
  });

  it('goes to the start after the end', async () => {
    const lab = delay((await setUp('neither')).skip());
    expect([lab.player.now(), listCommands(lab)]).toEqual([0, ['rule 0']]);
  });

  it('adds to a slider’s latency, and is repaired, without moving it', async () => {
    const lab = await setUp('causal');
    const getLink = () => lab.model.links.find(({ a, b }) => [a, b].sort().join() === 'Ann,Cem') as StageLink;
    const { tag } = getLink();
    delay(lab.seek(second), getLink());
    expect(getLink().tag).toBe(`${tag}, +4 s`);
    lab.seek(2 * second).pick('Remove the delay');
    expect([getLink().tag, listCommands(lab)]).toEqual([tag, ['rule 1000', 'rule 2000']]);
    expect((await lab.follow()).moveIds).toEqual(lab.moveIds);
  });
});

it('shows “Yes.” waiting at Cem’s phone in causal order', async () => {
  const lab = (await setUp('causal')).set({ hold: 'causal' });
  lab.play(6_500);
  expect(listTexts(lab, 'Cem')).toEqual(['Cem', 'Delete it?', 'A', 'missing', 'Yes.', 'held back']);
  expect(listTexts(lab.skip(), 'Cem')).toEqual(['Cem', 'Delete it?', 'A', 'Still used?', 'B', 'Yes.']);
});

describe('motion', () => {
  const listShapes = (shapes: readonly Shape[]): Shape[] =>
    shapes.flatMap((shape) => (shape.type === 'group' ? listShapes(shape.shapes) : shape));

  it('draws a crowd of messages as copies, each where a click finds it', async () => {
    const lab = await setUp('bandwidth-is-infinite', {
      knobs: { picture: 300, buffer: 100 },
    });
    const run = lab.player;
    while (run.view().messages.length < 40 && !run.store.getState().hasEnded) lab.play(200);
    const motion = createMotion(run, lab.model);
    const placed = motion.placeMessages(run.now()).map(({ at }) => at);
    const copies = listShapes(motion.draw(run.now())).flatMap((shape) =>
      shape.type === 'copies' ? shape.points : [],
    );
    expect(placed.length).toBeGreaterThanOrEqual(40);
    expect(copies.toSorted()).toEqual(placed.toSorted());
  });
});

describe('a try whose scenario needs time to set itself up', () => {
  it('starts after that time', async () => {
    const { player } = (await setUp('raft-log')).skip().pick('Crash S2');
    expect(player.now()).toBe(player.scenario.tryStartUs);
  });

  it('fast-forwards through elections that fail again and again', async () => {
    const { player } = await setUp('raft-log', { knobs: { loss: 100 } });
    const { lengthMs, msAt } = player.timeScale();
    expect(lengthMs - msAt(player.scenario.tryStartUs ?? 0)).toBeLessThan(35_000);
  });
});

it.each([
  [1, 'was down'],
  [6, undefined],
])('tags a node after %i scripted crashes as %s', async (length, tag) => {
  const node = nodeId('S5');
  const script = Array.from({ length }, (_, i) => [
    { at: (500 + 10 * i) * ms, command: { verb: 'crash', node, disk: 'kept' } as const },
    { at: (505 + 10 * i) * ms, command: { verb: 'restart', node } as const },
  ]).flat();
  const { model } = (await setUp('raft-log', { script })).skip();
  expect(model.nodes.find(({ id }) => id === node)?.tag?.text).toBe(tag);
});

it('doesn’t bury a last frame under the messages that crashed servers have lost', async () => {
  const script = ['S2', 'S3'].map((id) => ({
    at: 445 * ms,
    command: { verb: 'crash', node: nodeId(id), disk: 'kept' } as const,
  }));
  const { player: run, model } = (await setUp('raft-log', { script })).skip();
  expect(run.trace().some((entry) => entry.type === 'dropped' && entry.reason === 'receiver down')).toBe(
    true,
  );
  const shapes = createMotion(run, model, { keepsLosses: true }).draw(run.now());
  expect(JSON.stringify(shapes)).not.toContain('"lost"');
});
