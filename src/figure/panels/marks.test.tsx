// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, describe, expect, it } from 'vitest';
import { Player } from '#/player';
import { loadProtocol } from '#/scenario/protocol';
import { Figure } from '../Figure';
import type { Run } from '../run';
import { sample } from '../sample.fixture';
import { kindIn } from './Legend';
import { fetchLegend } from './LegendButton';
import { marksIn } from './marks';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const module = await loadProtocol('rpc');
const both = [
  { from: 'browser', to: 'payment' },
  { from: 'payment', to: 'browser' },
];

/** Nothing plays here. */
const ticker = { request: () => 1, cancel: () => {} };

let unmount = () => {};
afterEach(() => unmount());

function mounted() {
  const run: Player & Run = new Player({ scenario: sample, module, ticker });
  const container = document.createElement('div');
  document.body.append(container);
  const root = createRoot(container);
  act(() => root.render(<Figure run={run} />));
  unmount = () => {
    act(() => root.unmount());
    container.remove();
  };
  const explained = () => marksIn(container, (entry) => kindIn(run, entry)).map(({ words }) => words);
  return { run, container, explained };
}

const LOST = 'A lost message. It never arrived.';
const CUT = 'The network is cut here. Messages can’t cross.';
const ASKED = 'Charge request. The tip is where and when it arrived.';
const ANSWERED = 'Receipt. The tip is where and when it arrived.';

describe('the marks that are explained', () => {
  it('are those that the run draws at the moment shown, and no others', () => {
    const { run, explained } = mounted();
    expect(explained()).toContain('The client waits for an answer.');
    expect(explained()).toContain('Charge request.');
    for (const words of [LOST, CUT, ASKED, ANSWERED, 'This server is the leader.']) {
      expect(explained()).not.toContain(words);
    }
    act(() => run.runUntil('end'));
    expect(explained()).toEqual(expect.arrayContaining([ASKED, ANSWERED]));
    expect(explained()).not.toContain(LOST);
    act(() => run.start());
    expect(explained()).not.toContain(ASKED);
  });

  it('name a cut and what it lost once there is one', () => {
    const { run, explained } = mounted();
    act(() => void run.act({ verb: 'cut', links: both } as never));
    act(() => run.runUntil('end'));
    expect(explained()).toContain(CUT);
    expect(explained()).toContain(LOST);
    expect(new Set(explained()).size).toBe(explained().length);
  });

  it('are not looked for in the legend itself', () => {
    const { container, explained } = mounted();
    const own = document.createElement('div');
    own.dataset.legend = '';
    own.innerHTML = '<i data-reign=""></i>';
    container.append(own);
    expect(explained()).not.toContain('This server is the leader.');
    delete own.dataset.legend;
    expect(explained()).toContain('This server is the leader.');
  });
});

it('the legend is not there before it is opened, and then has a line for each mark', async () => {
  const { container, explained } = mounted();
  expect(container.querySelector('[data-legend]')).toBeNull();
  const button = container.querySelector('[aria-label="What the lines mean"]');
  const panel = document.getElementById(button?.getAttribute('popovertarget') ?? '') as HTMLElement;
  await act(async () => {
    panel.dispatchEvent(Object.assign(new Event('toggle'), { newState: 'open' }));
    await fetchLegend();
  });
  const lines = [...panel.querySelectorAll('li')].map((line) => line.textContent);
  expect(lines).toEqual(explained());
});
