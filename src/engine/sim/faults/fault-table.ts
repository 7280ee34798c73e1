/**
 * What each command means outside the simulator: how it is worded and, for a fault, how it ends and what its bar says.
 * The log, the timeline, the moves and the repair of a run all read this table. To add a fault, see README.md.
 */

import { formatDuration, formatList, formatTime } from '#/engine/text';
import { SimulationError } from '../errors';
import type { LinkView, NodeView, View } from '../view';
import type { Command, CommandOf, LinkRef, LinkRules, Verb } from './command';
import {
  type CommandNames,
  type CommandWording,
  describeClock,
  describeCrash,
  describeCut,
  describeInput,
  describeRuleChange,
  describeRules,
  formatDiskLoss,
  formatTarget,
  isClockRepair,
} from './wording';

/** How to end a fault when only its effect is known, and not the command that began it. */
interface Repairs {
  /** Returns the commands that end every such fault in the view. */
  list(view: View): readonly Command[];
  /** Lower goes first among the repairs of the network, or of one node. Digests depend on it. */
  readonly order: number;
}

interface Described<C> {
  /** @param target The name of the command's node, links or message. */
  describe(target: string, command: C, names: CommandNames): CommandWording;
}

/** A fault that no fixed command undoes. It is a point on the timeline. */
interface InstantFault<C> extends Described<C> {
  readonly role: 'instant';
  /** For a verb that also ends its own fault, such as `slow` with a factor of 1. */
  isRepair?(command: C): boolean;
  /** Null if it leaves nothing to repair. */
  readonly repairs: Repairs | null;
}

/** A fault that holds until another command ends it. It is a bar on the timeline. */
interface LastingFault<C> extends Described<C>, Pick<InstantFault<C>, 'isRepair'> {
  readonly role: 'lasting';
  /** Undefined for a form of the command that has no fixed end. */
  getEnd(command: C): Command | undefined;
  /** Names the state that it causes, without a capital: "payment paused". */
  formatBar(target: string, command: C): string;
  readonly repairs: Repairs;
}

/** A `repair` only ends faults. An `input` is a client's call or a setting. */
interface OtherCommand<C> extends Described<C> {
  readonly role: 'repair' | 'input';
}

type Definition<C> = InstantFault<C> | LastingFault<C> | OtherCommand<C>;

/** The link rules that are faults unless they are 0, each with the word on its bar. */
const RULE_FAULTS = {
  loss: () => 'lossy',
  delayUs: (us: number) => `+${formatDuration(us)}`,
  duplicate: () => 'duplicating',
  reorder: () => 'reordering',
} satisfies { [Rule in keyof LinkRules]?: (value: number) => string };

const FAULTY_RULES = Object.keys(RULE_FAULTS) as (keyof typeof RULE_FAULTS)[];

const listFaultyRules = (rules: Partial<LinkRules>) => FAULTY_RULES.filter((rule) => rules[rule]);

/** Returns the faulty links as one group, because one command repairs them all. There is no group if none is faulty. */
function findLinks(view: View, isFaulty: (link: LinkView) => boolean): LinkRef[][] {
  const links = view.links.filter(isFaulty).map(({ from, to }) => ({ from, to }));
  return links.length > 0 ? [links] : [];
}

const findNodes = (view: View, isFaulty: (node: NodeView) => boolean) =>
  view.nodes.filter(isFaulty).map(({ id }) => id);

/** The key order defines `VERBS`, on which seeded tests depend. */
const FAULT_TABLE = {
  drop: {
    role: 'instant',
    describe: (message) => ({ action: `drop ${message}`, effect: `${message} is lost` }),
    repairs: null,
  },
  hold: {
    role: 'lasting',
    describe: (message) => ({ action: `hold ${message}`, effect: `${message} is held` }),
    formatBar: (message) => `hold ${message}`,
    getEnd: ({ message }) => ({ verb: 'release', message }),
    repairs: {
      order: 3,
      list: ({ messages }) =>
        messages
          .filter(({ status }) => status === 'held')
          .map(({ from, to, kind, nth, copy }) => ({
            verb: 'release',
            message: { from, to, kind, nth, copy },
          })),
    },
  },
  release: {
    role: 'repair',
    describe: (message) => ({ action: `release ${message}`, effect: `${message} is released` }),
  },
  duplicate: {
    role: 'instant',
    describe: (message) => ({ action: `duplicate ${message}`, effect: `${message} is duplicated` }),
    repairs: null,
  },
  delay: {
    role: 'instant',
    describe: (message, { byUs }) => ({
      action: `delay ${message} by ${formatTime(byUs)}`,
      effect: `${message} is delayed by ${formatTime(byUs)}`,
    }),
    repairs: null,
  },
  cut: {
    role: 'lasting',
    describe: describeCut,
    formatBar: (links) => `${links} cut`,
    getEnd: ({ links }) => ({ verb: 'heal', links }),
    repairs: {
      order: 1,
      list: (view) => findLinks(view, ({ cut }) => cut).map((links) => ({ verb: 'heal', links })),
    },
  },
  heal: { role: 'repair', describe: describeCut },
  rule: {
    role: 'lasting',
    describe: describeRuleChange,
    isRepair: ({ rules }) => describeRules(rules).every(({ isRepair }) => isRepair),
    formatBar: (links, { rules }) =>
      `${links} ${formatList(listFaultyRules(rules).map((rule) => RULE_FAULTS[rule](rules[rule] ?? 0)))}`,
    getEnd({ links, rules }) {
      const zeros = listFaultyRules(rules).map((rule) => [rule, 0]);
      // The command doesn't say which latency or bandwidth the links had before.
      return zeros.length > 0 ? { verb: 'rule', links, rules: Object.fromEntries(zeros) } : undefined;
    },
    repairs: {
      order: 2,
      list: (view) =>
        FAULTY_RULES.flatMap((rule) =>
          findLinks(view, ({ rules }) => rules[rule] > 0).map((links) => ({
            verb: 'rule',
            links,
            rules: { [rule]: 0 },
          })),
        ),
    },
  },
  crash: {
    role: 'lasting',
    describe: describeCrash,
    formatBar: (node, command) =>
      `${node} ${command.afterEffect === undefined ? 'down' : 'crashes between two steps'}${formatDiskLoss(command)}`,
    // This ends an armed crash only once it has struck.
    getEnd: ({ node }) => ({ verb: 'restart', node }),
    repairs: {
      order: 3,
      list: (view) => [
        ...findNodes(view, ({ armed }) => armed !== null).map((node) => ({ verb: 'disarm', node }) as const),
        ...findNodes(view, ({ status }) => status === 'crashed').map(
          (node) => ({ verb: 'restart', node }) as const,
        ),
      ],
    },
  },
  disarm: {
    role: 'repair',
    describe: (node) => ({
      action: `call off the crash of ${node}`,
      effect: `the crash of ${node} is called off`,
    }),
  },
  restart: {
    role: 'repair',
    describe: (node) => ({ action: `restart ${node}`, effect: `${node} is running again` }),
  },
  pause: {
    role: 'lasting',
    describe: (node) => ({ action: `pause ${node}`, effect: `${node} pauses` }),
    formatBar: (node) => `${node} paused`,
    getEnd: ({ node }) => ({ verb: 'resume', node }),
    repairs: {
      order: 4,
      list: (view) =>
        findNodes(view, ({ status }) => status === 'paused').map((node) => ({ verb: 'resume', node })),
    },
  },
  resume: {
    role: 'repair',
    describe: (node) => ({ action: `resume ${node}`, effect: `${node} resumes` }),
  },
  slow: {
    role: 'lasting',
    describe: (node, { factor }) =>
      factor > 1
        ? { action: `make ${node} ${factor}× slower`, effect: `${node} becomes ${factor}× slower` }
        : { action: `run ${node} at full speed`, effect: `${node} runs at full speed again` },
    isRepair: ({ factor }) => factor === 1,
    formatBar: (node, { factor }) => `${node} ${factor}× slower`,
    getEnd: (command) => ({ ...command, factor: 1 }),
    repairs: {
      order: 2,
      list: (view) =>
        findNodes(view, ({ slowdown }) => slowdown > 1).map((node) => ({ verb: 'slow', node, factor: 1 })),
    },
  },
  // The offset that corrects a clock depends on how long it has drifted.
  clock: {
    role: 'instant',
    describe: describeClock,
    isRepair: isClockRepair,
    repairs: {
      order: 1,
      list: ({ nodes, at }) =>
        nodes
          .filter(({ wall, driftPpm }) => wall !== at || driftPpm !== 0)
          .map(({ id, monotonic }) => ({ verb: 'clock', node: id, offsetUs: at - monotonic, driftPpm: 0 })),
    },
  },
  set: { role: 'input', describe: describeInput },
  invoke: { role: 'input', describe: describeInput },
  repair: {
    role: 'repair',
    describe: () => ({ action: 'repair everything', effect: 'everything is repaired' }),
  },
} satisfies { readonly [V in Verb]: Definition<CommandOf<V>> };

/** The table for a caller that has any command, and passes it to the entry of its own verb. */
const DEFINITIONS = FAULT_TABLE as Readonly<Record<Verb, Definition<Command>>>;

/** All command verbs. A protocol's `assumes` and a scenario's `faults` are subsets. */
export const VERBS = Object.keys(FAULT_TABLE) as readonly Verb[];

/** The verbs of an unreliable network, which loses, delays and duplicates messages. Most protocols assume them all. */
export const NETWORK_VERBS: readonly Verb[] = [
  'drop',
  'hold',
  'release',
  'delay',
  'duplicate',
  'cut',
  'heal',
  'rule',
];

type VerbWithRole<Role> = { [V in Verb]: (typeof FAULT_TABLE)[V]['role'] extends Role ? V : never }[Verb];

/** The verbs that begin a fault of a node, of links or of a message. */
export type FaultVerb<Target extends 'node' | 'links' | 'message'> = VerbWithRole<'instant' | 'lasting'> &
  Extract<Command, Record<Target, unknown>>['verb'];

/** True for a verb that does nothing but end faults. */
export const isRepairVerb = (verb: Verb): boolean => FAULT_TABLE[verb].role === 'repair';

/** Whether a command begins a fault, ends one, or is a call or a setting. */
export function getCommandRole(command: Command): Definition<Command>['role'] {
  const definition = DEFINITIONS[command.verb];
  return 'isRepair' in definition && definition.isRepair?.(command) ? 'repair' : definition.role;
}

export const describeCommand = (command: Command, names: CommandNames): CommandWording =>
  DEFINITIONS[command.verb].describe(formatTarget(command, names), command, names);

function findLastingFault(command: Command): LastingFault<Command> | undefined {
  const definition = DEFINITIONS[command.verb];
  return definition.role === 'lasting' && !definition.isRepair?.(command) ? definition : undefined;
}

/** Returns the command that ends a lasting fault, or undefined for any other command. */
export const getEndCommand = (command: Command): Command | undefined =>
  findLastingFault(command)?.getEnd(command);

/**
 * Labels the bar of a lasting fault, without a capital.
 * @param target The name of its node, links or message, as the bar should show it.
 * @throws {SimulationError} If the command begins no lasting fault.
 */
export function formatFaultBar(command: Command, target: string): string {
  const fault = findLastingFault(command);
  if (!fault) throw new SimulationError(`This ${command.verb} begins no lasting fault, so it has no bar.`);
  return fault.formatBar(target, command);
}

/**
 * Returns the commands that end every fault in a view, to be applied in order and at one time. The nodes come last,
 * one after the other, so that what they send on starting finds a working network.
 */
export function listRepairs(view: View): Command[] {
  const getNodeIndex = (command: Command) =>
    view.nodes.findIndex(({ id }) => 'node' in command && id === command.node);
  return Object.values(DEFINITIONS)
    .flatMap((definition) => ('repairs' in definition && definition.repairs) || [])
    .sort((a, b) => a.order - b.order)
    .flatMap((repairs) => repairs.list(view))
    .sort((a, b) => getNodeIndex(a) - getNodeIndex(b));
}
