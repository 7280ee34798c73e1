/** Tabs of one browser that write at the same time: none of what is done in any of them is lost, and they stop talking. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { KeptRun } from '../questions/answer';
import { Browser, hearAll } from './browser.fixture';
import { untouched } from './progress';

const bet = (option: string) => ({ option, confidence: 'certain' }) as const;
const run = (at: number): KeptRun => ({
  steps: [{ index: 0, at, command: { verb: 'pause', node: 'browser' } as never }],
});

describe('two tabs', () => {
  const both = async () => {
    const browser = new Browser();
    return { browser, here: await browser.open(), there: await browser.open() };
  };

  it('add to one another, and agree on one prediction', async () => {
    const { browser, here, there } = await both();
    here.update('neither', (lesson) => ({ ...lesson, bet: bet('none') }));
    there.update('neither', (lesson) => ({ ...lesson, beats: 2, bet: bet('once') }));
    await hearAll([here, there]);
    const pages = [here, there, await browser.open()];
    for (const page of pages) expect(page.lesson('neither').beats).toBe(2);
    expect(new Set(pages.map((page) => page.lesson('neither').bet?.option)).size).toBe(1);
  });

  it('do not undo each other where one has not heard yet', async () => {
    const { browser, here, there } = await both();
    here.saveRun('cap', run(1));
    there.saveRun('cap', run(2));
    here.update('cap', (lesson) => ({ ...lesson, beats: 1 }));
    there.update('clocks', (lesson) => ({ ...lesson, told: true }));
    await hearAll([here, there]);
    const { progress } = (await browser.open()).store.getState();
    expect(progress.runs.cap).toHaveLength(2);
    expect(progress.lessons.clocks?.told).toBe(true);
  });

  it('forget together, and a tab that has not heard of it brings nothing back', async () => {
    const { browser, here, there } = await both();
    here.update('neither', (lesson) => ({ ...lesson, bet: bet('none') }));
    await hearAll([here, there]);
    here.forget();
    there.update('cap', (lesson) => ({ ...lesson, told: true }));
    await hearAll([here, there]);
    here.update('clocks', (lesson) => ({ ...lesson, told: true }));
    await hearAll([here, there]);
    for (const page of [here, there, await browser.open()]) {
      expect(page.lesson('neither')).toEqual(untouched);
      expect(page.lesson('clocks').told).toBe(true);
    }
  });

  it('delete runs together', async () => {
    const { browser, here, there } = await both();
    here.saveRun('cap', run(1));
    await hearAll([here, there]);
    there.deleteRuns();
    await hearAll([here, there]);
    here.saveRun('cap', run(2));
    expect((await browser.open()).store.getState().progress.runs.cap).toHaveLength(1);
  });
});

type Tab = Awaited<ReturnType<Browser['open']>>;

/** Things done in tabs, each with what must be true ever after. */
const deeds: readonly ((tab: Tab, n: number) => (tab: Tab) => boolean)[] = [
  (tab, n) => {
    tab.update(`l${n % 3}`, (lesson) => ({ ...lesson, beats: Math.max(lesson.beats, n) }));
    return (any) => any.lesson(`l${n % 3}`).beats >= n;
  },
  (tab, n) => {
    const answer = { kind: 'predict', option: `o${n}` } as const;
    const id = `q${n % 4}`;
    tab.update('quiz', (lesson) => ({
      ...lesson,
      answers: {
        ...lesson.answers,
        [id]: [...(lesson.answers[id] ?? []), { answer, right: true, hints: 0 }],
      },
    }));
    return (any) => JSON.stringify(any.lesson('quiz').answers[id]).includes(`"o${n}"`);
  },
  (tab, n) => {
    tab.saveRun('cap', run(n));
    return (any) => any.store.getState().progress.runs.cap?.some(({ steps }) => steps[0]?.at === n) ?? false;
  },
  (tab, n) => {
    tab.saveRun('cap', { ...run(n), knobs: { loss: n % 2 } });
    return () => true;
  },
  (tab, n) => {
    tab.update('done', (lesson) => ({ ...lesson, done: true, beats: n }));
    return (any) => any.lesson('done').done;
  },
];

it('whatever is done in which tab, in whatever order they hear of it, all of it is in all of them', async () => {
  const deed = fc.record({ tab: fc.nat(2), deed: fc.nat(deeds.length - 1), n: fc.nat(7), hears: fc.nat(3) });
  await fc.assert(
    fc.asyncProperty(fc.array(deed, { maxLength: 25 }), async (all) => {
      const browser = new Browser();
      const tabs = [await browser.open(), await browser.open(), await browser.open()];
      const holds: ((tab: Tab) => boolean)[] = [];
      for (const { tab, deed: which, n, hears } of all) {
        const page = tabs[tab] as Tab;
        holds.push((deeds[which] as (typeof deeds)[0])(page, n));
        for (let i = 0; i < hears; i++) await page.hear();
      }
      await hearAll(tabs);
      const pages = [...tabs, await browser.open()];
      expect(new Set(pages.map((page) => page.exported())).size).toBe(1);
      for (const page of pages) expect(holds.filter((held) => !held(page))).toEqual([]);
    }),
    { numRuns: 300 },
  );
});
