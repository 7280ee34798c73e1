// @ts-check
// Prepended to the service worker. Caches a lesson's script when a page requests it (see
// `lesson-download.ts`). A new version finishes installing only after it has cached every lesson that the old
// one had.

/**
 * Registers the event handlers. The build appends the call.
 * @param {any} worker The service worker's global scope.
 * @param {{ slug: string, file: string, bytes: number }[]} courseLessons Each lesson's scripts, with their
 * compressed sizes. Several lessons can have the same one.
 */
// biome-ignore lint/correctness/noUnusedVariables: the build appends the call.
function installLessonCache(worker, courseLessons) {
  const { scope } = worker.registration;
  const cacheName = `lessons of ${scope}`;
  /** A marker entry that stands for all lessons, including future ones. */
  const ALL_LESSONS_KEY = `${scope}whole-course`;
  const getSlug = (/** @type {Request} */ { url }) => /\/assets\/lesson\.([^./]+)\.[^/]+$/.exec(url)?.[1];

  /** A network's filter may answer with a page of its own, and status 200. */
  const isScript = (/** @type {Response} */ { ok, headers }) =>
    ok && !headers.get('content-type')?.includes('html');

  async function cacheScript(/** @type {Cache} */ cache, /** @type {string} */ url) {
    const response = await fetch(url);
    if (!isScript(response)) throw new Error(`${url} didn’t load.`);
    await cache.put(url, response);
  }

  /** Lists each missing script of some lessons once. */
  async function findUncached(/** @type {'all' | unknown[]} */ slugs) {
    const cached = await (await caches.open(cacheName)).keys();
    const missing = courseLessons
      .filter(({ slug }) => slugs === 'all' || slugs.includes(slug))
      .filter(({ file }) => !cached.some(({ url }) => url === scope + file));
    return [...new Map(missing.map((script) => [script.file, script])).values()];
  }

  async function cacheLessons(/** @type {'all' | unknown[]} */ slugs) {
    const cache = await caches.open(cacheName);
    if (slugs === 'all') await cache.put(ALL_LESSONS_KEY, new Response());
    const lessons = await findUncached(slugs);
    await Promise.all(lessons.map(({ file }) => cacheScript(cache, scope + file)));
  }

  async function install() {
    // Versions from before this cache existed had precached every lesson.
    const hadAll = worker.registration.active && !(await caches.has(cacheName));
    const cached = await (await caches.open(cacheName)).keys();
    const shouldCacheAll = hadAll || cached.some(({ url }) => url === ALL_LESSONS_KEY);
    // Always cache the first lesson, which the home page links to.
    await cacheLessons(shouldCacheAll ? 'all' : [courseLessons[0]?.slug, ...cached.map(getSlug)]);
  }

  /** Moves old lesson scripts to the fallback cache, since old pages may still be open. */
  async function removeOldLessons() {
    const [cache, previousCache] = await Promise.all([caches.open(cacheName), caches.open('earlier')]);
    for (const request of await cache.keys()) {
      if (request.url === ALL_LESSONS_KEY || courseLessons.some(({ file }) => request.url === scope + file))
        continue;
      const response = await cache.match(request);
      await cache.delete(request);
      if (response) await previousCache.put(request, response);
    }
  }

  /**
   * Caches the requested lessons and replies with the bytes still missing, which is how a page detects
   * failure.
   */
  async function handleMessage(/** @type {MessageEvent} */ { data, ports }) {
    await cacheLessons(data.keep).catch(() => {});
    ports[0]?.postMessage((await findUncached('all')).reduce((sum, { bytes }) => sum + bytes, 0));
  }

  /** @type {(type: string, handle: (event: any) => void) => void} */
  const on = (type, handle) => worker.addEventListener(type, handle);
  on('install', (event) => event.waitUntil(install()));
  on('activate', (event) => event.waitUntil(removeOldLessons()));
  on('message', (event) => event.data?.keep && event.waitUntil(handleMessage(event)));
  on('fetch', (event) => {
    const { request } = event;
    if (!getSlug(request)) return;
    event.respondWith(
      caches
        .match(request, { ignoreVary: true })
        .then((cached) => (cached && isScript(cached) ? cached : fetch(request))),
    );
  });
}
