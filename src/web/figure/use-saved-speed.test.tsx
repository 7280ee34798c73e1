// @vitest-environment happy-dom
import { act } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { beforeEach, expect, test, vi } from 'vitest';
import { loadProtocol } from '#/protocols/load-protocol';
import { nullTicker, Player } from '#/web/player';
import { Figure } from './Figure';
import { sampleScenario } from './sample-scenario.fixture';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const module = await loadProtocol('rpc');
const getFactor = (run: Player) => run.speeds[run.store.getState().speed]?.factor;

beforeEach(() => localStorage.clear());

/** Prerenders and hydrates the figure of a new run. */
function openFigure(): Player {
  const run = new Player({ scenario: sampleScenario, module, ticker: nullTicker });
  const container = document.createElement('div');
  container.innerHTML = renderToString(<Figure run={run} />);
  expect(getFactor(run)).toBe(1);
  const onRecoverableError = vi.fn();
  act(() => void hydrateRoot(container, <Figure run={run} />, { onRecoverableError }));
  expect(onRecoverableError).not.toHaveBeenCalled();
  return run;
}

test('gives the next figure the chosen speed, after hydration', () => {
  const first = openFigure();
  expect(localStorage.getItem('faultline.speed')).toBeNull();
  act(() => first.setSpeed(first.speeds.findIndex(({ factor }) => factor === 2)));
  expect(getFactor(openFigure())).toBe(2);
});

test('ignores a saved speed that does not exist', () => {
  localStorage.setItem('faultline.speed', '17');
  expect(getFactor(openFigure())).toBe(1);
});
