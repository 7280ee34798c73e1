// @ts-check
// Put before the service worker. The engine and the tools are always kept; a lesson is kept when a page asks for it (see
// `download.ts`). A new version is ready only when it has its own copy of every lesson that the old one had kept.

/**
 * The build writes the call, with each lesson's script and its compressed size.
 * @param {any} worker the global scope
 * @param {{ slug: string, file: string, bytes: number }[]} course
 */
// biome-ignore lint/correctness/noUnusedVariables: see above.
function keepLessons(worker, course) {
  const { scope } = worker.registration;
  const name = `lessons of ${scope}`;
  /** An entry that stands for all lessons, also those that are written later. */
  const ALL = `${scope}whole-course`;
  const slugOf = (/** @type {Request} */ { url }) => /\/assets\/lesson\.([^./]+)\.[^/]+$/.exec(url)?.[1];

  async function missing() {
    const kept = await (await caches.open(name)).keys();
    return course.filter(({ file }) => !kept.some(({ url }) => url === scope + file));
  }

  async function keep(/** @type {'all' | unknown[]} */ wanted) {
    const cache = await caches.open(name);
    if (wanted === 'all') await cache.put(ALL, new Response());
    const lessons = (await missing()).filter(({ slug }) => wanted === 'all' || wanted.includes(slug));
    await Promise.all(lessons.map(({ file }) => cache.add(scope + file)));
  }

  async function install() {
    // Versions without this cache kept every lesson.
    const hadAll = worker.registration.active && !(await caches.has(name));
    const kept = await (await caches.open(name)).keys();
    const wantsAll = hadAll || kept.some(({ url }) => url === ALL);
    // The home page leads to the first lesson.
    await keep(wantsAll ? 'all' : [course[0]?.slug, ...kept.map(slugOf)]);
  }

  /** Pages of the old version may still be open: see `earlier.js`. */
  async function retire() {
    const [cache, earlier] = await Promise.all([caches.open(name), caches.open('earlier')]);
    for (const request of await cache.keys()) {
      if (request.url === ALL || course.some(({ file }) => request.url === scope + file)) continue;
      const response = await cache.match(request);
      await cache.delete(request);
      if (response) await earlier.put(request, response);
    }
  }

  /** Says how many bytes are still missing, which is also how a page learns that a download failed. */
  async function answer(/** @type {MessageEvent} */ { data, ports }) {
    await keep(data.keep).catch(() => {});
    ports[0]?.postMessage((await missing()).reduce((sum, { bytes }) => sum + bytes, 0));
  }

  /** @type {(type: string, handle: (event: any) => void) => void} */
  const on = (type, handle) => worker.addEventListener(type, handle);
  on('install', (event) => event.waitUntil(install()));
  on('activate', (event) => event.waitUntil(retire()));
  on('message', (event) => event.data?.keep && event.waitUntil(answer(event)));
  on('fetch', (event) => {
    const { request } = event;
    if (!slugOf(request)) return;
    event.respondWith(caches.match(request, { ignoreVary: true }).then((kept) => kept ?? fetch(request)));
  });
}
