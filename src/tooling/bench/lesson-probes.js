// Injected into lesson pages by lessons.ts. It is plain JavaScript, because compiler helpers don't exist in
// the page.
(() => {
  const nextFrame = () => new Promise(requestAnimationFrame);
  /** Resolves in the first task after the next frame has been laid out and painted. */
  const afterPaint = () => nextFrame().then(() => new Promise((resolve) => setTimeout(resolve)));
  const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  const REDRAW_TIMEOUT_MS = 2000;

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
     * Times each pointer move that the timeline follows, from the event to the end of the frame that shows it. A
     * fault's bar moves by itself, so this waits for the canvas, which is painted with each new run and playhead.
     */
    watchDrag(timeline) {
      const redrawsMs = [];
      const context = timeline.querySelector('canvas').getContext('2d');
      const clearRect = context.clearRect.bind(context);
      let paints = 0;
      context.clearRect = (...box) => {
        paints++;
        clearRect(...box);
      };
      timeline.addEventListener(
        'pointermove',
        async ({ timeStamp, buttons }) => {
          const before = paints;
          for (let frame = 0; buttons > 0 && frame < 60; frame++) {
            // The event comes just before a frame's callbacks, so that frame is the next one.
            await afterPaint();
            if (paints !== before) return redrawsMs.push(performance.now() - timeStamp);
          }
        },
        { capture: true },
      );
      window.lessonProbes.getRedraws = () => redrawsMs;
    },

    /** Drags a slider to a share of its range, and times the change of the stage or result before it is released. */
    async moveSlider(slider, share) {
      const panel = slider.closest('[data-part=panel]');
      const views = '[data-part=stage], [data-part=feedback]';
      const readViews = () => [...panel.querySelectorAll(views)].map((view) => view.textContent).join();
      // The last release plays its run.
      for (let last = null; last !== readViews(); await sleep(300)) last = readViews();
      const before = readViews();
      const tasks = [];
      const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries()));
      observer.observe({ type: 'longtask' });
      await sleep(0);

      const [min, max] = [Number(slider.min), Number(slider.max)];
      const value = String(min + share * (max - min));
      const startMs = performance.now();
      // The prototype's setter bypasses React's value tracking, as a real drag does.
      Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set.call(slider, value);
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      const isRedrawn = () => afterPaint().then(() => readViews() !== before);
      let redrawMs = (await isRedrawn()) ? performance.now() - startMs : null;
      while (redrawMs === null && performance.now() - startMs < REDRAW_TIMEOUT_MS)
        if (await isRedrawn()) redrawMs = performance.now() - startMs;
      slider.dispatchEvent(new Event('change', { bubbles: true }));
      await sleep(300);
      tasks.push(...observer.takeRecords());
      observer.disconnect();
      return { redrawMs, longestTaskMs: Math.max(0, ...tasks.map(({ duration }) => duration)) };
    },
  };
})();
