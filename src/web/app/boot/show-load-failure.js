// Bundled with boot.js. Shows a message when a script or the style sheet fails to load. It can't use React, which may be that script.
(() => {
  const create = (/** @type {string} */ tag, /** @type {string} */ textContent, properties = {}) =>
    Object.assign(document.createElement(tag), { textContent }, properties);
  const show = () => {
    if (document.getElementById('load-failure')) return;
    // It outlasts the message, so that styles can show what only a script would have revealed.
    document.documentElement.dataset.loadFailed = '';
    const message = create('div', '', { id: 'load-failure' });
    message.setAttribute('role', 'alert');
    const advice =
      window.self === window.top
        ? 'Check your connection, and reload. If that doesn’t help, tell the person who hosts this site.'
        : 'The page around it may block scripts. Open this address in a new tab: ';
    const text = create(
      'p',
      `Part of this page didn’t load, so figures, puzzles, quizzes or the search may not work. ${advice}`,
    );
    // The address is spelled out, because a sandboxed frame may not open tabs.
    if (window.self !== window.top)
      text.append(create('a', location.href, { href: location.href, target: '_blank' }));
    message.append(
      text,
      create('button', 'Reload', { onclick: () => location.reload() }),
      create('button', 'Dismiss', { onclick: () => message.remove() }),
    );
    document.body.prepend(message);
  };
  // Vite reports every failed `import()`, also one whose caller catches the error.
  addEventListener('vite:preloadError', show);
  addEventListener('faultline:load-failed', show);
})();
