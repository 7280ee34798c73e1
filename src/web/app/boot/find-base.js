// Inlined in 404.html, which can be served at any depth, so its relative URLs are useless. Finds the app's
// base by looking for the web manifest in each parent folder.
(() => {
  const { entry, styles = '' } = document.currentScript?.dataset ?? {};
  // A leading double slash would be a protocol-relative URL to another host.
  const folders = location.pathname
    .replace(/\/{2,}/g, '/')
    .split('/')
    .slice(0, -1);
  const findBase = async (/** @type {number} */ depth) => {
    if (depth === 0) return;
    const base = `${folders.slice(0, depth).join('/')}/`;
    const response = await fetch(`${base}manifest.webmanifest`).catch(() => undefined);
    const manifest = response?.ok ? await response.json().catch(() => undefined) : undefined;
    if (manifest?.short_name !== 'Faultline') {
      await findBase(depth - 1);
      return;
    }
    for (const href of styles.split(' ')) {
      const link = document.createElement('link');
      link.rel = 'stylesheet';
      link.href = base + href;
      document.head.append(link);
    }
    const script = document.createElement('script');
    script.type = 'module';
    script.src = base + entry;
    script.onerror = () => dispatchEvent(new Event('faultline:load-failed'));
    document.head.append(script);
  };
  findBase(folders.length);
})();
