// Loaded in the head of every page, and run before the first paint. Applies the saved theme, detects a
// returning visitor, and loads the bundle after the text has been painted. Keep it small and free of new
// syntax.
(() => {
  const currentScript = document.currentScript;
  const root = document.documentElement;
  // Matches saved progress in which any lesson has been started.
  const STARTED_PATTERN = /"(isIntroTouched|isDone)":true|"finishedOn":"|"questions":\{"/;
  const THEME_PATTERN = /"theme":\{"value":"(\w+)"/;
  let theme = null;
  try {
    const saved =
      localStorage.getItem('faultline.progress.11') ??
      localStorage.getItem('faultline.progress.10') ??
      localStorage.getItem('faultline.progress.9') ??
      localStorage.getItem('faultline.progress.8') ??
      localStorage.getItem('faultline.progress.7') ??
      localStorage.getItem('faultline.progress.6') ??
      localStorage.getItem('faultline.progress.5') ??
      '';
    // The key is that of 4.0.0, until it has been moved into the progress.
    theme = localStorage.getItem('faultline.theme') ?? THEME_PATTERN.exec(saved)?.[1];
    if (STARTED_PATTERN.test(saved)) root.dataset.visitor = 'returning';
  } catch {
    // Storage may be blocked, for example in a frame. The system theme then applies.
  }
  if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;
  root.dataset.scripts = 'on';
  // The URL points to a run other than the prerendered one, so page.css hides that until it loads.
  if (/\/(lab|embed\/[^/#]+)\/[^/#]*#(s|scenario)=/.test(location.href)) root.dataset.pendingRun = '';
  const { entry, chunks = '' } = currentScript?.dataset ?? {};
  if (!entry) return;
  const fetchScripts = () => {
    for (const href of chunks.split(' ').filter(Boolean)) {
      const link = document.createElement('link');
      link.rel = 'modulepreload';
      link.href = href;
      document.head.append(link);
    }
    const reportFailure = () => dispatchEvent(new Event('faultline:load-failed'));
    // A filter may answer with a page of its own and status 200. An element's error event misses some of those.
    import(new URL(entry, location.href).href).catch((error) => {
      reportFailure();
      // Later, because leaving a page also fails its requests.
      setTimeout(() => reportError(error), 1000);
    });
    if (!getComputedStyle(root).getPropertyValue('--paper')) reportFailure();
  };
  // A hidden page is never painted, and some browsers don't report paints, so there is also a short timeout.
  const loadAfterPaint = () => {
    let isLoading = false;
    const loadOnce = () => {
      if (isLoading) return;
      isLoading = true;
      fetchScripts();
    };
    if (document.hidden) loadOnce();
    else new PerformanceObserver(loadOnce).observe({ type: 'paint', buffered: true });
    setTimeout(loadOnce, 300);
  };
  if (document.readyState === 'complete') loadAfterPaint();
  else addEventListener('load', loadAfterPaint);
})();
