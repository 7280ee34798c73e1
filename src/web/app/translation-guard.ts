/**
 * Keeps rendering correct while a browser translates the page.
 *
 * Translators replace, merge, split and reorder text nodes that React still references, so React throws or updates
 * detached nodes (https://github.com/facebook/react/issues/11538). Ignoring those errors would leave stale text.
 * Instead, this module records what the translator changed and restores a sentence's original nodes just before the app
 * touches it. The translator then sees new text and translates it again. Other sentences stay translated.
 *
 * React has no hook for DOM access, so the members of `Node.prototype` that it uses are wrapped. Imperative code is
 * covered if it writes text with `textContent` or `nodeValue`.
 */

declare global {
  interface Window {
    /** Stops `boot/record-mutations.js` and returns its records, oldest first. */
    takeEarlyMutations?: () => MutationRecord[];
  }
}

const originalChildren = new WeakMap<Node, Node[]>();
const originalParent = new WeakMap<Node, Node>();
const originalText = new WeakMap<Node, string | null>();

let observer: MutationObserver;
let isHydrating: () => boolean;
let wasTranslated = false;
let isRestoring = false;
let isTranslatorRunning = false;

/**
 * Installs the guard for the lifetime of the document. Call once, before React renders.
 * @param options.isHydrating Says whether React may be comparing prerendered text with its own.
 */
export function installTranslationGuard(options: { isHydrating: () => boolean }): void {
  isHydrating = options.isHydrating;
  observer = new MutationObserver(recordTranslation);
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
  recordTranslation(window.takeEarlyMutations?.() ?? []);
  wrapWrites();
  detectInPageTranslator();
}

const isText = (node: Node) => node.nodeType === Node.TEXT_NODE;
const isFont = (node: Node) => node.nodeName === 'FONT';

/** Saves the previous state of every element whose text was changed by `records`. */
function recordTranslation(records: MutationRecord[]): void {
  if (records.length === 0) return;
  const childLists = new Map<Node, Node[]>();
  for (const { type, target, oldValue, addedNodes, removedNodes } of records) {
    const isTextEdit = type === 'characterData';
    if (isTextEdit && !originalText.has(target)) originalText.set(target, oldValue);
    if (!isTextEdit && ![...removedNodes].some(isText) && ![...addedNodes].some(isFont)) continue;
    const parent = isTextEdit ? target.parentNode : target;
    // React replaces a textarea's text through `defaultValue`, which is not wrapped.
    if (!parent || isFont(parent) || parent.nodeName === 'TEXTAREA') continue;
    if (!originalChildren.has(parent)) childLists.set(parent, [...parent.childNodes]);
  }
  // Undoing the records, newest first, turns the current child lists into the original ones.
  for (const { target, previousSibling, addedNodes, removedNodes } of records.reverse()) {
    const children = childLists.get(target);
    const index = children && previousSibling ? children.indexOf(previousSibling) + 1 : 0;
    children?.splice(index, addedNodes.length, ...removedNodes);
  }
  for (const [parent, children] of childLists) {
    if (!wasTranslated) wrapHydrationReads();
    wasTranslated = true;
    originalChildren.set(parent, children);
    for (const child of children) if (!originalParent.has(child)) originalParent.set(child, parent);
  }
}

/** Restores `node` and every ancestor with text of its own: translation moves words across inline elements. */
function restoreSentence(node: Node): void {
  recordTranslation(observer.takeRecords());
  if (!wasTranslated) return;
  isRestoring = true;
  try {
    for (
      let ancestor: Node | null = node;
      ancestor;
      ancestor = originalParent.get(ancestor) ?? ancestor.parentNode
    ) {
      if (originalChildren.has(ancestor)) restoreSubtree(ancestor);
    }
  } finally {
    observer.takeRecords();
    isRestoring = false;
  }
}

function restoreSubtree(node: Node): void {
  const text = originalText.get(node);
  if (text !== undefined) node.nodeValue = text;
  originalText.delete(node);
  const children = originalChildren.get(node);
  originalChildren.delete(node);
  if (children) {
    // Moving an element drops its focus, so only text is taken out and elements move only if they were reordered.
    for (const child of [...node.childNodes]) if (isText(child) || !children.includes(child)) child.remove();
    children.forEach((child, index) => {
      originalParent.delete(child);
      const current = node.childNodes[index] ?? null;
      if (current !== child) node.insertBefore(child, current);
    });
  }
  for (const child of [...node.childNodes]) restoreSubtree(child);
}

/** Applies one of the app's writes to the original nodes, without recording it as a translation. */
function applyWrite<T>(node: Node, apply: () => T): T {
  if (isRestoring || isTranslatorRunning) return apply();
  restoreSentence(node);
  const result = apply();
  observer.takeRecords();
  return result;
}

const getDescriptor = (name: keyof Node) => Object.getOwnPropertyDescriptor(Node.prototype, name) ?? {};

function wrapWrites(): void {
  for (const name of ['appendChild', 'insertBefore', 'removeChild'] as const) {
    const method = Node.prototype[name];
    Object.defineProperty(Node.prototype, name, {
      value(this: Node, ...args: unknown[]) {
        return applyWrite(this, () => Reflect.apply(method, this, args));
      },
    });
  }
  for (const name of ['nodeValue', 'textContent'] as const) {
    const { set } = getDescriptor(name);
    Object.defineProperty(Node.prototype, name, {
      set(this: Node, text: string | null) {
        const parent = this.parentNode;
        applyWrite(this, () => {
          // React updates an only child through `firstChild`, which may be a translator's node that was just removed.
          if (parent && !this.parentNode) parent.textContent = text;
          else set?.call(this, text);
        });
      },
    });
  }
}

/**
 * Makes React read the original text during hydration. Otherwise it would see translated text and report a
 * mismatch. Restoring once is not enough, because the translator can run between any two nodes.
 */
function wrapHydrationReads(): void {
  for (const name of ['firstChild', 'nextSibling', 'nodeValue', 'textContent'] as const) {
    const { get } = getDescriptor(name);
    Object.defineProperty(Node.prototype, name, {
      get(this: Node) {
        if (!isRestoring && !isTranslatorRunning && isHydrating()) restoreSentence(this);
        return get?.call(this);
      },
    });
  }
}

/**
 * Detects translators that run as a page script. Unlike built-in ones, they go through our wrappers, so their
 * writes must be told apart from the app's. They create `<font>` elements, which the app never does.
 */
function detectInPageTranslator(): void {
  const createElement = document.createElement.bind(document);
  document.createElement = (tag: string, options?: ElementCreationOptions) => {
    const element = createElement(tag, options);
    if (isFont(element) && !isTranslatorRunning) {
      isTranslatorRunning = true;
      queueMicrotask(() => {
        isTranslatorRunning = false;
      });
    }
    return element;
  };
}
