// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, describe, expect, it } from 'vitest';
import { nullTicker, Player } from '#/player';
import { loadProtocol } from '#/scenario/protocol';
import { Figure } from '../Figure';
import type { Run } from '../run';
import { sampleScenario } from '../sample-scenario.fixture';
import { getMessageKindLabel } from './Legend';
import { preloadLegend } from './LegendButton';
import { findLegendMarks } from './legend-marks';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const module = await loadProtocol('rpc');
const bothDirections = [
  { from: 'browser', to: 'payment' },
  { from: 'payment', to: 'browser' },
];

let unmount = () => {};
afterEach(() => unmount());

function mount() {
  const run: Player & Run = new Player({ scenario: sampleScenario, module, ticker: nullTicker });
  const container = document.createElement('div');
  document.body.append(container);
  const root = createRoot(container);
  act(() => root.render(<Figure run={run} />));
  unmount = () => {
    act(() => root.unmount());
    container.remove();
  };
  const getDescriptions = () =>
    findLegendMarks(container, (entry) => getMessageKindLabel(run, entry)).map(
      ({ description }) => description,
    );
  return { run, container, getDescriptions };
}

const LOST = 'A lost message. It never arrived.';
const CUT = 'The network is cut here. Messages can’t cross.';
const REQUEST_ARRIVED = 'Charge request. The tip is where and when it arrived.';
const RECEIPT_ARRIVED = 'Receipt. The tip is where and when it arrived.';

describe('findLegendMarks', () => {
  it('finds only the marks drawn at the cursor', () => {
    const { run, getDescriptions } = mount();
    expect(getDescriptions()).toContain('The client waits for an answer.');
    expect(getDescriptions()).toContain('Charge request.');
    for (const description of [LOST, CUT, REQUEST_ARRIVED, RECEIPT_ARRIVED, 'This server is the leader.']) {
      expect(getDescriptions()).not.toContain(description);
    }
    act(() => run.runUntil('end'));
    expect(getDescriptions()).toEqual(expect.arrayContaining([REQUEST_ARRIVED, RECEIPT_ARRIVED]));
    expect(getDescriptions()).not.toContain(LOST);
    act(() => run.rewind());
    expect(getDescriptions()).not.toContain(REQUEST_ARRIVED);
  });

  it('finds a cut link and a lost message once they appear', () => {
    const { run, getDescriptions } = mount();
    act(() => void run.dispatch({ verb: 'cut', links: bothDirections } as never));
    act(() => run.runUntil('end'));
    expect(getDescriptions()).toContain(CUT);
    expect(getDescriptions()).toContain(LOST);
    expect(new Set(getDescriptions()).size).toBe(getDescriptions().length);
  });

  it('ignores samples inside the legend', () => {
    const { container, getDescriptions } = mount();
    const legend = document.createElement('div');
    legend.dataset.legend = '';
    legend.innerHTML = '<i data-leadership=""></i>';
    container.append(legend);
    expect(getDescriptions()).not.toContain('This server is the leader.');
    delete legend.dataset.legend;
    expect(getDescriptions()).toContain('This server is the leader.');
  });
});

it('renders the legend only once it is opened, with one line per mark', async () => {
  const { container, getDescriptions } = mount();
  expect(container.querySelector('[data-legend]')).toBeNull();
  const button = container.querySelector('[aria-label="What the lines mean"]');
  const panel = document.getElementById(button?.getAttribute('popovertarget') ?? '') as HTMLElement;
  await act(async () => {
    panel.dispatchEvent(Object.assign(new Event('toggle'), { newState: 'open' }));
    await preloadLegend();
  });
  const lines = [...panel.querySelectorAll('li')].map((line) => line.textContent);
  expect(lines).toEqual(getDescriptions());
});
