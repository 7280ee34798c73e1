// @vitest-environment happy-dom
import { act } from 'react';
import { describe, expect, test, vi } from 'vitest';
import {
  click,
  clickButtons,
  clickWhenReady,
  findButton,
  getElement,
  press,
  readParts,
  setInputValue,
} from '#/web/ui/render.fixture';
import { openSite, readMain, readTitle, reload, visit } from './site.fixture';

const readMoves = () => new URLSearchParams(location.hash).getAll('move');
const waitForRun = () => expect.poll(() => readParts('lab')).toHaveLength(1);

async function open(address: string): Promise<void> {
  await openSite(address);
  await waitForRun();
}

test('keeps a fault in the address through a reload, and then undoes it', async () => {
  await open('/lab/#scenario=neither');
  clickButtons('Step back', 'Crash payment');
  const [moves, bars] = [readMoves(), readParts('fault-bar')];
  expect(moves).toEqual([expect.stringMatching(/^crash payment from [1-9]/)]);
  await reload();
  await waitForRun();
  expect(readParts('fault-bar')).toEqual(bars);
  clickButtons('Undo');
  expect(readMoves()).toEqual(['']);
  expect(readParts('fault-bar')).toHaveLength(bars.length - 1);
});

describe('settings', () => {
  const getField = (label: string) =>
    [...document.querySelectorAll('label')].find(({ textContent }) => textContent === label)
      ?.control as HTMLInputElement;

  test('are hidden while one that they need is off, and leave no move at their default', async () => {
    await open('/lab/#scenario=two-phase-commit');
    clickButtons('Settings');
    const read = () => [getField('Give up after') === undefined, readMoves()];
    expect(getField('Give up after').disabled).toBe(false);
    click(getField('Participants give up'));
    expect(read()).toEqual([true, ['setting gives-up false']]);
    click(getField('Participants give up'));
    expect(read()).toEqual([false, ['']]);
  });

  test('change the seed, and only the chosen direction of a link', async () => {
    await open('/lab/#scenario=neither');
    clickButtons('Settings');
    setInputValue(getField('Random seed'), '77', 'input', 'change');
    setInputValue(getField('Link'), '1', 'change');
    setInputValue(getElement('details input[type=range]'), '10', 'input', 'change');
    expect(readMoves()).toEqual(['setting Seed 77', 'setting latency-1 10']);
  });
});

test('shares a link with the run’s faults, which stay removed once they are reset', async () => {
  await open('/lab/#scenario=neither&move=crash+payment');
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const shown = [readParts('fault-bar'), readParts('headline')];
  clickButtons('Share');
  await expect.poll(() => writeText.mock.lastCall?.[0]).toContain('/lab/#s=');
  await visit(writeText.mock.lastCall?.[0] ?? '');
  await waitForRun();
  expect([readParts('fault-bar'), readParts('headline')]).toEqual(shown);
  clickButtons('Reset');
  await reload();
  await waitForRun();
  expect(readParts('fault-bar').join()).not.toContain('down');
});

test('a setting is a move, unless it is the default or its draft is dropped', async () => {
  await open('/lab/#scenario=neither');
  clickButtons('Settings');
  const seed = [...document.querySelectorAll<HTMLInputElement>('input[type=number]')].find(({ labels }) =>
    labels?.[0]?.textContent.includes('seed'),
  ) as HTMLInputElement;
  const initial = seed.value;
  seed.focus();
  setInputValue(seed, '77', 'input');
  press('Escape');
  expect([seed.value, readMoves()]).toEqual([initial, []]);
  setInputValue(seed, '77', 'input', 'change');
  expect(readMoves()).toEqual([expect.stringMatching(/Seed 77$/)]);
  setInputValue(seed, initial, 'input', 'change');
  expect(readMoves()).toEqual(['']);
});

test('sends a request of the learner’s own, and lists it among the events, which lead back in time', async () => {
  await open('/lab/#scenario=quorum-3');
  const form = getElement<HTMLFormElement>('form[aria-label="Send a request"]');
  setInputValue(getElement('input', form), ' soup ', 'input');
  act(() => form.requestSubmit());
  expect(readParts('stage-text').join()).toContain('S1: soup.');
  findButton('Faults')?.focus();
  press('ArrowRight');
  press('ArrowRight');
  expect(document.activeElement?.textContent).toBe('Events');
  expect(getElement('[role=tabpanel]').textContent).toContain('soup');
  click(getElement('[role=log] li:last-child button'));
  expect(readParts('stage-text').join()).not.toContain('soup');
});

test('starts another system without the faults of the first', async () => {
  await open('/lab/#scenario=quorum-3&move=crash+S1');
  await clickWhenReady('5 servers');
  await expect.poll(() => findButton('Crash S5')).toBeDefined();
  expect(readParts('fault-bar').join()).not.toContain('down');
});

test.each(['#scenario=nothing', '#s=v2.damaged'])('says that %s cannot be shown', async (hash) => {
  await openSite(`/lab/${hash}`);
  await expect.poll(readMain).toContain('That run cannot be shown');
  expect(readTitle()).toBe('Lab');
});

test('an embed hides the parts that its address names, and a locked one can’t be changed', async () => {
  const listPresent = () =>
    ['Crash', 'Settings', 'Events', 'Reset', 'Play'].filter((name) => findButton(name));
  await open('/embed/neither/?hide=log,unknown');
  expect(listPresent()).toEqual(['Crash', 'Settings', 'Reset', 'Play']);
  await visit('/embed/neither/?lock');
  expect(listPresent()).toEqual(['Events', 'Play']);
});

test('the skip link’s fragment leaves a run open', async () => {
  await openSite('/lab/#scenario=cap');
  await expect.poll(() => readParts('lab')).toHaveLength(1);
  history.pushState(null, '', '#main');
  act(() => void dispatchEvent(new Event('hashchange')));
  expect(readParts('lab')).toHaveLength(1);
});

test('opens a link that has taken a sentence’s punctuation with it', async () => {
  await openSite('/lab/#scenario=cap).');
  await expect.poll(() => readParts('lab')).toHaveLength(1);
});

describe('a change that starts the run again', () => {
  const NOTE = 'The run started again';
  const readFeedback = () => readParts('feedback').join();

  test('is a slider, already while it is dragged, and its Undo', async () => {
    await open('/lab/#scenario=raft-5');
    clickButtons('Skip');
    expect(readFeedback()).not.toContain(NOTE);
    expect(readParts('controls').join()).toContain('Changing a setting starts the run again.');
    const slider = getElement<HTMLInputElement>('[data-part=controls] input[type=range]');
    setInputValue(slider, '70', 'input');
    expect(readFeedback()).toContain(NOTE);
    setInputValue(slider, '70', 'change');
    expect(readMoves().join()).toContain('70');
    expect(readFeedback()).toContain(NOTE);
    clickButtons('Undo');
    expect(readFeedback()).toContain(NOTE);
  });

  test('is not a request or a fault at the playhead, but its later removal', async () => {
    await open('/lab/#scenario=raft-5');
    clickButtons('Skip', 'Read');
    expect(readFeedback()).not.toContain(NOTE);
    clickButtons('Skip', 'Crash S1');
    expect(readMoves()).toHaveLength(2);
    expect(readFeedback()).not.toContain(NOTE);
    clickButtons('Skip', 'Undo');
    expect(readFeedback()).toContain(NOTE);
  });

  test('is a fault after the end of a run that can’t go on, as the prompt says', async () => {
    await open('/lab/#scenario=neither');
    clickButtons('Skip');
    expect(readParts('prompt').join()).toContain('The run starts again');
    clickButtons('Crash payment');
    expect(readFeedback()).toContain(NOTE);
    clickButtons('Step back');
    expect(readParts('prompt').join()).toContain('begins at the time on screen');
  });
});
