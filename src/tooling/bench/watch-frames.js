// Injected before a page's own scripts. Records each frame's timestamp and script time, including the React
// render that follows it. It is plain JavaScript, because compiler helpers don't exist in the page.
(() => {
  const frames = { timestamps: [], scripts: [] };
  window.watchedFrames = frames;
  const request = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) =>
    request((timestamp) => {
      const startMs = performance.now();
      if (frames.timestamps.at(-1) !== timestamp) {
        frames.timestamps.push(timestamp);
        frames.scripts.push(0);
      }
      const frame = frames.scripts.length - 1;
      try {
        callback(timestamp);
      } finally {
        // React renders in a microtask, which is queued before this one.
        queueMicrotask(() => {
          frames.scripts[frame] += performance.now() - startMs;
        });
      }
    });
})();
