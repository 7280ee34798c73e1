import { describe, expect, it } from 'vitest';
import type { Panel } from '#/engine/contracts';
import type { Harmed } from '#/engine/contracts/display';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import outboxData from '#/protocols/checkout/scenarios/outbox';
import { loadProtocol } from '#/protocols/load-protocol';
import paxosData from '#/protocols/paxos/scenarios/paxos-crash';
import { loadScenario, scenarioNames } from '#/protocols/scenarios.fixture';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { layOutCard } from './card-layout';
import { checkStage, playTrial, seek } from './check-stage.fixture';
import { describeViews } from './describe-card';
import { centerBox, clipSegment, getCenter, getOverlapArea, getSegments } from './geometry';
import { createMessagePlacer } from './message-layout';
import { findPartitionLine } from './partition-line';
import { routeLink } from './route-link';
import { getRestartBox, layOutStage, STAGE_SIZES } from './stage-layout';
import { getStageMessages } from './stage-messages';

const paxos = schema.parse(paxosData);
const module = await loadProtocol('paxos');

function playPaxos(atUs: number, knobs = {}) {
  const run = playTrial(paxos, module, { variant: { knobs }, commands: [] });
  seek(run, atUs);
  return { run, layout: layOutStage(paxos, run.cards(atUs), STAGE_SIZES.desktop, true) };
}

describe('cards', () => {
  const getTexts = (panel: Panel) =>
    layOutCard(panel, panel.width, 'full').shapes.flatMap((shape) =>
      shape.type === 'text' ? shape.text : [],
    );

  it('draw a missing thing as a hole, and a duplicated one as a pile', () => {
    const getHoles = (count: number) =>
      layOutCard({ width: 150, views: [{ type: 'thing', glyph: 'parcel', text: 'Ben', count }] }, 150, 'full')
        .shapes.flatMap((shape) => (shape.type === 'glyphs' ? shape.items : []))
        .map(({ isMissing }) => isMissing);
    expect([0, 1, 2, 9].map(getHoles)).toEqual([[true], [false], [false, false], [false, false, false]]);
  });

  it('keep a wrong item in a list that overflows, and count the rest', () => {
    const items = [{ text: 'lost', status: 'wrong' as Harmed }, { text: 'old' }, { text: 'new' }] as const;
    expect(getTexts({ width: 150, views: [{ type: 'list', rows: 2, items }] })).toEqual([
      '+1',
      'lost',
      'new',
    ]);
  });

  it('report text that does not fit', () => {
    const panel: Panel = {
      width: 80,
      views: [{ type: 'fields', items: [{ label: '', value: 'a very long value' }] }],
    };
    expect(layOutCard(panel, 80, 'full').truncated).toEqual(['a very long value']);
  });

  it('show that two values were chosen when Paxos skips its prepare phase', () => {
    const getText = (knobs: object) =>
      playPaxos(900_000, knobs)
        .run.cards(900_000)
        .nodes.map(({ views }) => describeViews(views))
        .join('\n');
    expect(getText({ prepare: 'skips-prepare' })).toMatch(/“Ann” chosen \(wrong\).*“Bob” chosen \(wrong\)/s);
    expect(getText({})).toContain('“Ann” chosen (ok)');
    expect(getText({})).not.toContain('wrong');
  });
});

describe('layout', () => {
  it('routes a link around a card that is in the way', () => {
    const [a, obstacle, b] = [0, 150, 300].map((x) => ({ x, y: 100, width: 100, height: 60 }));
    if (!a || !b || !obstacle) throw new Error('Missing box.');
    const points = routeLink(a, b, [obstacle], { width: 400, height: 300 });
    expect(points.length).toBeGreaterThan(2);
    expect(getSegments(points).filter(([from, to]) => clipSegment(from, to, obstacle))).toEqual([]);
  });

  it('draws a crack only if a line separates the two sides', () => {
    const { layout } = playPaxos(0);
    expect(findPartitionLine(layout, [nodeId('bob')])).not.toBeNull();
    expect(findPartitionLine(layout, [nodeId('S2')])).toBeNull();
  });

  it('reports cards that overlap', () => {
    const nodes = paxos.nodes.map((node) => ({ ...node, x: 50, y: node.y }));
    expect(checkStage({ ...paxos, nodes }, module, 0)).toContain(
      'desktop: the cards overlap, so the drawing shrinks',
    );
  });

  it.each(scenarioNames)('keeps the text of the scenario %s readable', async (name) => {
    const scenario = await loadScenario(name);
    const run = new Player({
      scenario,
      module: await loadProtocol(scenario.protocol),
      ticker: new ManualTicker(),
    });
    expect(
      layOutStage(scenario, run.cards(0), { width: 1000, height: 328 }, true).scale,
    ).toBeGreaterThanOrEqual(1);
  });
});

describe('messages', () => {
  it('say what they carry, and never cover each other', () => {
    const { run, layout } = playPaxos(580_000);
    const labels = createMessagePlacer(
      getStageMessages(run),
      layout,
      [],
    )(run.now()).flatMap(({ label }) => label ?? []);
    expect(labels.map(({ text }) => text)).toContain('accept #2 “Ann”');
    for (const [i, label] of labels.entries())
      for (const other of labels.slice(0, i)) expect(getOverlapArea(label, other)).toBe(0);
  });

  it('stay in sight after they are lost, but are not marked as lost before', () => {
    const countLost = (atUs: number) =>
      getStageMessages(playPaxos(atUs).run).filter(({ style }) => style === 'lost').length;
    expect(countLost(280_000)).toBe(0);
    expect(countLost(700_000)).toBe(3);
  });
});

it('puts Restart above a card only if it would cover more below', () => {
  const { layout } = playPaxos(0);
  const card = { x: 300, y: 100, width: 150, height: 80 };
  const getY = (box: typeof card) => getRestartBox(box, { ...layout, boxes: [box] }).y;
  expect(getY(card)).toBeGreaterThan(card.y + card.height / 2);
  const lowest = { ...card, y: layout.height - card.height };
  expect(getY(lowest)).toBeLessThan(lowest.y);
});

describe('a chain of cards', async () => {
  const outbox = schema.parse(outboxData);
  const run = new Player({
    scenario: outbox,
    module: await loadProtocol('checkout'),
    ticker: new ManualTicker(),
  });
  const cards = run.cards(run.now());

  it.each([360, 390, 430])('is stacked on a phone %i px wide, with its labels on the links', (width) => {
    const layout = layOutStage(outbox, cards, { ...STAGE_SIZES.phone, width }, true);
    expect(layout.boxes.map((box) => box.width)).toEqual([width - 16, width - 16, width - 16]);
    const messages = createMessagePlacer(getStageMessages(run), layout, [])(run.now());
    expect(messages.map(({ label, point }) => label && getCenter(label).y - point.y)).toEqual([0, 0]);
    for (const { handle } of layout.links)
      for (const box of layout.boxes)
        expect(getOverlapArea(getRestartBox(box, layout), centerBox(handle, { width: 44, height: 44 }))).toBe(
          0,
        );
  });

  it('keeps its positions if a stack leaves no room for labels', () => {
    const { boxes } = layOutStage(outbox, cards, { ...STAGE_SIZES.phone, height: 300 }, true);
    expect(boxes.map(({ width }) => width)).toEqual(cards.nodes.map(({ narrowWidth }) => narrowWidth));
  });
});
