// @vitest-environment happy-dom
import { beforeEach, expect, test, vi } from 'vitest';
import { useLeaveWarning } from '#/web/ui';
import { stubBrowser, trackListeners } from '#/web/ui/browser.fixture';
import { render, renderHook } from '#/web/ui/render.fixture';
import { replaceSearch } from './route-context';
import { startRouter } from './router';

beforeEach(() => stubBrowser());

/** Starts a router whose pages are their paths, and load only when the test says so. */
function start() {
  history.pushState(null, '', '/site/course/');
  const loads = new Map<string, { resolve(path: string): void; reject(error: Error): void }>();
  const shown: string[] = [];
  const [navigate] = trackListeners(() =>
    startRouter<string>({
      base: '/site/',
      load: (path) => new Promise((resolve, reject) => loads.set(path, { resolve, reject })),
      show(page, onRendered) {
        shown.push(page);
        onRendered();
      },
    }),
  );
  async function finishLoad(path: string, error?: Error): Promise<void> {
    await expect.poll(() => loads.has(path)).toBe(true);
    if (error) loads.get(path)?.reject(error);
    else loads.get(path)?.resolve(path);
    loads.delete(path);
    await Promise.resolve();
  }
  return { navigate, shown, loads, finishLoad };
}

test('corrects a pasted address that differs from the page’s only in its fragment', () => {
  start();
  const replace = vi.spyOn(location, 'replace').mockReturnValue();
  history.pushState(null, '', '#clocks).');
  dispatchEvent(new PopStateEvent('popstate'));
  expect(replace.mock.calls.join()).toBe(`${location.origin}/site/course/#clocks`);
  replace.mockRestore();
});

/** Returns true if the router has taken the click from the browser. */
function clickLink(attributes: Record<string, string>, init: MouseEventInit = {}): boolean {
  const link = document.body.appendChild(document.createElement('a'));
  for (const [name, value] of Object.entries(attributes)) link.setAttribute(name, value);
  let isTaken = false;
  function keepBrowserStill(event: Event): void {
    isTaken = event.defaultPrevented;
    event.preventDefault();
  }
  addEventListener('click', keepBrowserStill, { once: true });
  link.dispatchEvent(new MouseEvent('click', { ...init, bubbles: true, cancelable: true }));
  link.remove();
  return isTaken;
}

function scrollAndReport(top: number): void {
  scrollTo({ top });
  dispatchEvent(new Event('scroll'));
}

test('changes the address only once a link’s page has loaded', async () => {
  const { shown, finishLoad } = start();
  expect(clickLink({ href: '../lab/?a#b' })).toBe(true);
  expect(location.pathname).toBe('/site/course/');
  await finishLoad('lab/');
  expect([shown, location.href]).toEqual([['lab/'], `${location.origin}/site/lab/?a#b`]);
});

test.each<[string, Record<string, string>, MouseEventInit?]>([
  ['Ctrl', {}, { ctrlKey: true }],
  ['⌘', {}, { metaKey: true }],
  ['Shift', {}, { shiftKey: true }],
  ['Alt', {}, { altKey: true }],
  ['the middle button', {}, { button: 1 }],
  ['a target', { target: '_blank' }],
  ['a download', { download: '' }],
  ['another host', { href: 'https://example.com/site/lab/' }],
  ['another base', { href: '/else/lab/' }],
  ['a file', { href: '../licences.txt' }],
  ['an anchor of this page', { href: '#outage' }],
])('leaves a click with %s to the browser', (_, attributes, init) => {
  const { loads } = start();
  expect([clickLink({ href: '../lab/', ...attributes }, init), loads.size]).toEqual([false, 0]);
});

test.each([
  ['after', ['about/', 'lab/']],
  ['before', ['lab/', 'about/']],
])('drops a page that arrives %s the one that was asked for later', async (_, arrivals) => {
  const { navigate, shown, finishLoad } = start();
  navigate('/lab/');
  navigate('/about/');
  for (const path of arrivals) await finishLoad(path);
  expect([shown, location.pathname]).toEqual([['about/'], '/site/about/']);
});

test('falls back to a full page load, unless the learner has gone elsewhere since', async () => {
  const assign = vi.spyOn(location, 'assign').mockImplementation(() => {});
  const { navigate, finishLoad } = start();
  navigate('/lab/');
  navigate('/about/');
  await finishLoad('lab/', new Error('Offline.'));
  await finishLoad('about/', new Error('Offline.'));
  expect(assign.mock.calls.map(String)).toEqual([`${location.origin}/site/about/`]);
});

test('starts a new page at its top, and Back and Forward return to where the reader was', async () => {
  const { navigate, shown, finishLoad } = start();
  scrollAndReport(700);
  navigate('/lab/');
  await finishLoad('lab/');
  expect(scrollY).toBe(0);
  scrollAndReport(200);
  history.back();
  await finishLoad('course/');
  expect(scrollY).toBe(700);
  history.forward();
  await finishLoad('lab/');
  expect([shown, scrollY]).toEqual([['lab/', 'course/', 'lab/'], 200]);
  scrollAndReport(0);
});

test('scrolls to the anchor of a new page and focuses it, before it reports the page as shown', async () => {
  const { navigate, finishLoad } = start();
  const anchor = render(
    <h2 id="größe" tabIndex={-1}>
      Size
    </h2>,
  ).get('h2');
  const scrollIntoView = vi.spyOn(anchor, 'scrollIntoView');
  const onShown = vi.fn(() => document.activeElement);
  navigate('/lab/#größe', onShown);
  await finishLoad('lab/');
  expect(scrollIntoView).toHaveBeenCalled();
  expect(onShown.mock.results[0]?.value).toBe(anchor);
});

test('stays at an anchor to which the browser has jumped before `popstate`, as Firefox does', () => {
  const { loads } = start();
  vi.spyOn(render(<h2 id="quiz">Quiz</h2>).get('h2'), 'scrollIntoView').mockImplementation(() => {});
  history.pushState(null, '', '#quiz');
  scrollAndReport(900);
  dispatchEvent(new Event('popstate'));
  expect([scrollY, loads.size]).toEqual([900, 0]);
  scrollAndReport(0);
});

test('asks before it leaves unsaved work', () => {
  function Draft() {
    useLeaveWarning(() => 'Leave?');
    return null;
  }
  const confirm = vi.fn().mockReturnValueOnce(false).mockReturnValueOnce(true);
  vi.stubGlobal('confirm', confirm);
  const { navigate, loads } = start();
  const draft = render(<Draft />);
  navigate('/lab/');
  navigate('/about/');
  draft.unmount();
  navigate('/tools/');
  expect([[...loads.keys()], confirm.mock.calls.length]).toEqual([['about/', 'tools/'], 2]);
});

test('puts the address back if the learner stays after Back, and asks nothing within the page', () => {
  vi.stubGlobal('confirm', () => false);
  const { navigate, loads } = start();
  renderHook(() => useLeaveWarning(() => 'Leave?'));
  history.replaceState(null, '', '/site/lab/');
  dispatchEvent(new Event('popstate'));
  expect([location.pathname, loads.size]).toEqual(['/site/course/', 0]);
  navigate('/course/?week=2');
  expect([...loads.keys()]).toEqual(['course/']);
  expect(dispatchEvent(new Event('beforeunload', { cancelable: true }))).toBe(false);
});

test('returns to the reader’s place in a list that they have filtered', async () => {
  const { navigate, finishLoad } = start();
  replaceSearch('?kind=break');
  scrollAndReport(700);
  navigate('/lab/');
  await finishLoad('lab/');
  history.back();
  await finishLoad('course/');
  expect([location.search, scrollY]).toEqual(['?kind=break', 700]);
  scrollAndReport(0);
});

test('leaves an anchor to the browser after the query has been replaced', () => {
  start();
  replaceSearch('?kind=break');
  expect(clickLink({ href: '#list' })).toBe(false);
});

test('follows a link to the current address itself, without a load or a new entry', () => {
  const { loads } = start();
  const anchor = render(<section id="quiz" tabIndex={-1} />).get('section');
  const scrollIntoView = vi.spyOn(anchor, 'scrollIntoView');
  history.replaceState(history.state, '', '#quiz');
  const { key } = history.state;
  expect(clickLink({ href: '#quiz' })).toBe(true);
  expect([loads.size, history.state.key, document.activeElement]).toEqual([0, key, anchor]);
  expect(scrollIntoView).toHaveBeenCalledOnce();
});

test('resolves a link against the page on screen, while the one before it loads', () => {
  const { loads } = start();
  history.replaceState(null, '', '/site/learn/cap/');
  clickLink({ href: '../lab/' });
  expect([...loads.keys()]).toEqual(['lab/']);
});
