// Measures “Your system”: what its table costs beside the bare runs, and on the built page, how long the table takes,
// how much memory its worker uses, and whether the page stays smooth meanwhile. Run `npm run build` first.
import { fileURLToPath } from 'node:url';
import { type Browser, chromium, type Page } from '@playwright/test';
import { CHECKOUT, createSystem } from '#/course/system/cases.fixture';
import { changeCall, changeKind } from '#/course/system/edit';
import { EXAMPLES } from '#/course/system/examples';
import { encodeSystem, LINK_PREFIX } from '#/course/system/parse-system';
import { createSimulation } from '#/course/system/protocol';
import { FAULT_START_S } from '#/course/system/protocol/timing';
import {
  createPart,
  getTotalPerSecond,
  MAX_SIMULATED_PER_SECOND,
  type RequestKind,
  type System,
} from '#/course/system/system';
import { computeTable, type FaultRow } from '#/course/system/table';
import { second } from '#/engine/units';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { median, medianRatio, type ReportRow, timeInterleaved } from './measure';

const goals = { overhead: 1.3, longestTaskMs: 100, lateFraction: 0.05, workerMb: 200 };
const CPU_SLOWDOWN = 4;
/** A frame is late if it takes this many times the idle page's median frame. */
const LATE_FACTOR = 1.5;
const SAMPLE_MS = 6_000;

/** Gives a system with one kind of request the highest rate that is simulated. */
function raiseToLimit(system: System): System {
  const { id, perSecond } = system.kinds[0] as RequestKind;
  return changeKind(system, id, {
    perSecond: (perSecond * MAX_SIMULATED_PER_SECOND) / getTotalPerSecond(system),
  });
}

/** Some of its runs use their whole budget. */
const RETRY_STORM: System = {
  ...['app-fraud', 'app-pay', 'app-db'].reduce(
    (system, id) => changeCall(system, id, { retries: 3, timeoutMs: 600 }),
    raiseToLimit(CHECKOUT),
  ),
  users: { ...CHECKOUT.users, retries: 3 },
};

/** It has the most requests that a run can have. */
const ONE_PART = raiseToLimit(createSystem(1, [createPart('app', 'App', { workers: 100 })], []));

const SUBJECTS = [
  { name: 'the shop', system: EXAMPLES.shop, targetS: 4 },
  { name: '200 requests per second', system: CHECKOUT, targetS: 20 },
];

const dist = fileURLToPath(new URL('../../../dist/', import.meta.url));
const probes = fileURLToPath(new URL('./lesson-probes.js', import.meta.url));

/** Repeats a table's runs on the simulator, with no history. Returns the number of events. */
function runBare(system: System, rows: readonly FaultRow[]): number {
  let events = 0;
  for (const run of rows.flatMap(({ runs }) => runs)) {
    const { simulation, repair, shock } = createSimulation(system, run.fault, run.seed, { trace: null });
    if ('shockS' in run) shock(run.shockS);
    else repair(FAULT_START_S + run.faultS);
    events += simulation.run(run.runS * second).index;
  }
  return events;
}

function measureOverhead(name: string, system: System): ReportRow {
  const rows = [...computeTable(system)];
  const times = timeInterleaved(
    { table: () => [...computeTable(system)], bare: () => runBare(system, rows) },
    3,
  );
  const ratio = medianRatio(times.table, times.bare);
  return {
    label: `table beside its bare runs, ${name}`,
    measured: `${ratio.toFixed(2)} times (${Math.round(median(times.table))} ms)`,
    goal: `at most ${goals.overhead}`,
    isMet: ratio <= goals.overhead,
  };
}

async function openSystem(browser: Browser, siteUrl: string, system: System): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers: 'block' });
  page.setDefaultTimeout(600_000);
  await page.addInitScript({ path: probes });
  await page.goto(`${siteUrl}system/${LINK_PREFIX}${encodeSystem(system)}`);
  await page.locator('[data-part=diagram]').waitFor();
  return page;
}

const waitForTable = (page: Page) => page.locator('[data-part=table-status]').waitFor({ state: 'attached' });

/** Returns the largest heap that the page's worker reserves until the table is done, in MB. */
async function measureWorkerMb(browser: Browser, page: Page): Promise<number> {
  const devTools = await browser.newBrowserCDPSession();
  if (page.workers().length === 0) await page.waitForEvent('worker');
  const { targetInfos } = await devTools.send('Target.getTargets');
  const targetId = targetInfos.find(({ type }) => type === 'worker')?.targetId ?? '';
  const { sessionId } = await devTools.send('Target.attachToTarget', { targetId, flatten: false });
  const sizes: number[] = [];
  devTools.on('Target.receivedMessageFromTarget', ({ message }) =>
    sizes.push(JSON.parse(message).result?.totalSize ?? 0),
  );
  let id = 0;
  const timer = setInterval(() => {
    const message = JSON.stringify({ id: ++id, method: 'Runtime.getHeapUsage' });
    void devTools.send('Target.sendMessageToTarget', { sessionId, message });
  }, 100);
  await waitForTable(page);
  clearInterval(timer);
  await page.waitForTimeout(500);
  if (sizes.length === 0) throw new Error('The worker didn’t report its memory.');
  return Math.max(...sizes) / 1e6;
}

/** Plays a fault, and edits a call meanwhile, so that both workers compute and rows arrive. */
async function measureSmoothness(name: string, page: Page, system: System): Promise<ReportRow[]> {
  const devTools = await page.context().newCDPSession(page);
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Save as your own' }).click();
  await page.waitForURL(/open=/);
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  const sampleFrames = (ms: number) => page.evaluate((time) => window.lessonProbes.sampleFrames(time), ms);
  const lateMs = LATE_FACTOR * median(await sampleFrames(1_000));
  const diagram = page.locator('[data-part=diagram]');
  // Playwright's searches run in the page, where they would count as its tasks. So they all come first.
  const part = await diagram
    .getByRole('button', { name: new RegExp(`^${system.parts[2]?.name} \\d`) })
    .elementHandle();
  const call = await diagram.getByRole('button', { name: /→/ }).first().elementHandle();
  await page.evaluate(() => window.lessonProbes.watchDrag(document.body, 'none'));
  await part?.click();
  await call?.click();
  const field = await page.waitForFunction(
    () =>
      [...document.querySelectorAll('label')].find(({ textContent }) => textContent?.includes('Timeout (ms)'))
        ?.control,
  );
  await field.asElement()?.fill('900');
  await page.keyboard.press('Enter');
  await page.waitForFunction(() =>
    [...document.querySelectorAll('button')].some(({ textContent }) => textContent?.includes('Pause')),
  );
  const framesMs = await sampleFrames(SAMPLE_MS);
  const { tasksMs } = await page.evaluate(() => window.lessonProbes.takeRedraws());
  const lateFraction = framesMs.filter((ms) => ms > lateMs).length / framesMs.length;
  const longestMs = Math.max(0, ...tasksMs);
  return [
    {
      label: `late frames, ${name}, CPU ${CPU_SLOWDOWN} times slower`,
      measured: `${(100 * lateFraction).toFixed(1)} % of ${framesMs.length}`,
      goal: `under ${100 * goals.lateFraction} %`,
      isMet: lateFraction < goals.lateFraction,
    },
    {
      label: `longest task, ${name}, CPU ${CPU_SLOWDOWN} times slower`,
      measured: longestMs > 0 ? `${Math.round(longestMs)} ms` : 'under 50 ms',
      goal: `at most ${goals.longestTaskMs} ms`,
      isMet: longestMs <= goals.longestTaskMs,
    },
  ];
}

export async function* run(): AsyncIterable<ReportRow> {
  for (const { name, system } of SUBJECTS) yield measureOverhead(name, system);
  const server = await serve({ root: dist, port: 0 });
  const browser = await chromium.launch({ executablePath: (await ensureBrowser('chromium')).path });
  try {
    for (const { name, system, targetS } of SUBJECTS) {
      const page = await openSystem(browser, server.url, system);
      const startMs = performance.now();
      await waitForTable(page);
      const seconds = (performance.now() - startMs) / 1000;
      yield {
        label: `table on the page, ${name}`,
        measured: `${seconds.toFixed(1)} s (target: ${targetS} s)`,
      };
      yield* await measureSmoothness(name, page, system);
      await page.close();
    }
    for (const [name, system] of [
      ['a retry storm', RETRY_STORM],
      ['one part', ONE_PART],
    ] as const) {
      const page = await openSystem(browser, server.url, system);
      const megabytes = await measureWorkerMb(browser, page);
      await page.close();
      yield {
        label: `the worker’s heap, ${name} at the highest rate`,
        measured: `${Math.round(megabytes)} MB`,
        goal: `under ${goals.workerMb} MB`,
        isMet: megabytes < goals.workerMb,
      };
    }
  } finally {
    await browser.close();
    await server.close();
  }
}
