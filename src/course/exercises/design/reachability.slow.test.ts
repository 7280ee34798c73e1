import { describe, expect, it } from 'vitest';
import { debugRun } from '../debugger/debug-run';
import { host, runTest } from '../exercises.fixture';
import { decodeSharedCode, encodeSharedCode } from '../link';
import { NODE_CODE, testDesign, writeDesign } from './design.fixture';
import { loadDesign } from './load-design';

const OPTIONS = { randomSchedules: 4 };
const test = (source: string) => testDesign(source, OPTIONS);
const inconclusive = (text: string) => ({ verdict: 'unknown', sentence: expect.stringContaining(text) });

async function findFailure(source: string) {
  const program = await loadDesign(host, source);
  const result = runTest(program, OPTIONS);
  if (result.verdict !== 'failed') return expect.unreachable(JSON.stringify(result));
  return { ...result, steps: (await debugRun(program, result.run)).steps };
}

/** Both nodes run `code`, which starts on line 7. The call reaches `mail` too, so that line proves nothing. */
const writeJob = (code: string, fields = 'faults: []') => `design({
  nodes: ['a', 'b'], calls: [['a', 'join']], services: { mail: {} }, tables: { runs: {} }, ${fields},
  always: { Once: ({ services }) => new Set(services.mail.map((m) => m.body)).size === services.mail.length },
});
const mail = (text) => service.call('mail', text).catch(() => {});
node.on('join', () => mail('hello'));
${code}`;
const poll = (body: string, ms = 60_000) =>
  `setInterval(async () => { const now = new Date(); ${body} }, ${ms});`;
const when = (condition: string, ms?: number) => poll(`if (${condition}) mail('report');`, ms);

describe('a job without a lock', () => {
  it.each([
    ['daily', when('now.getHours() === 17 && now.getMinutes() === 45'), '02 Jan 2026 17:44'],
    ['weekly', when('now.getDay() === 1 && now.getHours() === 8', 1000), 'Mon, 05 Jan 2026 07:59'],
    [
      'at the end of a month',
      when('new Date(+now + 864e5).getDate() === 1 && now.getHours() === 23'),
      '31 Jan',
    ],
    ['yearly', when('now.getMonth() === 11 && now.getDate() === 24'), '24 Dec 2026'],
    ['by a text', when("now.toISOString().slice(11, 16) === '21:30'"), '21:29'],
    ['by arithmetic', when('Math.floor(Date.now() / 36e5) % 24 === 19'), '18:59'],
    [
      'by a helper',
      `const isDue = (d) => d.getDate() === 15; ${poll("if (!isDue(now)) return; mail('report');")}`,
      '15 Jan',
    ],
    [
      'by a parameter',
      `function tick(h) { if (h === 19) mail('report'); } ${poll('tick(now.getHours());')}`,
      '18:59',
    ],
    [
      'by a message',
      `node.on('tick', (h) => h === 19 && mail('report')); ${poll("node.send('a', 'tick', now.getHours());")}`,
      '18:59',
    ],
    [
      'as the second job of a scheduler',
      `function cron(day, run) { ${poll('if (now.getDay() === day) run();')} } cron(5, () => {}); cron(2, async () => mail('report'));`,
      'Tue, 06 Jan',
    ],
    ['by a switch', poll("switch (now.getDay()) { case 0:mail('report'); }"), 'Sat, 03 Jan'],
    [
      'by a list',
      poll("[{ hour: 20 }].filter((job) => job.hour === now.getHours()).forEach(() => mail('report'));"),
      '19:59',
    ],
    ['by a map', `const jobs = { 20: () => mail('report') }; ${poll('jobs[now.getHours()]?.();')}`, '19:59'],
    [
      'by a map with times as keys',
      `const jobs = { '13:5': () => mail('report') }; ${poll("jobs[now.getHours() + ':' + now.getMinutes()]?.();")}`,
      '13:04',
    ],
    ['by `||`', poll("now.getHours() !== 17 || mail('report');"), '16:59'],
    ['by a template', when("`${now}`.includes(' 22:40:')"), '22:39'],
    ['by JSON', when("now.toJSON().includes('T22:40:')"), '22:39'],
    [
      'by an async helper',
      `const getHour = async () => new Date().getHours(); ${when('(await getHour()) === 19')}`,
      '18:59',
    ],
    [
      'by a renamed field',
      poll("const { h: hour } = { h: now.getHours() }; if (hour === 21) mail('report');"),
      '20:59',
    ],
    [
      'by a `Map`',
      `const jobs = new Map([[17, () => mail('report')]]); ${poll('jobs.get(now.getHours())?.();')}`,
      '16:59',
    ],
    [
      'by a loop over a lookup',
      poll("for (const text of { 17: ['report'] }[now.getHours()] ?? []) mail(text);"),
      '16:59',
    ],
    ['after a loop', "while (new Date().getHours() < 22) await sleep(5000); mail('report');", '21:59'],
    [
      'by the ticks of each job',
      `const jobs = [{ ticks: 0 }]; ${poll("for (const job of jobs) if (++job.ticks === 1440) mail('report');")}`,
      'became false',
    ],
    ['by counting ticks', `let ticks = 0; ${when('++ticks % 1440 === 0')}`, 'became false'],
  ])('fails if it is due %s', async (_, code, text) => {
    const source = writeJob(code);
    const { run, sentence, steps } = await findFailure(source);
    expect(sentence).toContain(text);
    expect(run.steps).toEqual([]);
    expect(steps.find(({ type }) => type === 'violation')?.text).toMatch(/“mail” number \d for [AB]/);
    expect(decodeSharedCode(encodeSharedCode({ source, run }) ?? '')).toEqual({ source, run });
  });

  it.each([
    ['now.getMonth() === 1 && now.getDate() === 29', 'line 7 waits for a date'],
    ["now >= new Date('2027-03-01')", 'condition on line 7'],
  ])('is inconclusive if it waits for %s', async (condition, text) => {
    expect(await test(writeJob(when(condition)))).toMatchObject(inconclusive(text));
  });
});

describe('a weekly job with a lock', () => {
  const writeWeekly = (work: string, fields: string) =>
    writeJob(
      poll(`if (now.getDay() !== 2 || now.getHours() !== 6 || now.getMinutes() !== 0) return;
        const id = now.toISOString().slice(0, 10);
        if (await db.insert('runs', { id }).catch(() => false)) { ${work} }`),
      fields,
    );

  it('passes', async () => {
    expect(await test(writeWeekly('mail(id);', "faults: ['crash']"))).toMatchObject({
      verdict: 'passed',
      note: expect.not.stringContaining('never ran'),
    });
  });

  it('gets faults while it runs', async () => {
    const { run } = await findFailure(writeWeekly('while (!(await mail(id)));', "faults: ['drop']"));
    expect(run.steps).toHaveLength(1);
  });

  it('is not blamed for work that is due later', async () => {
    const fields = 'faults: [], eventually: { Done: ({ tables }) => tables.runs.length > 0 }';
    expect(await test(writeWeekly('mail(id);', fields))).toMatchObject(
      inconclusive('“Done” was still false'),
    );
  });
});

it('does not blame a nightly job for work that is due later, if the hour has another name', async () => {
  const job =
    "const { h: hour } = { h: now.getHours() }; if (hour === 22) await db.insert('runs', { id: 1 });";
  const fields = 'faults: [], eventually: { Done: ({ tables }) => tables.runs.length > 0 }';
  expect(await test(writeJob(poll(job, 1000), fields))).toMatchObject({ verdict: 'unknown' });
});

it.each(['toDateString', 'toLocaleDateString'])(
  'passes a daily job whose lock is named by %s',
  async (method) => {
    const job = `if (now.getHours() === 6 && (await db.insert('runs', { id: now.${method}() }))) mail(now.getDate());`;
    expect(await test(writeJob(poll(job, 600_000)))).toMatchObject({ verdict: 'passed' });
  },
);

describe('a call that waits', () => {
  const writeWait = (loop: string) =>
    writeDesign(
      { calls: "[['a', 'put', 1]]" },
      `node.on('put', async (n) => { node.send('b', 'note', n); ${loop} });`,
      "node.on('note', (n) => seen.add(n));",
    );

  it.each([
    'for (let i = 0; i < 600; i++) await sleep(1000);',
    'for (const ms of Array(600).fill(1000)) await sleep(ms);',
    'for (let i = 0; i < 40; i++) await sleep(Math.min(36e5, 1000 * 2 ** i));',
  ])('passes with `%s`', async (loop) => {
    expect(await test(writeWait(loop))).toMatchObject({ verdict: 'passed' });
  });

  it.each([
    'for (let i = 0; i !== 86_400; i++) await sleep(1000);',
    'let left = 86_400; while (left--) await sleep(1000);',
    'for (let left = 86_400; left; left -= 1) await sleep(1000);',
    'const retry = (left, done) => (left ? setTimeout(retry, 1000, left - 1, done) : done()); await new Promise((done) => retry(86_400, done));',
    'for (const ms of Array(86_400).fill(1000)) await sleep(ms);',
    'const waits = Array(86_400).fill(1000); while (waits.length) await sleep(waits.pop());',
  ])('is inconclusive with `%s`', async (loop) => {
    expect(await test(writeWait(loop))).toMatchObject(inconclusive('line 8 changes only after about 86,000'));
  });

  it.each([
    'for (;;) await sleep(1000);',
    'for (let i = 0; i !== 301; i += 2) await sleep(1000);',
    'for (let i = 0; i < 300; i = (i + 1) % 10) await sleep(1000);',
    'for (;;) for (const ms of [100, 200, 400, 800, 1600]) await sleep(ms);',
    'for (let left = 301; left; left -= 2) await sleep(1000);',
    'await new Promise(() => {});',
  ])('fails with `%s`', async (loop) => {
    expect(await test(writeWait(loop))).toMatchObject({ verdict: 'failed', property: 'Calls return' });
  });
});

it('names only the effects that never ran', async () => {
  const rest =
    "if (node.peers.length > 5) node.send('b', 'note', -1);\nconst undo = () => seen.add(-1);\nconst f = (set) => set.add(1);";
  expect(await test(writeDesign({}, rest, NODE_CODE))).toMatchObject({
    note: expect.stringContaining('Messages or writes on lines 8 and 9 never ran'),
  });
});

describe('a lease of six hours', () => {
  const writeLease = (fault: string, use: string) =>
    writeDesign(
      { faults: `['${fault}']`, reliable: "['b']" },
      `let isHeld = false;
      node.on('take', () => { if (!isHeld) setTimeout(() => { isHeld = false; }, 6 * 36e5); isHeld = true; });
      node.on('use', () => seen.add(isHeld ? 1 : -1));`,
      `node.on('put', async (n) => { ${use} await node.call('b', 'take').catch(() => {}); node.send('b', 'use'); });`,
    );

  it('blames no crash if a second call can race with the expiry', async () => {
    const { run, steps } = await findFailure(writeLease('crash', ''));
    expect(run.steps).toEqual([]);
    expect(steps.filter(({ isCause }) => isCause).map(({ text }) => text)).toEqual(
      expect.arrayContaining(['B’s timer of 6 h fires', 'A sends “use” to B']),
    );
  });

  it('keeps the pause that a single call needs', async () => {
    const { run } = await findFailure(writeLease('pause', 'if (n > 1) return;'));
    expect(run.steps.map(({ command }) => command.verb)).toEqual(['pause', 'resume']);
  });
});
