// @vitest-environment happy-dom
import { act, useState } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import { ms } from '#/engine/units';
import type { Cue } from '#/web/puzzle/live/live-machine';
import { sampleScenario } from '#/web/stage/sample-scenario.fixture';
import { ToastProvider } from '#/web/ui';
import { playFor, stopClock } from '#/web/ui/browser.fixture';
import { clickButtons, findButton, readParts, render } from '#/web/ui/render.fixture';
import { LabPanel } from './LabPanel';
import { openLab } from './test-lab.fixture';

const lab = await openLab(sampleScenario);
const PAUSED = { atUs: 30 * ms, isPaused: true };

function open(cue: Cue): void {
  function Host() {
    const [moveIds, onChange] = useState<readonly string[]>([]);
    return (
      <LabPanel
        scenario={sampleScenario}
        module={lab.module}
        system={lab.system}
        moveIds={moveIds}
        onChange={onChange}
        cue={cue}
        getUrl={(path) => path}
      />
    );
  }
  render(
    <ToastProvider>
      <Host />
    </ToastProvider>,
  );
}

beforeEach(stopClock);

test.each([
  ['a paused run', 30 * ms, PAUSED],
  ['a playing run', 0, { atUs: 30 * ms }],
  ['a finished run', 0, { atUs: Infinity }],
])('the link to %s opens at %i µs', async (_, atUs, cue) => {
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  open(cue);
  await act(async () => findButton('Share')?.click());
  const followed = await lab.follow(writeText.mock.lastCall?.[0].replace('/lab/', '') ?? '');
  expect(followed.player.now()).toBe(atUs);
});

test('tells the ending once the run has been there, and until it is changed', () => {
  const readBand = () => readParts('goal').join();
  open(PAUSED);
  const openBand = readBand();
  expect(openBand).toMatch(/^No result yet/);
  expect(openBand).not.toContain('Kept:');
  clickButtons('Skip', 'Step back');
  expect(readBand()).toMatch(/^Not broken.*Kept:/);
  clickButtons('Charge 10 again');
  expect(readBand()).toMatch(/^No result yet/);
  clickButtons('Play');
  playFor(30_000);
  expect(readBand()).toMatch(/^(Not broken|Degraded|Broken)/);
});

test('sends a request at the playhead, stays paused, and says that the summary no longer holds', () => {
  open(PAUSED);
  expect(readParts('rules').join()).not.toContain('This run has changes');
  clickButtons('Charge 10 again');
  expect(readParts('rules').join()).toContain('This run has changes');
  expect(readParts('feedback').join()).toContain('Paused.');
});

test('keeps the chosen speed through a change', () => {
  open(PAUSED);
  clickButtons('More', 'Very fast', 'Charge 10 again', 'Play');
  playFor(800);
  expect(findButton('Play again')).toBeDefined();
  clickButtons('More', 'Normal');
});
