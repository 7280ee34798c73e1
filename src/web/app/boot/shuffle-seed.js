// Bundled with boot.js. Gives each learner a permanent seed, by which question/shuffle.ts orders the options.
(() => {
  const STORAGE_KEY = 'faultline.shuffle-seed';
  let seed = Math.random().toString(36).slice(2);
  try {
    seed = localStorage.getItem(STORAGE_KEY) ?? seed;
    localStorage.setItem(STORAGE_KEY, seed);
  } catch {
    // Without storage, the order lasts until the next page load.
  }
  document.documentElement.dataset.shuffleSeed = seed;
})();
