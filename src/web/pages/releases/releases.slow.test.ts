/** Opens the links and progress files of earlier releases. A link must open its scenario, but need not replay. */

import { inflateRawSync } from 'node:zlib';
import { lessonLoaders } from 'virtual:lesson-loaders';
import { finalBreaks, puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { assert, expect, it } from 'vitest';
import { parseCaseCode } from '#/course/drills/case-code';
import { findDrill } from '#/course/drills/drills';
import { findCurrent } from '#/course/grading/successors';
import { createLabSystem } from '#/course/lab/lab-system';
import { linkSavedRun } from '#/course/lab/link-saved-run';
import { resizePlayground } from '#/course/playground/playground';
import { parseSettings, SETTINGS_PARAMETER } from '#/course/playground/settings-link';
import { readTry } from '#/course/puzzles/live';
import { isPlaygroundKey } from '#/course/puzzles/playground-keys';
import { decodeSystem, LINK_PREFIX } from '#/course/system/parse-system';
import { listSaved } from '#/course/system/stored-systems';
import { pageIds } from '#/course/tour/tour-order';
import { Referee } from '#/engine/cards/by-hand/referee';
import { checkDesign } from '#/engine/cards/search/check-design';
import { decodeLink } from '#/engine/share-links/codec';
import { openLink } from '#/engine/share-links/open';
import { formatDigest } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { parseDareHash } from '#/web/cards/dare/dare-link';
import { openLab } from '#/web/lab/test-lab.fixture';
import { parseEmbedHash } from '#/web/pictures/picture-source';
import { getName, listEarlierNames } from '#/web/progress';
import { FakeBrowser } from '#/web/progress/fake-browser.fixture';
import { formatRemovedWork } from '#/web/progress/format-removed-work';
import { parseProgress } from '#/web/progress/parse-progress';
import { TOUR_PREFIX } from '#/web/progress/tour-keys';
import { matchRoute } from '#/web/router';
import { stops } from '../../../../lessons/tour';
import { openDareLink } from '../dares/open-dare-link';
import { loadIncident } from '../incidents/load-incident';
import { loadScenario } from '../lab/load-content';
import { loadPlayground } from '../playground/load-playground';
import { parsePlaygroundName } from '../playground/playground-name';
import { isStopDone } from '../tour/tour-marks';
import { getPlace, hasFinishedTour } from '../tour/tour-progress';
import { listReleaseLinks, readReleaseFiles } from './releases.fixture';

const progressFiles = readReleaseFiles('progress.json');
/** The teaching tool tests its own links, and dares have their tests below. The other two pages are gone. */
const links = listReleaseLinks(/^(?!assignment|dare|design|exercises)/);

/** Unpacks a saved design with Node's own zlib. One sample is damaged, and must stay as it is. */
function toPlainJson(source: string): string {
  if (source === 'broken') return source;
  const text = inflateRawSync(Buffer.from(source.split('.').at(-1) ?? '', 'base64url')).toString();
  const [name, json = ''] = text.split('\n');
  return JSON.stringify({ name, design: JSON.parse(json) });
}

/** Checks that the Lab applies each step of a link that it keeps. Returns what it says about the run. */
async function openInLab(hash: string): Promise<string> {
  const { scenario: name = '', steps = [] } = decodeLink(hash).payload ?? {};
  const scenario = await loadScenario(name);
  assert(scenario);
  const result = await openLink(hash, { scenarios: { [name]: scenario } }, loadProtocol);
  const payload = result.ok ? result.payload : result.fallback?.payload;
  assert(payload);
  const { player, bars } = await openLab(scenario, payload);
  expect(player.recording.steps).toEqual(payload.steps);
  expect(formatDigest(player.recording.viewAt(payload.cursor.index).digest)).toBe(payload.digest);
  expect(bars.some(({ moves }) => moves.length > 0)).toBe(payload.steps.length > 0);
  return `${name}, ${payload.steps.length} of ${steps.length} steps, ${result.ok ? 'exact' : result.fallback?.description}`;
}

async function expectScenarioToOpen(hash: string): Promise<void> {
  const fields = new URLSearchParams(hash.slice(1));
  const name = fields.get('scenario');
  if (!name) return expect(await openInLab(hash)).toBeDefined();
  const scenario = await loadScenario(name);
  assert(scenario);
  const module = await loadProtocol(scenario.protocol);
  const system = createLabSystem(scenario, module);
  expect(readTry(system, module, fields.getAll('move')).invalidIds).toEqual([]);
}

async function expectPictureToOpen(hash: string): Promise<void> {
  const { slug, name } = parseEmbedHash(hash);
  const lesson = await lessonLoaders[slug]?.();
  expect(await lesson?.loadPictures()).toHaveProperty([name]);
}

function expectCaseToOpen(id: string, search: string): void {
  const drill = findDrill(id);
  assert(drill);
  expect(parseCaseCode(drill, new URLSearchParams(search).get('case') ?? '')).toHaveProperty('seed');
}

async function expectSettingsToOpen(name: string, search: string): Promise<void> {
  const { slug, size } = parsePlaygroundName(name);
  const playground = await loadPlayground(slug);
  assert(playground);
  const text = new URLSearchParams(search).get(SETTINGS_PARAMETER) ?? '';
  expect(parseSettings(resizePlayground(playground, size), text)).not.toBeNull();
}

it.each(links)('opens $path of $release', async ({ path, search, hash }) => {
  const route = matchRoute(path);
  if (route.page === 'lab' || route.page === 'embed') return expectScenarioToOpen(hash);
  if (route.page === 'picture') return expectPictureToOpen(hash);
  if (route.page === 'puzzle') return expect(findCurrent(puzzles, route.id)).toBeDefined();
  if (route.page === 'embeddedPuzzle') return expect(findCurrent(puzzles, hash.slice(1))).toBeDefined();
  if (route.page === 'playground' || route.page === 'embeddedPlayground')
    return expectSettingsToOpen(hash.slice(1), search);
  if (route.page === 'lesson' && search.includes(SETTINGS_PARAMETER))
    return expectSettingsToOpen(route.slug, search);
  if (route.page === 'lesson') return expect(lessons.map(({ slug }) => slug)).toContain(route.slug);
  if (route.page === 'drill') return expectCaseToOpen(route.id, search);
  if (route.page === 'tourScreen') return expect(pageIds).toContain(route.id);
  if (route.page === 'incident') return expect(await loadIncident(route.id)).toBeDefined();
  if (route.page === 'system') return expect(decodeSystem(hash.slice(LINK_PREFIX.length))).toBeDefined();
  throw new Error(`No test opens a link to the page “${route.page}”.`);
});

it('replays each linked or saved run exactly, or says what is left out', async () => {
  const runs = links.filter(({ hash }) => hash.startsWith('#s='));
  for (const [release, text] of Object.entries(progressFiles)) {
    const parsed = parseProgress(text);
    assert(parsed.ok);
    for (const [name, saved] of Object.entries(parsed.progress.runs)) {
      const scenario = await loadScenario(name);
      assert(scenario);
      for (const run of saved) {
        const hash = linkSavedRun(scenario, await loadProtocol(scenario.protocol), run) ?? '';
        expect(decodeLink(hash).payload?.steps).toEqual(run.steps);
        runs.push({ release, path: 'saved', search: '', hash });
      }
    }
  }
  const lines = runs.map(async ({ release, path, hash }) => `${release} ${path} ${await openInLab(hash)}`);
  expect(await Promise.all(lines)).toMatchInlineSnapshot(`
    [
      "v1-0-0 lab/ cap, 2 of 2 steps, exact",
      "v1-0-0 embed/cap/ cap, 2 of 2 steps, exact",
      "v1-1-0 lab/ neither, 1 of 1 steps, exact",
      "v2-0-0 lab/ puzzle-pay-in-silence, 1 of 1 steps, exact",
      "v2-0-0 lab/ puzzle-serve-some-users, 0 of 0 steps, exact",
      "v2-0-0 lab/ neither, 0 of 0 steps, exact",
      "v3-0-0 lab/ puzzle-rob-the-bank, 4 of 4 steps, exact",
      "v3-0-0 lab/ raft-5, 1 of 1 steps, exact",
      "v3-0-0 embed/raft-5/ raft-5, 1 of 1 steps, exact",
      "v3-1-0-everything lab/ puzzle-rob-the-bank, 2 of 2 steps, exact",
      "v3-1-0-everything lab/ puzzle-stop-every-election, 2 of 2 steps, exact",
      "v3-2-0-everything lab/ puzzle-pay-in-silence, 1 of 1 steps, exact",
      "v1-0-0 saved cap, 2 of 2 steps, exact",
    ]
  `);
});

// The links without an attack are their release's solutions.
it.each(listReleaseLinks(/^dare/).filter(({ hash }) => !hash.includes('cards=')))(
  'keeps the verdict of $hash of $release',
  async ({ hash }) => {
    const link = await openDareLink(hash);
    if (typeof link === 'string') throw new Error(link);
    const { program } = link.loaded;
    const { attack } = parseDareHash(hash);
    if (attack) expect(new Referee(program).replay(attack)?.broken.length).toBeGreaterThan(0);
    else expect(checkDesign(program).verdict).toBe('holds');
  },
);

it('keeps the unfinished cards of a retired brief through a reload and an export', async () => {
  const file = JSON.parse(progressFiles['v1-2-0-briefs'] ?? '');
  const moves = ['check take ticket thank', 'draft:lock take ticket thank'];
  const unfinished = file.puzzles['charge-once'];
  file.puzzles = { 'last-seat': { ...unfinished, moves }, 'last-pizza': unfinished };
  const browser = new FakeBrowser();
  await (await browser.open()).importJson(JSON.stringify(file));
  expect(JSON.parse((await browser.open()).exportJson()).puzzles['last-seat'].moves).toEqual(moves);
});

it('keeps the plays, unfinished cards and design of 2.0.0 through a reload and an export', async () => {
  const text = progressFiles['v2-0-0'] ?? '';
  const file = JSON.parse(text);
  const browser = new FakeBrowser();
  await (await browser.open()).importJson(text);
  const exported = JSON.parse((await browser.open()).exportJson());
  for (const [id, { moves, best }] of Object.entries<Record<string, unknown>>(file.puzzles))
    expect(exported.puzzles[id]).toMatchObject({ moves, best });
  expect(exported.designs).toMatchObject([{ source: toPlainJson(file.designs[0].source) }]);
});

it('opens the edited and the won system of 4.0.0', () => {
  const parsed = parseProgress(progressFiles['v4-0-0-everything'] ?? '');
  assert(parsed.ok);
  expect(listSaved(parsed.progress.systems)).toMatchObject([
    { key: 'shop won', system: { name: 'Shop' } },
    { key: 'shop', system: { name: 'Shop' } },
  ]);
});

it('keeps the names, settings, incident, hint, tour and drawing of 4.0.1 through an import and a reload', async () => {
  const browser = new FakeBrowser();
  await (await browser.open()).importJson(progressFiles['v4-0-1'] ?? '');
  const tab = await browser.open();
  const { progress } = tab.store.getState();
  expect([...listEarlierNames(progress), getName(progress)]).toEqual(['Ann Lee', 'Ann Park']);
  expect(progress).toMatchObject({
    settings: { theme: { value: 'dark' }, assignment: { value: expect.stringContaining('title=Week') } },
    incidents: { 'slow-menu': { isFinished: true } },
    openHints: { 'neither/retry': { count: 1 } },
  });
  expect(getPlace(progress)).toBe('nine-pizzas');
  expect(JSON.parse(tab.exportJson()).drawings).toHaveLength(1);
});

it('keeps the tour, the incidents and the playgrounds’ goals of 5.0.0 through an import and a reload', async () => {
  const browser = new FakeBrowser();
  await (await browser.open()).importJson(progressFiles['v5-0-0-everything'] ?? '');
  const { progress } = (await browser.open()).store.getState();
  expect(stops.filter((stop) => !isStopDone(progress, stop))).toEqual([]);
  expect(hasFinishedTour(progress)).toBe(true);
  expect(Object.values(progress.incidents).filter(({ isFinished }) => isFinished)).toHaveLength(8);
  const goals = Object.entries(progress.puzzles).filter(([key, { best }]) => isPlaygroundKey(key) && best);
  expect(goals).toHaveLength(120);
});

it.each(Object.entries(progressFiles))('reads everything in %s', (_, text) => {
  // The course now has only one path, so there is no route to keep.
  const { version, route, drawings = [], ...work } = JSON.parse(text);
  for (const lesson of Object.values<Record<string, unknown>>(work.lessons)) {
    // 1.0.0 writes these, but puts nothing into them.
    delete lesson.answers;
    delete lesson.challenge;
    // Lessons no longer have stories and tasks.
    for (const tick of [
      'prediction',
      'isPredictionRevealed',
      'storyStepsSeen',
      'isStoryFinished',
      'doneTasks',
    ])
      delete lesson[tick];
  }
  // 1.2.0 saves designs as drafts.
  work.designs ??= (work.exercises['card-designs']?.drafts ?? []).map(({ source }: { source: string }) => ({
    source,
  }));
  delete work.exercises['card-designs'];
  for (const design of work.designs) design.source &&= toPlainJson(design.source);
  // 3.2.0 saves one case of each drill.
  for (const [id, { solvedCount, ...rest }] of Object.entries<Record<string, unknown>>(work.drills ?? {}))
    if (version === 8) work.drills[id] = { cases: [rest], solvedCount };
  expect(parseProgress(text)).toMatchObject({ ok: true, invalidPaths: [], progress: work, drawings });
});

it.each([
  ['code', 'v1-0-0', String],
  ['designs', 'v1-2-0', toPlainJson],
])('keeps the %s of %s through a lesson, a reload and an export', async (_, release, migrate) => {
  const text = progressFiles[release] ?? '';
  const drafts = Object.values<{ drafts: { source: string }[] }>(JSON.parse(text).exercises).flatMap(
    ({ drafts }) => drafts,
  );
  expect(drafts).not.toEqual([]);
  const browser = new FakeBrowser();
  const tab = await browser.open();
  await tab.importJson(text);
  tab.update('neither', (lesson) => ({ ...lesson, isDone: true }));
  const exported = (await browser.open()).exportJson();
  for (const { source } of drafts) expect(exported).toContain(JSON.stringify(migrate(source)));
});

it.each(Object.entries(progressFiles))(
  'has every puzzle in %s, or a successor for its address',
  (_, text) => {
    // An attack on a brief's design is saved as `dare/<brief>/<design>`, and a harder goal as `<puzzle>/<goal>`.
    const ids = Object.keys(JSON.parse(text).puzzles)
      .filter((key) => !key.startsWith(TOUR_PREFIX) && !isPlaygroundKey(key))
      .map((key) => key.replace(/^(?:dare\/)?([^/]+)\/.*/, '$1'));
    expect(ids.filter((id) => !findCurrent([...puzzles, ...finalBreaks], id))).toEqual([]);
  },
);

async function readRemovedWork(release: string): Promise<string> {
  const browser = new FakeBrowser();
  await (await browser.open()).importJson(progressFiles[release] ?? '');
  return formatRemovedWork((await browser.open()).store.getState().progress);
}

it('offers every design of 3.2.1 after an import and a reload, also one that can’t be read', async () => {
  expect((await readRemovedWork('v3-2-1-designs')).match(/^# .*/gm)).toEqual([
    '# A design that can’t be read',
    '# Design: Payout',
    '# Design: Checkout',
  ]);
});

it.each(['v1-2-0', 'v2-0-0'])('offers the saved designs of %s as plain JSON', async (release) => {
  const [, json = ''] = /^# Design: [^\n]*\n\n(\{$.*?^\})$/ms.exec(await readRemovedWork(release)) ?? [];
  expect(JSON.parse(json).flows).not.toEqual([]);
});

it('offers every attack that a sandbox of 4.0.0 has saved, and no play of a puzzle', async () => {
  const text = await readRemovedWork('v4-0-0-everything');
  const plays = Object.entries<{ moves: string[] }>(
    JSON.parse(progressFiles['v4-0-0-everything'] ?? '').puzzles,
  );
  const attacks = plays.filter(([key, { moves }]) => /\/(round |free play)/.test(key) && moves.length > 0);
  expect(attacks).not.toEqual([]);
  for (const [key, { moves }] of attacks)
    expect(text).toContain(`${key}\n\nYour last moves: ${moves.join(', ')}`);
  expect(text).not.toMatch(/: rob-the-bank$/m);
});
