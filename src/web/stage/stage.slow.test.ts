import { describe, expect, it } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { openLink } from '#/engine/share-links/open';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { getCurvePoint } from '#/web/drawing/geometry';
import type { Shape } from '#/web/drawing/shapes';
import { createShareLink, Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { seek } from './check-scene.fixture';
import { createMotion, createQueueDrawer } from './draw-motion';
import { findIdleFault } from './find-idle-fault';
import { formatPreviousTry } from './format-previous-try';
import { findDrag, findTarget } from './gestures';
import { listActions } from './stage-actions';
import { createStageModel, findRoute, type StageLink } from './stage-model';

const MS = 1_000;
const SECOND = 1_000_000;
const [BROWSER, PAYMENT, LINK] = [
  [183, 176],
  [660, 176],
  [300, 176],
] as const;

async function setUp(slug: string, variant: Variant = {}) {
  const scenario = getLessonScenario(slug);
  const ticker = new ManualTicker();
  const run = new Player({ scenario, module: await loadProtocol(scenario.protocol), variant, ticker });
  const getModel = () => createStageModel(run, 'wide');
  return {
    run,
    getModel,
    /** Plays for some milliseconds of real time, or to the end. */
    play(durationMs = 120_000) {
      for (let ms = 0; ms < durationMs && ticker.isPending; ms += 50) ticker.next(50);
    },
    click(point: readonly [number, number]) {
      const model = getModel();
      const target = findTarget(model, createMotion(run, model).placeMessages(run.now()), point, null);
      if (!target) throw new Error(`There is nothing at ${point}.`);
      listActions(run, model, target)[0]?.apply();
    },
    drag: (from: readonly [number, number], to: readonly [number, number]) =>
      findDrag(run, getModel(), [from, to], null)?.finish(),
    getOutcomes: () => run.store.getState().tries.map(({ outcome }) => outcome),
    getCommands: () => run.userCommands().map(({ at, command }) => `${command.verb} ${at / MS}`),
  };
}

/** Everything that the stage draws at the cursor. */
function getFrame(run: Player) {
  const model = createStageModel(run, 'wide');
  const { marks, nodes, links, cracks } = model;
  return JSON.stringify({
    queues: createQueueDrawer(run, 'wide')(),
    marks,
    nodes,
    links,
    cracks,
    motion: createMotion(run, model).draw(run.now()),
  });
}

describe('one-way cuts', () => {
  async function cutReplies() {
    const stage = await setUp('neither', { knobs: { 'replies-lost': 0 } });
    const listCuts = () => {
      const model = stage.getModel();
      return model.links
        .flatMap((link) => listActions(stage.run, model, { type: 'link', link }))
        .filter(({ tool }) => tool === 'partition');
    };
    listCuts().at(-1)?.apply();
    return { ...stage, listCuts };
  }

  it('stops only the messages of the cut direction, and says which that is', async () => {
    const { run, play, getModel } = await cutReplies();
    play();
    const model = getModel();
    const [browser, payment] = [nodeId('browser'), nodeId('payment')];
    expect(run.view().ledger).toMatchObject({ delivered: 1, dropped: 1 });
    expect(model.links.map(({ tag }) => tag)).toEqual(['← cut']);
    expect(findRoute(model, { from: browser, to: payment })?.crackAt).toBeNull();
    expect(findRoute(model, { from: payment, to: browser })?.crackAt).toBeGreaterThan(0);
  });

  it('cuts the other direction with a line, and repairs both at once', async () => {
    const { run, drag, listCuts } = await cutReplies();
    const countCuts = () => run.view().links.filter(({ cut }) => cut).length;
    expect(listCuts().map(({ label }) => label)).toEqual([
      expect.stringMatching(/^Repair /),
      expect.stringMatching(/^Also cut from browser /),
    ]);
    drag([300, 40], [300, 300]);
    expect(countCuts()).toBe(2);
    listCuts()[0]?.apply();
    expect(countCuts()).toBe(0);
  });
});

describe('tries', () => {
  it('plays the causal lesson again in causal order, with “Yes.” waiting at Cem’s phone', async () => {
    const { run, play, getModel, getOutcomes } = await setUp('causal');
    const getTexts = () =>
      getModel().marks.flatMap((mark) => (mark.node === 'Cem' && 'text' in mark ? mark.text : []));
    run.play();
    play();
    run.setKnobs({ hold: 'causal' });
    expect(run.now()).toBe(0);
    play(6_500);
    expect(getTexts()).toEqual(['Cem', 'Delete it?', 'A', 'missing', 'Yes.', 'held back']);
    play();
    expect(getTexts()).toEqual(['Cem', 'Delete it?', 'A', 'Still used?', 'B', 'Yes.']);
    expect(getOutcomes()).toEqual([
      expect.stringContaining('deleted a table'),
      expect.stringContaining('The table is safe'),
    ]);
  });

  it('plays a new try from its start after a knob change, and records each', async () => {
    const { run, play, getOutcomes } = await setUp('neither');
    run.play();
    play();
    run.setKnobs({ retries: 1 });
    expect(run.store.getState()).toMatchObject({ at: 0, mode: 'playing', hasEnded: false });
    expect(getOutcomes()).toHaveLength(1);
    play();
    expect(getOutcomes()).toEqual([
      'The card was charged. The browser doesn’t know.',
      'The card was charged twice for one payment.',
    ]);
  });

  it('applies a fault during a try now, and keeps its moment in the next', async () => {
    const { run, click, getCommands } = await setUp('neither');
    run.seek(40 * MS);
    click(PAYMENT);
    expect(run.view().nodes[1]?.status).toBe('crashed');
    expect(run.now()).toBe(40 * MS);
    run.setKnobs({ retries: 2 });
    expect(getCommands()).toEqual(['crash 40']);
  });

  it('keeps a later fault when an earlier one is added', async () => {
    const { run, click, play, getCommands } = await setUp('neither');
    run.seek(100 * MS);
    click(PAYMENT);
    run.seek(30 * MS);
    click(BROWSER);
    expect(run.now()).toBe(30 * MS);
    expect(run.view().nodes.map(({ status }) => status)).toEqual(['crashed', 'running']);
    play();
    expect(getCommands()).toEqual(['crash 30', 'crash 100']);
    expect(run.result().nodesDown).toEqual(['browser', 'payment']);
  });

  it('applies a fault to the frame that is shown before the first play, and at the suggested moment after the end', async () => {
    const { run, click, drag, play, getCommands, getModel } = await setUp('neither');
    drag([380, 40], [380, 300]);
    expect([run.now(), getModel().cracks[0]?.phase]).toEqual([24 * MS, 'present']);
    play();
    click(PAYMENT);
    expect([run.now(), getModel().nodes[1]?.status]).toEqual([30 * MS, 'crashed']);
    play();
    expect(getCommands()).toEqual(['cut 24', 'crash 30']);
    run.play();
    expect([getModel().nodes[1]?.tag?.text, getModel().cracks[0]?.phase]).toEqual(['will crash', 'future']);
  });

  it('continues the run when a node is restarted after the end, and moves no slider', async () => {
    const { run, click, play, getCommands } = await setUp('failover');
    run.play();
    play();
    const end = run.now();
    click(run.sceneRun('wide').at('A'));
    expect(run.store.getState()).toMatchObject({ at: end, mode: 'playing', hasEnded: false });
    play();
    expect(run.now()).toBeGreaterThan(end);
    expect(run.trace().filter(({ type }) => type === 'crashed')).toHaveLength(1);
    expect([run.result().nodesDown, run.knobOverrides(), getCommands()]).toEqual([
      [],
      {},
      [`restart ${end / MS}`],
    ]);
  });

  it('repairs a scripted partition now, and leaves its slider alone', async () => {
    const { run, play, getModel } = await setUp('cap');
    run.play();
    play();
    const [crack] = getModel().cracks;
    if (!crack) expect.fail('The partition outlasts the script.');
    listActions(run, getModel(), { type: 'crack', crack })[0]?.apply();
    play();
    expect(run.view().links.filter(({ cut }) => cut)).toEqual([]);
    expect([run.getKnob('cut'), run.result().numbers.paid]).toEqual([2, 120]);
  });

  it('crashes a node that the script has crashed and restarted', async () => {
    const { run, click, play } = await setUp('outbox');
    run.play();
    play();
    click(run.sceneRun('wide').at('shop'));
    play();
    expect(run.result().nodesDown).toEqual(['shop']);
  });

  it('keeps a repair when the next fault comes after the end', async () => {
    const { run, click, drag, play } = await setUp('neither');
    click(PAYMENT);
    play();
    click(PAYMENT);
    play();
    const end = run.now();
    drag([380, 40], [380, 300]);
    expect(run.userCommands().map(({ command }) => command.verb)).toEqual(['crash', 'restart', 'cut']);
    expect(run.now()).toBe(end);
  });

  it('plays the run when the button in the browser is pressed', async () => {
    const { run, click, getCommands } = await setUp('neither');
    click([BROWSER[0], BROWSER[1] + 8]);
    expect([run.store.getState().mode, getCommands()]).toEqual(['playing', []]);
  });

  it('finds a fault that touched nothing, and offers an earlier moment only if that helps', async () => {
    const { run, click, play } = await setUp('neither', { knobs: { 'replies-lost': 0 } });
    run.seek(run.timeScale().end - MS);
    click(PAYMENT);
    play();
    const idleFault = findIdleFault(run);
    run.tries?.play({ commands: idleFault?.earlier ?? [] });
    play();
    expect([findIdleFault(run), run.result().numbers.charges]).toEqual([null, 0]);

    const unused = await setUp('byzantine');
    unused.run.tries?.inject({ verb: 'cut', links: [{ from: nodeId('A'), to: nodeId('D') }] });
    unused.play();
    expect(findIdleFault(unused.run)).toEqual({ earlier: null });
  });

  it('calls neither of two faults harmless if each hides the other', async () => {
    const { run, play } = await setUp('outbox');
    const node = nodeId('warehouse');
    const crash = { verb: 'crash', node, disk: 'kept' } as const;
    const cut = { verb: 'cut', links: [{ from: nodeId('shop'), to: node }] } as const;
    run.tries?.play({ commands: [crash, cut].map((command) => ({ at: MS, command })) });
    play();
    expect(findIdleFault(run)).toBeNull();
  });

  it('says that the previous try was shorter if a late repair brought more requests', async () => {
    const { run, play } = await setUp('bulkheads');
    const node = nodeId('reviews');
    const crash = { at: 3_000 * MS, command: { verb: 'crash', node, disk: 'kept' } } as const;
    const restart = { at: 12_000 * MS, command: { verb: 'restart', node } } as const;
    for (const commands of [[crash], [crash, restart]]) {
      run.tries?.play({ commands });
      play();
    }
    expect(formatPreviousTry(run)).toMatch(/^Previous try \(a shorter run\): /);
  });

  it('shows the result of a slider while it is dragged, and plays and records only on release', async () => {
    const { run, play, getOutcomes } = await setUp('neither');
    const charges = [1, 2, 3].map((retries) => {
      run.previewKnobs({ retries });
      expect(run.store.getState()).toMatchObject({ mode: 'paused', hasEnded: true });
      return run.result().numbers.charges;
    });
    expect([charges, getOutcomes()]).toEqual([[2, 3, 4], []]);
    run.setKnobs({ retries: 3 });
    expect(run.store.getState()).toMatchObject({ at: 0, mode: 'playing' });
    play();
    expect(getOutcomes()).toHaveLength(1);
    run.undo();
    expect([run.getKnob('retries'), run.canUndo()]).toEqual([0, false]);
  });

  it('delays a link that is dragged along its own direction', async () => {
    const { run, drag, play } = await setUp('neither', { knobs: { 'replies-lost': 0 } });
    drag(LINK, [400, 176]);
    play();
    expect(run.result().why).toContain('after the timeout');
  });

  it('keeps a drop with its message when a delay moves that message', async () => {
    const { run, click, drag, play } = await setUp('neither', {
      knobs: { 'replies-lost': 0, timeout: 1000 },
    });
    run.seek(85 * MS);
    click([415, 165]);
    play();
    drag(LINK, [300, 140]);
    play();
    const drop = run.trace().find((entry) => entry.type === 'dropped');
    expect(drop).toMatchObject({ kind: 'receipt', reason: 'dropped manually' });
    expect(drop?.at).toBeGreaterThan(250 * MS);
    expect(run.userCommands().map(({ command }) => command.verb)).toEqual(['rule', 'drop']);
  });

  it('skips a drop whose message was never sent, but keeps it for the next try', async () => {
    const { run, click, drag, play, getOutcomes } = await setUp('neither', { knobs: { 'replies-lost': 0 } });
    run.seek(85 * MS);
    click([415, 165]);
    play();
    drag([380, 40], [380, 300]);
    play();
    expect(getOutcomes().at(-1)).toBe('Nothing was charged. The browser doesn’t know.');
    run.undo();
    expect(run.result().text).toBe('The card was charged. The browser doesn’t know.');
  });

  it('is neutral if the browser crashes after the card was charged', async () => {
    const { run, click, play } = await setUp('neither', { knobs: { 'replies-lost': 0 } });
    click(BROWSER);
    play();
    expect(run.result().text).toBe('Charged once. The browser crashed before it found out.');
    expect(run.result()).toMatchObject({ status: 'ok', isNeutral: true });
  });

  it('is neutral if Raft has answered everything, but has no majority left', async () => {
    const { run, play } = await setUp('raft-log');
    run.play();
    play();
    expect(run.result().isNeutral).toBe(false);
    const at = run.now();
    const crashes = ['S2', 'S3'].map((node) => ({
      at,
      command: { verb: 'crash', node: nodeId(node), disk: 'kept' } as const,
    }));
    run.tries?.play({ commands: crashes });
    play();
    expect(run.result()).toMatchObject({
      status: 'ok',
      isNeutral: true,
      why: 'But at the end, no leader has a majority.',
    });
  });

  it('undoes and redoes a change', async () => {
    const { run, click, getCommands } = await setUp('neither');
    click(PAYMENT);
    run.tries?.undo();
    expect(getCommands()).toEqual([]);
    run.tries?.redo();
    expect(getCommands()).toEqual(['crash 24']);
  });

  it('resets to the scenario’s set-up, and undoes that too', async () => {
    const { run, click, play, getCommands } = await setUp('neither');
    run.setKnobs({ retries: 2 });
    click(PAYMENT);
    play();
    const end = run.now();
    run.restoreDefaults();
    expect([run.getKnob('retries'), run.getKnob('replies-lost'), getCommands()]).toEqual([0, 100, []]);
    run.undo();
    expect([run.getKnob('retries'), getCommands(), run.now()]).toEqual([2, ['crash 0'], end]);
  });

  it('shows the end of a new try without playing, for reduced motion', async () => {
    const { run } = await setUp('neither');
    run.setPrefersStills(true);
    run.setKnobs({ retries: 1 });
    expect(run.store.getState()).toMatchObject({ mode: 'paused', hasEnded: true });
  });
});

describe('the Delay tool', () => {
  async function setUpLink(slug: string, ends: readonly string[] = []) {
    const stage = await setUp(slug);
    const { run, getModel } = stage;
    const getLink = () =>
      getModel().links.find(({ a, b }) => ends.every((end) => end === a || end === b)) as StageLink;
    return {
      ...stage,
      getLink,
      /** Pulls the link through these shares of its greatest bend, and returns the drag without letting go. */
      hold(...shares: number[]) {
        const [model, { segment, bend, maxBend }] = [getModel(), getLink()];
        const drags = shares.map((share) =>
          findDrag(
            run,
            model,
            [getCurvePoint(segment, bend, 0.5), getCurvePoint(segment, share * maxBend, 0.5)],
            null,
          ),
        );
        for (const drag of drags) drag?.showResult?.();
        return drags.at(-1);
      },
      pick: () =>
        listActions(run, getModel(), { type: 'link', link: getLink() })
          .find(({ tool }) => tool === 'delay')
          ?.apply(),
    };
  }

  it('acts now and keeps the past, as one command and one undo step', async () => {
    const { run, hold, getCommands } = await setUpLink('circuit-breaker');
    seek(run, 4_900 * MS);
    const { requests } = run.result();
    hold(0.3, 0, 0.6, 1)?.finish();
    expect([run.now(), getCommands(), run.result().requests]).toEqual([4_900 * MS, ['rule 4900'], requests]);
    expect(run.store.getState().mode).toBe('playing');
    run.undo();
    expect([run.now(), getCommands(), run.canUndo()]).toEqual([4_900 * MS, [], false]);
  });

  it('shows the result during a pull, and changes nothing if that is cancelled or taken back', async () => {
    const { run, hold, getCommands } = await setUpLink('neither');
    run.load([], { 'replies-lost': 0 });
    run.seek(80 * MS);
    hold(1);
    expect(run.result()).toMatchObject({ hasEnded: true, numbers: { unanswered: 1 } });
    run.tries?.cancelPreview();
    hold(1, 0)?.finish();
    expect([run.now(), getCommands(), run.canUndo()]).toEqual([80 * MS, [], false]);
  });

  it('goes to the start before the first play and after the end, in place of the last delay', async () => {
    const { run, hold, play, getCommands } = await setUpLink('neither');
    for (const share of [0.5, 1]) {
      hold(share)?.finish();
      expect([run.now(), getCommands()]).toEqual([0, ['rule 0']]);
      play();
    }
    hold(0)?.finish();
    expect(getCommands()).toEqual([]);
  });

  it.each([-1, 1])(
    'adds to a slider’s latency on side %d, and is repaired, without moving it',
    async (side) => {
      const { run, hold, pick, getLink, getCommands } = await setUpLink('causal', ['Ann', 'Cem']);
      const { tag } = getLink();
      run.seek(SECOND);
      hold(side)?.finish();
      expect([getLink().tag, Math.sign(getLink().bend)]).toEqual([`${tag}, +12 s`, side]);
      run.seek(2 * SECOND);
      pick();
      expect([getLink().tag, run.knobOverrides(), getCommands()]).toEqual([
        tag,
        {},
        ['rule 1000', 'rule 2000'],
      ]);
    },
  );

  it('offers to move a delay that came after the last message to the start', async () => {
    const { run, pick, play } = await setUpLink('neither');
    run.seek(run.timeScale().end - MS);
    pick();
    play();
    expect(findIdleFault(run)?.earlier).toMatchObject([{ at: 0 }]);
  });

  it('keeps the moments of a delay and its repair in a share link', async () => {
    const { run, pick } = await setUpLink('neither');
    for (const at of [30 * MS, 90 * MS]) {
      run.seek(at);
      pick();
    }
    const scenarios = { neither: run.options.scenario };
    const link = await openLink(String(createShareLink(run)), { scenarios }, loadProtocol);
    if (!link.ok) throw new Error(link.reason);
    expect(link.payload.steps).toMatchObject([
      { at: 30 * MS, command: { rules: { delayUs: 200 * MS } } },
      { at: 90 * MS, command: { rules: { delayUs: 0 } } },
    ]);
  });
});

describe('the previous try', () => {
  it('gives its headline, and names the setting only if nothing else has changed', async () => {
    const { run, click, play } = await setUp('neither');
    const playAndRead = () => {
      const whilePlaying = formatPreviousTry(run);
      play();
      expect(formatPreviousTry(run)).toBe(whilePlaying);
      return whilePlaying;
    };
    run.setKnobs({ retries: 1 });
    expect(playAndRead()).toBeNull();
    run.setKnobs({ retries: 0 });
    expect(playAndRead()).toBe('Previous try (Retries: 1): The card was charged twice for one payment.');
    run.setKnobs({ retries: 1, timeout: 300 });
    expect(playAndRead()).toBe('Previous try: The card was charged. The browser doesn’t know.');
    click(PAYMENT);
    run.setKnobs({ retries: 0 });
    expect(playAndRead()).toBe('Previous try: The card was charged twice for one payment.');
  });
});

describe('motion', () => {
  const listShapes = (shapes: readonly Shape[]): Shape[] =>
    shapes.flatMap((shape) => (shape.type === 'group' ? listShapes(shape.shapes) : shape));

  it('draws a crowd of messages as copies, each where a click finds it', async () => {
    const { run, play, getModel } = await setUp('bandwidth-is-infinite', {
      knobs: { picture: 300, buffer: 100 },
    });
    run.play();
    while (run.view().messages.length < 40 && !run.store.getState().hasEnded) play(200);
    const motion = createMotion(run, getModel());
    const placed = motion.placeMessages(run.now()).map(({ at }) => at);
    const copies = listShapes(motion.draw(run.now())).flatMap((shape) =>
      shape.type === 'copies' ? shape.points : [],
    );
    expect(placed.length).toBeGreaterThanOrEqual(40);
    expect(copies.toSorted()).toEqual(placed.toSorted());
  });
});

describe('the menu of a link', () => {
  it('lists heartbeats too if there is room, so that dropping one needs no timing', async () => {
    const { run, getModel, play } = await setUp('raft');
    const link = getModel().links.find(({ a, b }) => a === 'S1' && b === 'S3');
    if (!link) expect.fail('S1 and S3 have a link.');
    listActions(run, getModel(), { type: 'link', link })
      .find(({ label }) => label === 'Drop the heartbeat to S3, sent at 2.3 s')
      ?.apply();
    play();
    expect(run.result().text).toContain('S3 leads term 2.');
  });
});

describe('a try whose scenario needs time to set itself up', () => {
  it('starts after that time, unless a fault is timed within it', async () => {
    const { run } = await setUp('raft-log');
    const crash = { verb: 'crash', node: nodeId('S2'), disk: 'kept' } as const;
    run.tries?.play({ commands: [{ at: 0, command: crash }] });
    expect(run.now()).toBe(run.scenario.tryStartUs);
    run.tries?.play({ commands: [{ at: 100 * MS, command: crash }] });
    expect(run.now()).toBe(0);
  });

  it('fast-forwards through elections that fail again and again', async () => {
    const { run } = await setUp('raft-log', { knobs: { loss: 100 } });
    const { lengthMs, msAt } = run.timeScale();
    expect(lengthMs - msAt(run.scenario.tryStartUs ?? 0)).toBeLessThan(35_000);
  });
});

describe('a steady run', () => {
  const getServed = (run: Player) => run.result().numbers['per cent served now'];

  it('goes on past the time limit, forgets its distant past, and recovers as soon as retries are off', async () => {
    const { run, play } = await setUp('cascading', { isSteady: true });
    run.play();
    play(45_000);
    expect(run.now()).toBeGreaterThan(run.scenario.stop.atUs);
    expect(run.store.getState().earliestIndex).toBeGreaterThan(0);
    expect(getServed(run)).toBe(0);
    const { recording } = run;
    run.setKnobs({ retries: 0 });
    play(15_000);
    expect(run.recording).toBe(recording);
    expect(getServed(run)).toBe(100);
  });

  it('cuts off the Raft leader at once, however long ago the script ended', async () => {
    const { run, drag } = await setUp('raft', { isSteady: true });
    seek(run, 20 * SECOND);
    drag([95, 70], [165, 220]);
    expect(run.userCommands()).toMatchObject([{ at: 20 * SECOND, command: { verb: 'cut' } }]);
    expect(run.result().text).toBe('S2 still thinks it leads, but can’t reach a majority.');
  });

  it('undoes the last change by going back to the moment before it', async () => {
    const { run, click, play } = await setUp('raft', { isSteady: true });
    expect(run.canUndo()).toBe(false);
    seek(run, 2 * SECOND);
    click(run.sceneRun('wide').at('S1'));
    play(3_000);
    const draggedAt = run.now();
    for (const loss of [10, 20, 30]) {
      run.previewKnobs({ loss });
      play(100);
    }
    run.undo();
    expect([run.now(), run.getKnob('loss')]).toEqual([Math.round(draggedAt), 0]);
    run.undo();
    expect([run.now(), run.view().nodes[0]?.status, run.canUndo()]).toEqual([2 * SECOND, 'running', false]);
  });

  it('lets its rates fall to zero when the traffic stops', async () => {
    const { run, play, click, getModel } = await setUp('cascading', { isSteady: true });
    const getRate = () =>
      getModel().marks.flatMap((mark) => (mark.type === 'text' && mark.text.match(/^gets \d+\/s/)) || []);
    expect(getRate()).not.toEqual(['gets 0/s']);
    click(run.sceneRun('wide').at('users'));
    play(6_000);
    expect(getRate()).toEqual(['gets 0/s']);
  });

  it('shows users who wait for a crashed service as not served, before their calls time out', async () => {
    const { run, play, click, getModel } = await setUp('cascading', { isSteady: true });
    const getTexts = () =>
      getModel().marks.flatMap((mark) => (mark.type === 'text' && mark.node === 'users' ? mark.text : []));
    expect(getTexts()).toEqual(['Users', expect.stringMatching(/^served [1-9]\d\/s$/)]);
    click(run.sceneRun('wide').at('web'));
    play(1_500);
    expect(getTexts()).toEqual(['Users', 'served 0/s', expect.stringMatching(/^\d+ waiting$/)]);
  });

  it('ends the script at the first command, and its slider shows the value in force', async () => {
    const { run } = await setUp('cascading', { isSteady: true });
    expect(run.getKnob('slowdown')).toBe(1);
    seek(run, 7 * SECOND);
    expect(run.getKnob('slowdown')).toBe(3);
    run.setKnobs({ retries: 0 });
    seek(run, 17 * SECOND);
    expect(run.getKnob('slowdown')).toBe(3);
  });
});

describe.each([
  ['neither', {}, 1_100],
  ['cascading', { isSteady: true }, 2_500],
] as const)('a frame of %s', (slug, variant, playMs) => {
  it('is the same after playing, after seeking and from a share link', async () => {
    const { run, play, drag, getModel } = await setUp(slug, variant);
    const [from, to] = getModel().links[0]?.segment ?? [LINK, LINK];
    const middle = (from[0] + to[0]) / 2;
    drag([middle, from[1]], [middle, from[1] + 20]);
    play(playMs);
    run.pause();
    const [at, played] = [run.now(), getFrame(run)];
    expect(getModel().links[0]?.bend).toBeGreaterThan(0);

    const link = await openLink(
      String(createShareLink(run)),
      { scenarios: { [slug]: run.options.scenario } },
      loadProtocol,
    );
    if (!link.ok) throw new Error(link.reason);
    const { steps, cursor: opening, variant: linked = {} } = link.payload;
    expect(getFrame(new Player({ ...run.options, steps, opening, variant: linked }))).toBe(played);

    run.seek(0);
    expect(getFrame(run)).not.toBe(played);
    run.seek(at);
    expect(getFrame(run)).toBe(played);
  });
});

it.each([
  [1, 'was down'],
  [6, undefined],
])('tags a node after %i scripted crashes as %s', async (length, tag) => {
  const node = nodeId('S5');
  const script = Array.from({ length }, (_, i) => [
    { at: (500 + 10 * i) * MS, command: { verb: 'crash', node, disk: 'kept' } as const },
    { at: (505 + 10 * i) * MS, command: { verb: 'restart', node } as const },
  ]).flat();
  const { run, play, getModel } = await setUp('raft-log', { script });
  run.play();
  play();
  expect(getModel().nodes.find(({ id }) => id === node)?.tag?.text).toBe(tag);
});

it('doesn’t bury a last frame under the messages that crashed servers have lost', async () => {
  const script = ['S2', 'S3'].map((id) => ({
    at: 445 * MS,
    command: { verb: 'crash', node: nodeId(id), disk: 'kept' } as const,
  }));
  const { run, getModel } = await setUp('raft-log', { script });
  seek(run, run.timeScale().end);
  expect(run.trace().some((entry) => entry.type === 'dropped' && entry.reason === 'receiver down')).toBe(
    true,
  );
  const shapes = createMotion(run, getModel(), { keepsLosses: true }).draw(run.now());
  expect(JSON.stringify(shapes)).not.toContain('"lost"');
});
