// Injected into lesson pages by lessons.ts. It is plain JavaScript, because compiler helpers don't exist in
// the page.
(() => {
  const nextFrame = () => new Promise(requestAnimationFrame);
  /** Resolves in the first task after the next frame has been laid out and painted. */
  const afterPaint = () => nextFrame().then(() => new Promise((resolve) => setTimeout(resolve)));

  const { clearRect } = CanvasRenderingContext2D.prototype;

  window.lessonProbes = {
    /** Returns frame intervals for `ms`, or until the Pause button has turned into something else. */
    async sampleFrames(ms, pauseButton) {
      const getName = () => pauseButton?.isConnected && `${pauseButton.ariaLabel} ${pauseButton.textContent}`;
      const name = getName();
      const timestamps = [await nextFrame()];
      while (timestamps.at(-1) - timestamps[0] < ms && getName() === name) timestamps.push(await nextFrame());
      return timestamps.slice(1).map((timestamp, i) => timestamp - timestamps[i]);
    },

    /**
     * Counts the tasks that change a panel's DOM, other than by a style. Resolves once earlier changes have been laid
     * out. Among them is the explanation that Show me fades in: the end of its fade takes a layout.
     */
    async countUpdates(panel) {
      const transitions = document.getAnimations().filter((animation) => animation instanceof CSSTransition);
      await Promise.allSettled(transitions.map(({ finished }) => finished));
      let count = 0;
      const observer = new MutationObserver((records) => {
        if (records.some(({ attributeName }) => attributeName !== 'style')) count++;
      });
      observer.observe(panel, { subtree: true, childList: true, attributes: true, characterData: true });
      // The panel's text for screen readers is written outside it, and in a later task.
      observer.observe(document.getElementById('announcer'), { childList: true });
      window.lessonProbes.getUpdateCount = () => count;
      await afterPaint();
    },

    /** Presses a node's button. Returns how many frames it takes until the stage shows the crash. */
    async crashNode(button) {
      const stage = button.closest('[data-part=stage]');
      const countCrashes = () => stage.textContent.split(/crashed|will crash/).length;
      const before = countCrashes();
      await afterPaint();
      button.click();
      let frames = 1;
      for (await nextFrame(); countCrashes() === before && frames < 60; await nextFrame()) frames++;
      return frames;
    },

    /**
     * Times each event of a drag, to the end of the frame that shows it. A bar or a thumb moves by itself, so this
     * waits for a canvas, which is painted with each new run and playhead.
     */
    watchDrag(panel, eventType) {
      const redrawsMs = [];
      const tasksMs = [];
      /** The time of the first event that isn't shown yet. */
      let pendingMs = null;
      // On the window, to come before the drag's own listener.
      addEventListener(eventType, ({ timeStamp }) => (pendingMs ??= timeStamp), { capture: true });
      CanvasRenderingContext2D.prototype.clearRect = function (...box) {
        clearRect.apply(this, box);
        if (pendingMs === null || !panel.contains(this.canvas)) return;
        const startMs = pendingMs;
        pendingMs = null;
        void afterPaint().then(() => redrawsMs.push(performance.now() - startMs));
      };
      new PerformanceObserver((list) =>
        tasksMs.push(...list.getEntries().map(({ duration }) => duration)),
      ).observe({ type: 'longtask' });
      window.lessonProbes.takeRedraws = async () => {
        await afterPaint();
        return { redrawsMs: redrawsMs.splice(0), tasksMs: tasksMs.splice(0) };
      };
    },
  };
})();
