import { describe, expect, it } from 'vitest';
import type { Simulation } from '../runtime/simulation';
import { a, b, c, createCall, createScriptedRun } from '../testing/scripted-run.fixture';
import type { Command, CommandOf, Verb } from './command';
import { describeCommand, formatFaultBar, getCommandRole, getEndCommand, listRepairs } from './fault-table';
import { type CommandNames, formatTarget } from './wording';

const links = [{ from: a, to: b }];
const message = { from: a, to: b, kind: 'hi', nth: 1 };
const node = c;

const names: CommandNames = {
  getName: (id) => id.toUpperCase(),
  formatKind: (kind) => kind,
  formatMessage: ({ kind }) => kind,
  formatInput: ({ verb }) => `the ${verb}`,
};

/** Each has its action, its effect and, if it lasts, its bar. */
const EXAMPLES: { readonly [V in Verb]: readonly [CommandOf<V>, string, string, string?] } = {
  drop: [{ verb: 'drop', message }, 'drop hi', 'hi is lost'],
  hold: [{ verb: 'hold', message }, 'hold hi', 'hi is held', 'hold hi'],
  release: [{ verb: 'release', message }, 'release hi', 'hi is released'],
  duplicate: [{ verb: 'duplicate', message }, 'duplicate hi', 'hi is duplicated'],
  delay: [{ verb: 'delay', message, byUs: 5000 }, 'delay hi by 5 ms', 'hi is delayed by 5 ms'],
  cut: [{ verb: 'cut', links: [{ from: b, to: c }] }, 'cut B→C', 'the link from B to C is cut', 'B→C cut'],
  heal: [{ verb: 'heal', links }, 'repair A→B', 'the link from A to B is repaired'],
  rule: [
    { verb: 'rule', links, rules: { loss: 0.5, duplicate: 1 } },
    'loss 50 %, duplication 100 % on A→B',
    'messages on the link from A to B are lost 50 % of the time and are duplicated 100 % of the time',
    'A→B lossy and duplicating',
  ],
  crash: [{ verb: 'crash', node, disk: 'kept' }, 'crash C', 'C crashes', 'C down'],
  disarm: [{ verb: 'disarm', node }, 'call off the crash of C', 'the crash of C is called off'],
  restart: [{ verb: 'restart', node }, 'restart C', 'C is running again'],
  pause: [{ verb: 'pause', node }, 'pause C', 'C pauses', 'C paused'],
  resume: [{ verb: 'resume', node }, 'resume C', 'C resumes'],
  slow: [{ verb: 'slow', node, factor: 4 }, 'make C 4× slower', 'C becomes 4× slower', 'C 4× slower'],
  clock: [
    { verb: 'clock', node, stepUs: 5000 },
    'step the clock of C 5 ms forward',
    'the clock of C jumps 5 ms forward',
  ],
  set: [{ verb: 'set', param: 'any', value: 1 }, 'the set', 'the set'],
  invoke: [{ verb: 'invoke', node, op: createCall() }, 'the invoke', 'the invoke'],
  repair: [{ verb: 'repair' }, 'repair everything', 'everything is repaired'],
};

const examples = Object.values(EXAMPLES).map(([command, action, effect, bar]) => ({
  command,
  action,
  effect,
  bar,
}));
const listCommands = (role: string): Command[] =>
  examples.map(({ command }) => command).filter((command) => getCommandRole(command) === role);

function applyAll(simulation: Simulation, commands: readonly Command[]): Simulation {
  for (const command of commands) expect(simulation.apply(command), command.verb).toBeNull();
  return simulation;
}

/** Applies commands at the start of a run, while `message` is in flight. */
function startWith(...commands: readonly Command[]): Simulation {
  const simulation = createScriptedRun([[0, 'a', ['send', 'b', 'hi']]], { nodes: 'abc' });
  simulation.next();
  return applyAll(simulation, commands);
}

/** Leaves out the protocol's own state, in which a node notes that it has restarted. */
function readState(simulation: Simulation) {
  const { nodes, links, messages } = simulation.view();
  return {
    nodes: nodes.map((node) => ({ ...node, state: null, label: null })),
    links: links.map((link) => ({ ...link, recentLosses: null })),
    messages,
  };
}

const healthy = readState(startWith());

it.each(examples)(
  'words $command.verb, and gives it a bar if it lasts',
  ({ command, action, effect, bar }) => {
    expect(describeCommand(command, names)).toEqual({ action, effect });
    const formatBar = () => formatFaultBar(command, formatTarget(command, names));
    if (bar) expect(formatBar()).toBe(bar);
    else expect(formatBar).toThrow('no lasting fault');
    expect(getEndCommand(command) !== undefined).toBe(bar !== undefined);
  },
);

describe.each(listCommands('lasting'))('$verb', (command) => {
  const end = getEndCommand(command) as Command;

  it('holds until its end command, which is a repair', () => {
    expect(readState(startWith(command))).not.toEqual(healthy);
    expect(readState(startWith(command, end))).toEqual(healthy);
    expect([getCommandRole(end), getEndCommand(end)]).toEqual(['repair', undefined]);
  });

  it('is ended by the repairs of its run', () => {
    const simulation = startWith(command);
    expect(readState(applyAll(simulation, listRepairs(simulation.view())))).toEqual(healthy);
  });
});

it.each(listCommands('instant'))(
  'after $verb and the repairs, all nodes and links are healthy',
  (command) => {
    const simulation = startWith(command);
    const { nodes, links } = readState(applyAll(simulation, listRepairs(simulation.view())));
    expect({ nodes, links }).toEqual({ nodes: healthy.nodes, links: healthy.links });
  },
);

it('repairs the network first, and then each node, which starts last', () => {
  const simulation = startWith(
    { verb: 'crash', node: a, disk: 'kept' },
    { verb: 'crash', node, disk: 'kept', afterEffect: 1 },
    ...(['pause', 'slow', 'clock', 'hold', 'rule', 'cut'] as const).map((verb) => EXAMPLES[verb][0]),
  );
  const repairs = listRepairs(simulation.view());
  expect(repairs.map((command) => describeCommand(command, names).action)).toEqual([
    'repair B→C',
    'no loss on A→B',
    'no duplication on A→B',
    'release hi',
    'restart A',
    'correct the clock of C',
    'run C at full speed',
    'call off the crash of C',
    'resume C',
  ]);
  expect(repairs.filter((command) => getCommandRole(command) !== 'repair')).toEqual([]);
  expect(listRepairs(applyAll(simulation, repairs).view())).toEqual([]);
});
