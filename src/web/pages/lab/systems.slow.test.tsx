// @vitest-environment happy-dom
import { systems } from 'virtual:lesson-lab-index';
import { act, useState } from 'react';
import { assert, beforeEach, expect, test, vi } from 'vitest';
import { createLabSystem, type LinkedRun } from '#/course/lab/lab-system';
import { loadProtocol } from '#/protocols/load-protocol';
import { LabPanel, type LabPanelProps } from '#/web/lab/LabPanel';
import { LAB_PARTS, type LabPart } from '#/web/lab/lab-parts';
import { loadScenario } from '#/web/pages/lab/load-content';
import { stubBrowser } from '#/web/ui/browser.fixture';
import { clickButtons, findButton, type Rendered, render } from '#/web/ui/render.fixture';

let page: Rendered;

beforeEach(() => stubBrowser({ prefersReducedMotion: false, width: 800 }));

function Page(props: Pick<LabPanelProps, 'scenario' | 'module' | 'system' | 'hidden' | 'moveIds'>) {
  const [moveIds, setMoveIds] = useState(props.moveIds);
  return (
    <LabPanel {...props} moveIds={moveIds} onChange={setMoveIds} cue={{ isPaused: true }} getUrl={String} />
  );
}

async function open(name: string, hidden: readonly LabPart[] = [], moveIds: string[] = [], link?: LinkedRun) {
  const scenario = await loadScenario(name);
  assert(scenario);
  const module = await loadProtocol(scenario.protocol);
  const system = createLabSystem(scenario, module, link);
  page = render(
    <Page scenario={scenario} module={module} system={system} hidden={hidden} moveIds={moveIds} />,
  );
  await act(vi.dynamicImportSettled);
  return system;
}

const count = (selector: string) => page.container.querySelectorAll(selector).length;

test.each(systems)('opens $scenario with a result, a timeline and every tab', async ({ scenario }) => {
  const { chart } = await open(scenario);
  clickButtons('Skip');
  expect(page.get('[data-part=headline]').textContent).toMatch(
    page.get('[data-part=promises]').textContent?.includes('Failed: ')
      ? /^(Broken|Degraded)$/
      : /^Not broken$/,
  );
  expect(count('[data-part=promises] > :not([data-state=open])')).toBeGreaterThan(0);
  if (chart)
    expect(page.get('[data-part=run-chart] svg').getAttribute('aria-label')).toMatch(
      /[1-9][\d,]* served|served:? [1-9]/,
    );
  else expect(count('[data-part=timeline-text] li')).toBeGreaterThan(0);
  for (const tab of ['Settings', 'Events', 'State', 'Faults']) {
    clickButtons(tab);
    expect(page.container.textContent.match(/.{0,40}(undefined|NaN|\[object)/)?.[0], tab).toBeUndefined();
  }
});

const BUTTONS = ['Crash', 'Write', 'Settings', 'Events', 'State', 'Step back', 'Reset'];
const ELEMENTS = {
  lanes: '[data-lanes]',
  bar: '[data-part=fault-bar]',
  handle: '[data-handle]',
  stage: '[data-part=stage]',
};

test.each<[readonly LabPart[], string[]]>([
  [[], []],
  [['faults'], ['Crash', 'handle']],
  [['controls'], ['Write']],
  [['knobs'], ['Settings']],
  [['log'], ['Events']],
  [['inspector'], ['State']],
  [['timeline'], ['lanes']],
  [['charts'], []],
  [['playback'], ['Step back', 'lanes', 'bar', 'handle']],
  [LAB_PARTS, [...BUTTONS, 'lanes', 'bar', 'handle']],
])('hiding %j takes away only %j', async (hidden, expected) => {
  await open('quorum-3', hidden, ['crash S1']);
  expect([
    ...BUTTONS.filter((name) => !findButton(name)),
    ...Object.entries(ELEMENTS).flatMap(([name, selector]) => (count(selector) === 0 ? name : [])),
  ]).toEqual(expected);
});

test('says that its description isn’t about a changed run, until the change is undone', async () => {
  await open('cap', [], ['setting cut 0']);
  expect(page.get('[data-part=rules]').textContent).toMatch(/^This run has changes\. Without them: Three/);
  clickButtons('Reset');
  expect(page.get('[data-part=rules]').textContent).toMatch(/^Three replicas/);
});

test.each([
  [{ knobs: { cut: 0 } }, /^This run has changes/],
  [{ knobs: {} }, /^Three replicas/],
])('describes the run of a link with the variant %j', async (variant, text) => {
  await open('cap', [], [], { variant, steps: [], cursor: { index: 0, at: 0 } });
  expect(page.get('[data-part=rules]').textContent).toMatch(text);
});

test('hides the chart of a system under load', async () => {
  await open('cascading', ['charts']);
  expect([count('[data-part=timeline]'), count('[data-part=run-chart]')]).toEqual([1, 0]);
});

test('stays paused after a step through a request, and undoes a reset', async () => {
  await open('quorum-3');
  clickButtons('Skip');
  clickButtons('Step back');
  clickButtons('Read');
  expect([count(ELEMENTS.bar), findButton('Pause')]).toEqual([1, undefined]);
  clickButtons('Reset');
  expect(count(ELEMENTS.bar)).toBe(0);
  clickButtons('Undo');
  expect(count(ELEMENTS.bar)).toBe(1);
});
