// Bundled with boot.js. Dark Reader recolours styles but not canvases, which leaves dark text on a dark page. Once it
// starts, this switches it off with its lock, and shows our dark theme, unless the reader has chosen a theme here.
// A lock in the HTML would leave no sign that the reader wants a dark page.
// https://github.com/darkreader/darkreader/blob/main/CONTRIBUTING.md#disabling-dark-reader-on-your-site
(() => {
  const root = document.documentElement;
  const replace = () => {
    const { darkreaderMode, darkreaderScheme, theme } = root.dataset;
    // Its filter modes invert the canvases too.
    if (darkreaderMode !== 'dynamic') return;
    if (darkreaderScheme === 'dark' && !theme) {
      root.dataset.theme = 'dark';
      dispatchEvent(new Event('faultline:theme-changed'));
    }
    document.head.append(Object.assign(document.createElement('meta'), { name: 'darkreader-lock' }));
  };
  new MutationObserver(replace).observe(root, { attributeFilter: ['data-darkreader-mode'] });
  replace();
})();
