import { describe, expect, test } from 'vitest';
import { getNodeLinks, type TimedCommand } from '#/engine/scenario/faults';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { formatRepair } from '../format/commands';
import { sampleScenario } from '../sample-scenario.fixture';
import { getActiveFaults } from './active-faults';
import { applyFault, getRemoval } from './fault-actions';
import { getFaultForm } from './fault-form';
import { removeFault } from './fault-schedule';
import { getPrompt, getToolAction, type Target, TOOLS, type Tool } from './tools';

const module = await loadProtocol('rpc');
const [browser, payment, A, B] = [nodeId('browser'), nodeId('payment'), nodeId('A'), nodeId('B')];
const links = getNodeLinks(sampleScenario, browser);
const link: Target = { type: 'link', a: browser, b: payment };
const crash: Command = { verb: 'crash', node: payment, disk: 'kept' };
const restart: Command = { verb: 'restart', node: payment };

/** Three servers in a triangle. The browser is a client of `payment`. */
const triangle: Partial<Scenario> = {
  nodes: [...sampleScenario.nodes, ...[A, B].map((id) => ({ id, role: 'server', x: 0, y: 0 }))],
  links: [...sampleScenario.links, { between: [payment, A] }, { between: [payment, B] }, { between: [A, B] }],
};

function setUp(changes: Partial<Scenario> = {}) {
  const faultDefaults = { atUs: 20_000, downtimeUs: 100_000, delayUs: 200_000 };
  const scenario = { ...sampleScenario, faultDefaults, ...changes };
  const run = new Player({ scenario, module, ticker: new ManualTicker() });
  const getFaults = () => getActiveFaults(run.view(), run, run.userCommands());
  const getAction = (tool: Tool, target: Target) => getToolAction(tool, target, run.view(), run);
  const findRemoval = (label: string) => {
    const fault = getFaults().find((candidate) => candidate.label === label);
    if (!fault) throw new Error(`No fault is called ${label}.`);
    return getRemoval(run, fault);
  };
  return {
    run,
    getAction,
    findRemoval,
    getLabels: () => getFaults().map(({ label }) => label),
    getSchedule: () => run.userCommands().map(({ at, command }) => `${at} ${command.verb}`),
    use: (tool: Tool, target: Target) => applyFault(run, getAction(tool, target)?.commands ?? []),
    seekToEnd: () => run.seek(run.timeScale().end),
    node: (id: string) => ({ type: 'node', node: run.view().nodes.find((n) => n.id === id) }) as Target,
    message: () => ({ type: 'message', message: run.view().messages[0] }) as Target,
  };
}

describe('tools', () => {
  test('delay all the links of a node, as one fault', () => {
    const { run, use, node, getLabels } = setUp(triangle);
    use('delay', node('A'));
    const delayed = run.view().links.filter(({ rules }) => rules.delayUs > 0);
    expect(delayed.map(({ from, to }) => `${from}>${to}`).sort()).toEqual([
      'A>B',
      'A>payment',
      'B>A',
      'payment>A',
    ]);
    expect(getLabels()).toEqual(['A: 200 ms delay']);
  });

  test('are undone by a repair, which says what it did', () => {
    const { run, use, node, seekToEnd } = setUp();
    use('crash', node('payment'));
    use('partition', link);
    seekToEnd();
    expect(formatRepair(run.pinnedEntries(), run)).toBeNull();
    run.repair();
    expect(formatRepair(run.pinnedEntries(), run)).toMatch(
      /: the network works again and payment is running again\.$/,
    );
  });

  test('accept only their own kinds of target', () => {
    const { getAction, node, message } = setUp();
    const getTools = (target: Target) => (Object.keys(TOOLS) as Tool[]).filter((t) => getAction(t, target));
    expect(getTools(link)).toEqual(['partition', 'delay', 'drop']);
    expect(getTools(message())).toEqual(['delay', 'drop', 'duplicate', 'hold']);
    expect(getTools(node('browser'))).toEqual([
      'crash',
      'partition',
      'delay',
      'pause',
      'slow',
      'clock-forward',
      'clock-back',
    ]);
  });

  test('reject a target that has the fault already', () => {
    const { getAction, use, node } = setUp();
    use('drop', link);
    expect(getAction('drop', link)).toBeNull();
    use('crash', node('payment'));
    expect(getAction('crash', node('payment'))).toBeNull();
    use('partition', link);
    expect(getAction('partition', node('browser'))).toBeNull();
  });

  test('say so if there is no target', () => {
    const { run, seekToEnd } = setUp();
    expect(getPrompt('hold', run.view(), run)).toBe('Pick a message to hold.');
    seekToEnd();
    expect(getPrompt('hold', run.view(), run)).toMatch(/^No message is in flight/);
  });

  test('Delay adds to a link’s delay', () => {
    const { use, getLabels } = setUp();
    use('delay', link);
    use('delay', link);
    expect(getLabels()).toEqual(['400 ms delay']);
  });

  test('Partition keeps a node’s clients on its side', () => {
    const { run, use, node, getAction } = setUp(triangle);
    expect(getAction('partition', node('payment'))?.label).toBe('Cut off payment and browser');
    use('partition', node('payment'));
    const cutLinks = run.view().links.filter(({ cut }) => cut);
    expect(cutLinks).toHaveLength(4);
    expect(cutLinks.some(({ from }) => from === browser)).toBe(false);
  });

  test('Partition separates a node from its client if there is no other node', () => {
    const { use, node, getLabels } = setUp();
    use('partition', node('payment'));
    expect(getLabels()).toEqual(['browser–payment cut']);
  });

  test('Partition of a node between two others is one fault', () => {
    const chain: Partial<Scenario> = {
      ...triangle,
      links: [...sampleScenario.links, { between: [payment, A] }, { between: [A, B] }],
    };
    const { use, node, getLabels } = setUp(chain);
    use('partition', node('A'));
    expect(getLabels()).toEqual(['A cut off']);
  });

  test('Partition adds a second node to the side that is cut off', () => {
    const { use, node, getLabels } = setUp(triangle);
    use('partition', node('A'));
    expect(getLabels()).toEqual(['A cut off']);
    use('partition', node('B'));
    expect(getLabels()).toEqual(['A and B cut off']);
  });
});

describe('during the run', () => {
  test('a fault starts at the playhead, and the run resumes', () => {
    const { run, use, node, getSchedule } = setUp();
    use('crash', node('payment'));
    expect(getSchedule()).toEqual(['34000 crash']);
    expect(run.store.getState().mode).toBe('playing');
  });

  test.each(['crash', 'partition', 'pause', 'slow', 'clock-back'] as const)(
    '%s has a chip that repairs it',
    (tool) => {
      const { use, node, getLabels, findRemoval, getSchedule } = setUp();
      use(tool, node('browser'));
      expect(getLabels()).toHaveLength(1);
      findRemoval(getLabels()[0] ?? '').apply();
      expect(getLabels()).toEqual([]);
      expect(getSchedule()).toHaveLength(2);
    },
  );

  test('the chip of a dropped message removes the drop', () => {
    const { use, message, findRemoval, getSchedule } = setUp();
    use('drop', message());
    findRemoval('Charge request 1 dropped').apply();
    expect(getSchedule()).toEqual([]);
  });
});

describe('after the run', () => {
  test('the first fault replays the run from the suggested moment', () => {
    const { run, use, node, seekToEnd, getSchedule } = setUp();
    seekToEnd();
    use('crash', node('payment'));
    expect(getSchedule()).toEqual(['20000 crash']);
    expect(run.store.getState()).toMatchObject({ mode: 'playing', hasEnded: false, replayedFaultAt: 20_000 });
  });

  test('a later fault happens now', () => {
    const { run, use, node, seekToEnd, getSchedule } = setUp();
    use('delay', link);
    seekToEnd();
    const [endUs, watched] = [run.now(), run.trace()];
    use('crash', node('payment'));
    expect(getSchedule()).toEqual(['34000 rule', `${endUs} crash`]);
    expect(run.trace().slice(0, watched.length)).toEqual(watched);
    expect(run.store.getState().replayedFaultAt).toBeNull();
  });

  test.each(['user', 'script'])('a chip repairs a fault of the %s now', (source) => {
    const { run, use, node, seekToEnd, findRemoval, getSchedule, getLabels } = setUp(
      source === 'script' ? { script: [{ at: 40_000, command: crash }] } : {},
    );
    if (source === 'user') use('crash', node('payment'));
    seekToEnd();
    const endUs = run.now();
    findRemoval('payment crashed').apply();
    expect(getSchedule().at(-1)).toBe(`${endUs} restart`);
    expect(getLabels()).toEqual([]);
  });

  test('a slider’s fault is removed by setting the slider to 0', () => {
    const { run, seekToEnd, findRemoval, getSchedule } = setUp({
      knobs: [
        {
          id: 'loss',
          label: 'Messages lost',
          bind: { links: [...links], rule: 'loss', scale: 0.01 },
          kind: { unit: '%', min: 0, max: 100, step: 10 },
          default: 30,
        },
      ],
    });
    seekToEnd();
    findRemoval('30 % lost').apply();
    expect(run.getKnob('loss')).toBe(0);
    expect(getSchedule()).toEqual([]);
  });
});

describe('fault schedules', () => {
  const outage = [
    { at: 10, command: crash },
    { at: 20, command: restart },
  ];

  test('removing a fault keeps an earlier one that was repaired', () => {
    expect(removeFault([...outage, { at: 30, command: crash }], restart)).toEqual(outage);
    expect(removeFault(outage, restart)).toBeNull();
  });

  test('removing one link’s fault keeps the other links of the same command', () => {
    const schedule = [{ at: 10, command: { verb: 'cut', links } as const }];
    expect(removeFault(schedule, { verb: 'heal', links: links.slice(1) })).toEqual([
      { at: 10, command: { verb: 'cut', links: links.slice(0, 1) } },
    ]);
  });
});

describe('editing a fault', () => {
  /** Plays the commands, and returns the form of the fault that is active at 30 ms. */
  function openForm(commands: readonly TimedCommand[]) {
    const { run } = setUp();
    run.playFaults(commands);
    run.seek(30_000);
    const [fault] = getActiveFaults(run.view(), run, run.userCommands());
    const form = fault && getFaultForm(run, fault);
    if (!form) throw new Error('There is no fault to edit.');
    return form;
  }

  test('changes the amount, duration and direction of a delay', () => {
    const form = openForm([{ at: 20_000, command: { verb: 'rule', links, rules: { delayUs: 200_000 } } }]);
    expect(form.values).toEqual({ amount: 200, durationUs: null, direction: 0 });
    const direction = form.directions.findIndex(({ label }) => label === 'Only to browser');
    const replies = [{ from: payment, to: browser }];
    const schedule = form.toSchedule({ amount: 70, durationUs: 50_000, direction });
    expect(schedule).toEqual([
      { at: 20_000, command: { verb: 'rule', links: replies, rules: { delayUs: 70_000 } } },
      { at: 70_000, command: { verb: 'rule', links: replies, rules: { delayUs: 0 } } },
    ]);
    expect(openForm(schedule).values).toEqual({ amount: 70, durationUs: 50_000, direction });
  });

  test('moves or removes the end of a crash, and keeps the crash', () => {
    const start = { at: 20_000, command: crash };
    const form = openForm([start, { at: 120_000, command: restart }]);
    expect(form.toSchedule({ ...form.values, durationUs: 25_000 })).toMatchObject([
      start,
      { at: 45_000, command: restart },
    ]);
    expect(form.toSchedule({ ...form.values, durationUs: null })).toMatchObject([start]);
  });
});
