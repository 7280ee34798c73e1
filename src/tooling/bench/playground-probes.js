// Runs in the page, before its scripts. A virtual clock makes each frame exactly 1/60 s, so that every run simulates
// the same events, and never thins its drawing out.
(() => {
  const FRAME_MS = 1000 / 60;
  const requestFrame = requestAnimationFrame.bind(window);
  const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set;
  const callbacks = new Map();
  let nowMs = 1000;
  let lastHandle = 0;
  performance.now = () => nowMs;
  Object.defineProperty(DocumentTimeline.prototype, 'currentTime', { get: () => nowMs });
  window.requestAnimationFrame = (callback) => {
    callbacks.set(++lastHandle, callback);
    return lastHandle;
  };
  window.cancelAnimationFrame = (handle) => callbacks.delete(handle);

  const getSlider = () => document.querySelector('[data-part=controls] input[type=range]');

  /** Runs an input at the start of a real frame, and then the page's callbacks for that frame. */
  async function playFrame(input) {
    await new Promise(requestFrame);
    input();
    // React renders an input's updates in a microtask, which a browser runs before the frame's callbacks.
    await null;
    nowMs += FRAME_MS;
    for (const [handle, callback] of [...callbacks]) if (callbacks.delete(handle)) callback(nowMs);
  }

  function slideTo(share) {
    const slider = getSlider();
    const [min, max, step] = [slider.min, slider.max, slider.step].map(Number);
    const value = min + step * Math.round((share * (max - min)) / step);
    if (value === Number(slider.value)) return;
    setValue.call(slider, value);
    slider.dispatchEvent(new Event('input', { bubbles: true }));
  }

  /** Returns the number of frames until every one of some elements has changed. */
  async function countFrames(input, selector) {
    const read = () => [...document.querySelectorAll(selector)].map(({ innerHTML }) => innerHTML);
    const before = read();
    let frames = 1;
    await playFrame(input);
    for (; read().some((html, index) => html === before[index]) && frames < 60; frames++)
      await playFrame(() => {});
    return frames;
  }

  window.playgroundProbes = {
    /** Sweeps half of the first slider's track every 1.3 s, without letting go. */
    async drag(firstFrame, count) {
      for (let frame = firstFrame; frame < firstFrame + count; frame++)
        await playFrame(() => slideTo(0.3 - 0.25 * Math.cos(frame / 24)));
    },
    release: () => playFrame(() => getSlider().dispatchEvent(new Event('change', { bubbles: true }))),
    countFramesToCrash: () =>
      countFrames(() => document.querySelector('[aria-label^="Crash "]').click(), '[data-part=stage]'),
    countFramesToMarker: () => countFrames(() => slideTo(1), '[data-part=result]:has([data-part=marker])'),
  };
})();
