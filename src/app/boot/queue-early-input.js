// Inlined next to boot.js. Queues input that arrives before hydration and replays it in order afterwards. A
// queued button looks busy and ignores further clicks. Also reports the user's first interaction.
(() => {
  const root = document.documentElement;
  /** @type {(() => void)[]} */
  const queue = [];
  const NATIVE_CONTROLS = 'a[href], input, select, textarea, label, summary';
  const findTarget = (/** @type {Event} */ event, /** @type {string} */ selector) =>
    event.target instanceof Element ? event.target.closest(selector) : null;
  // Once the shell has hydrated, only events inside `main` are queued.
  const shouldQueue = (/** @type {Event} */ event) =>
    !('ready' in root.dataset) || findTarget(event, 'main') !== null;
  const intercept = (/** @type {Event} */ event, /** @type {(() => void) | undefined} */ replay) => {
    event.preventDefault();
    event.stopImmediatePropagation();
    if (replay) queue.push(replay);
  };

  const INTERACTION_EVENTS = ['pointermove', 'pointerdown', 'keydown', 'scroll', 'focusin', 'click'];
  const reportInteraction = () => {
    for (const type of INTERACTION_EVENTS) removeEventListener(type, reportInteraction, true);
    root.dataset.interacted = '';
    dispatchEvent(new Event('faultline:interaction'));
  };

  /** @type {Record<string, (event: any) => void>} */
  const handlers = {
    click(event) {
      if (findTarget(event, NATIVE_CONTROLS)) return;
      const button = findTarget(event, 'button, [role=button]');
      const figure = findTarget(event, 'figure');
      if (button) {
        if (button.matches('[aria-disabled=true]')) return;
        if (button.matches('[aria-busy=true]')) return intercept(event);
        button.setAttribute('aria-busy', 'true');
        intercept(event, () => {
          button.removeAttribute('aria-busy');
          if (button.isConnected) button.click();
        });
      } else if (figure) {
        // The prerendered figure has no buttons yet, so replay the click by position.
        const { left, top } = figure.getBoundingClientRect();
        const [x, y] = [event.clientX - left, event.clientY - top];
        intercept(event, () => {
          const rect = figure.getBoundingClientRect();
          const button = document.elementFromPoint(rect.left + x, rect.top + y)?.closest('button');
          if (button && figure.contains(button)) button.click();
        });
      }
    },
    keydown(event) {
      const { key, target } = event;
      if (!findTarget(event, 'figure') || /^(Tab|Escape|Shift|Control|Alt|Meta|F\d+)$/.test(key)) return;
      if (findTarget(event, NATIVE_CONTROLS)) return;
      if (/^(Enter| )$/.test(key) && findTarget(event, 'button, [role=button]')) return;
      const { code, ctrlKey, metaKey, shiftKey, altKey } = event;
      const init = { key, code, ctrlKey, metaKey, shiftKey, altKey, bubbles: true, cancelable: true };
      intercept(event, () => target.dispatchEvent(new KeyboardEvent('keydown', init)));
    },
    change({ target }) {
      const { type, value } = target;
      const isToggle = type === 'radio' || type === 'checkbox';
      queue.push(() => {
        if (isToggle) {
          // React only fires onChange if the value differs from the last one that it saw.
          if (type === 'checkbox' || target.checked) target.checked = !target.checked;
          target.click();
          return;
        }
        target.value = '';
        // React may reset the value between the two events.
        for (const eventType of ['input', 'change']) {
          Object.getOwnPropertyDescriptor(Object.getPrototypeOf(target), 'value')?.set?.call(target, value);
          target.dispatchEvent(new Event(eventType, { bubbles: true }));
        }
      });
    },
    toggle({ target }) {
      if (target.localName === 'details') queue.push(() => target.dispatchEvent(new Event('toggle')));
    },
  };
  const handleEvent = (/** @type {Event} */ event) => {
    if (shouldQueue(event)) handlers[event.type]?.(event);
  };

  for (const type of INTERACTION_EVENTS)
    addEventListener(type, reportInteraction, { capture: true, passive: true });
  for (const type of Object.keys(handlers)) addEventListener(type, handleEvent, true);
  addEventListener('faultline:hydrated', async () => {
    for (const type of Object.keys(handlers)) removeEventListener(type, handleEvent, true);
    for (const replay of queue.splice(0)) {
      // One per task, so that each sees the result of the previous one.
      await new Promise((resolve) => setTimeout(resolve));
      replay();
    }
  });
})();
