/** Turns the simulator's trace into the debugger's steps, one event at a time. */

import type { Command, Entry, EntryOf, HistoryEvent, Json, Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import type { CacheRow } from '../effect-cache';
import type { Exercise } from '../exercise';
import { formatBriefly } from '../labels';
import type { ErrorRecord } from '../roles';
import {
  type Envelope,
  type Input,
  type ProbeNote,
  RESERVED_PREFIX,
  type SandboxEffect,
} from '../sandbox/effects';
import type { DebugMessage, DebugStep, DebugTrace, ValueText } from './debug-trace';
import { describeFault, formatKind, formatMessage, type GetName } from './describe-fault';
import type { FirstViolation } from './find-violation';
import { countItems, describeValue, formatLiteral, shorten } from './format-value';
import { type DraftStep, type Handler, markRoutine } from './mark-routine';
import type { Probe } from './probe';

/** One event of the simulator. */
export interface EventRecord {
  readonly entries: readonly Entry[];
  /** The input that each learner's node handled. A node that an error has stopped handles none. */
  readonly rows: ReadonlyMap<string, CacheRow>;
  readonly errors: readonly Extract<HistoryEvent, { type: 'recorded' }>[];
  /** False if the event only updates the state, and adds no steps. */
  readonly isKept: boolean;
  readonly isNearViolation: boolean;
}

type DropReason = EntryOf<'dropped'>['reason'];
type Fields = Pick<DebugStep, 'type' | 'text' | 'label'> & Partial<DebugStep>;
type Moment = Pick<Entry, 'at' | 'event'> & { readonly node: string | null };
type Flight = { -readonly [Key in keyof DebugMessage]: DebugMessage[Key] };

interface NodeRecord {
  readonly disk: Map<string, Json>;
  readonly variables: Set<string>;
  /** What has changed since the node's last step. */
  readonly changedKeys: Set<string>;
  readonly changedVariables: Map<string, ValueText | null>;
  /** By timer name. `call` is the request that waits for a reply, and `flight` a message to the node itself. */
  readonly timers: Map<string, { delayUs: Micros; call?: Flight | undefined; flight?: Flight }>;
}

const MAX_LABEL_LENGTH = 24;
const MAX_BODY_LENGTH = 400;
const MAX_TEXT_LENGTH = 600;
/** After this many lines of disk values, only summaries are kept. */
const MAX_DISK_ITEMS = 100_000;

const INPUT_TYPES: readonly Entry['type'][] = ['started', 'restarted', 'delivered', 'timer fired', 'invoked'];
const EFFECT_TYPES: readonly Entry['type'][] = ['sent', 'timer set', 'timer cancelled', 'persisted', 'note'];

const LOSS_REASONS: Readonly<Record<DropReason, (receiver: string) => string>> = {
  lost: () => '',
  'dropped manually': () => '',
  cut: () => ', because the link is cut',
  'queue full': () => ', because the link’s queue is full',
  'receiver down': (receiver) => `, because ${receiver} is down`,
};

const getFlightKey = (
  { from, to, kind, nth }: EntryOf<'sent' | 'delivered' | 'dropped' | 'duplicated'>,
  copy: number,
) => `${from} ${to} ${kind} ${nth} ${copy}`;

/** The sandbox names a timer after the function that set it, with a number: "sleep 2". */
const getTimerKind = (name: string) => name.split(' ')[0];

/** Returns the two lines in the innermost function that both stacks share. */
function findCrashSite(after: readonly number[], before: readonly number[]): [number | null, number | null] {
  let depth = 1;
  while (depth < Math.min(after.length, before.length) && after.at(-depth) === before.at(-depth)) depth++;
  return [after.at(-depth) ?? null, before.at(-depth) ?? null];
}

function formatCrashSite([after, before]: readonly [number | null, number | null]): string {
  if (after === null) return before === null ? '' : ` before line ${before}`;
  if (before === null) return ` after line ${after}`;
  return after === before ? ` partway through line ${after}` : ` between lines ${after} and ${before}`;
}

export class StepBuilder {
  private readonly steps: DraftStep[] = [];
  private readonly handlers: Handler[] = [];
  private readonly messages = new Map<Flight, number>();
  private readonly flights = new Map<string, Flight>();
  private readonly nodes = new Map<string, NodeRecord>();
  private handler: Handler | null = null;
  private lastFault: { readonly step: DraftStep; readonly command: Command } | null = null;
  private lastSent: Flight | undefined;
  private crashSite: [number | null, number | null] = [null, null];
  private diskItems = 0;
  private isKept = true;
  private isTruncated = false;
  private readonly getName: GetName;

  constructor(
    private readonly exercise: Exercise,
    private readonly probe: Probe,
    private violation: FirstViolation | null,
  ) {
    this.getName = (id) => exercise.nodes.find((node) => node.id === id)?.label ?? id;
  }

  addEvent({ entries, rows, errors, isKept, isNearViolation }: EventRecord): void {
    this.isKept = isKept;
    this.isTruncated ||= !isKept;
    // Only the start of a run has several handlers in one event.
    const starts = entries.flatMap(({ type }, i) => (i === 0 || type === 'started' ? i : []));
    for (const [i, start] of starts.entries()) {
      const group = entries.slice(start, starts[i + 1]);
      const input = group.find(({ type }) => INPUT_TYPES.includes(type));
      const row = rows.get(input?.node ?? '');
      const rest = input && row ? this.addHandler(input, row, group, isNearViolation) : group;
      const isCrash = (entry: Entry) => entry.type === 'crashed';
      const end = rest.some(isCrash) ? rest.findIndex(isCrash) : rest.length;
      for (const entry of rest.slice(0, end)) this.addEntry(entry);
      for (const error of errors) if (error.node === input?.node) this.addError(error);
      this.handler = null;
      for (const entry of rest.slice(end)) this.addEntry(entry);
    }
    const [first] = entries;
    if (first && first.event === this.violation?.event) this.addViolation(first);
  }

  /** @param end The end of the run, where a liveness property is judged. */
  finish(end: Omit<Moment, 'node'>): DebugTrace {
    this.isKept = true;
    this.addViolation(end);
    const messages = [...this.messages.keys()];
    markRoutine(this.steps, this.handlers, messages);
    return { steps: this.steps, messages, isTruncated: this.isTruncated };
  }

  private getNode(id: string): NodeRecord {
    const node: NodeRecord = this.nodes.get(id) ?? {
      disk: new Map(),
      variables: new Set(),
      changedKeys: new Set(),
      changedVariables: new Map(),
      timers: new Map(),
    };
    this.nodes.set(id, node);
    return node;
  }

  /** Adds a step with the changes that its node has collected. */
  private add({ at, event, node }: Moment, fields: Fields, flight?: Flight): void {
    if (!this.isKept) return;
    const step: DraftStep = { at, event, node, lines: [], isRoutine: false, isScheduled: false, ...fields };
    step.text = shorten(step.text, MAX_TEXT_LENGTH);
    step.label = shorten(step.label, MAX_LABEL_LENGTH);
    if (flight) {
      step.message = this.messages.get(flight) ?? this.messages.size;
      this.messages.set(flight, step.message);
    }
    if (step.node !== null) {
      const { disk, changedKeys, changedVariables } = this.getNode(step.node);
      const describe = (value: Json | undefined) => {
        const text =
          value === undefined ? null : describeValue(value, this.diskItems < MAX_DISK_ITEMS ? 2 : 0);
        this.diskItems += text ? countItems(text) : 0;
        return text;
      };
      if (changedVariables.size > 0) step.variables = Object.fromEntries(changedVariables);
      if (changedKeys.size > 0)
        step.disk = Object.fromEntries([...changedKeys].map((key) => [key, describe(disk.get(key))]));
      changedVariables.clear();
      changedKeys.clear();
    }
    this.steps.push(step);
    if (step.node !== null) this.handler?.steps.push(step);
  }

  private addInput(entry: Entry, fields: Fields, flight?: Flight, delayUs?: Micros): void {
    this.handler = this.isKept ? { steps: [], delayUs } : null;
    if (this.handler) this.handlers.push(this.handler);
    this.add(entry, fields, flight);
    if (flight) this.endFlight(flight, 'delivered');
  }

  private addViolation({ at, event }: Omit<Moment, 'node'>): void {
    if (!this.violation) return;
    const { property, sentence } = this.violation;
    this.violation = null;
    this.add(
      { at, event, node: null },
      { type: 'violation', label: property, text: sentence.replace(/\.$/, '') },
    );
  }

  private addError({ record, ...moment }: EventRecord['errors'][number]): void {
    const { message, line } = (record as unknown as { value: ErrorRecord }).value;
    const text = `${this.getName(moment.node)} stops with an error: ${message.replace(/\.$/, '')}`;
    this.add(moment, { type: 'error', label: 'error', text, lines: line === null ? [] : [line] });
  }

  private changeVariables(id: string, changes: ProbeNote['changes']): void {
    const { variables, changedVariables } = this.getNode(id);
    for (const [name, value] of changes) {
      changedVariables.set(name, value);
      if (value) variables.add(name);
      else variables.delete(name);
    }
  }

  private forgetVariables(id: string): void {
    this.changeVariables(
      id,
      [...this.getNode(id).variables].map((name) => [name, null]),
    );
  }

  /** Pairs the effects of a learner's handler with their entries. Returns the entries that follow the handler. */
  private addHandler(
    input: Entry,
    row: CacheRow,
    entries: readonly Entry[],
    isNearViolation: boolean,
  ): readonly Entry[] {
    const id = input.node as string;
    const effects = row.effects.flatMap((effect): readonly SandboxEffect[] => {
      if (effect[0] === 'error') return [];
      return effect[0] === 'transaction' ? effect[1] : [effect];
    });
    const hasVariables = this.isKept && this.probe.canAffordVariables(isNearViolation);
    const replayed = this.probe.replay(id, row, hasVariables);
    const report = replayed?.notes.length === effects.length + 1 ? replayed : null;
    // Values that are no longer followed would be wrong.
    if (!report || !hasVariables) this.forgetVariables(id);
    this.addEntry(input, report?.inputLines);

    const [inputType, timerName] = JSON.parse(row.input) as Input;
    /** The runtime's own timers, for `node.call` and `setInterval`, are no steps. */
    const isInternal = ([type, name]: SandboxEffect, i: number) =>
      type === 'show' ||
      ((type === 'setTimer' || type === 'clearTimer') && getTimerKind(name) === 'timeout') ||
      (i === 0 && inputType === 'timer' && name === timerName && getTimerKind(timerName) === 'interval');
    const own = entries.filter(
      (entry) =>
        entry.node === id &&
        (EFFECT_TYPES.includes(entry.type) ||
          ((entry.type === 'completed' || entry.type === 'late') && entry.observation.as !== 'crash')),
    );
    const others = new Set(entries.slice(entries.indexOf(input) + 1));
    let [lastLines, next]: [readonly number[], number] = [[], 0];
    for (let done = 0; next < effects.length; next++) {
      const effect = effects[next] as SandboxEffect;
      const entry = own[done];
      if (!entry && effect[0] !== 'show') break;
      const { lines = [], changes = [] } = report?.notes[next] ?? {};
      this.changeVariables(id, changes);
      if (!entry || effect[0] === 'show') continue;
      done++;
      others.delete(entry);
      const isHidden = isInternal(effect, next);
      if (!isHidden) lastLines = lines;
      const isResetAt = (i: number, second: Entry | undefined) =>
        second !== undefined &&
        effects[i]?.[0] === 'clearTimer' &&
        effects[i + 1]?.[0] === 'setTimer' &&
        effects[i]?.[1] === effects[i + 1]?.[1] &&
        !isInternal(effects[i] as SandboxEffect, i);
      if (entry.type === 'timer set' && effect[0] === 'send')
        this.addLocalMessage(entry, effect[2], effect[3], lines);
      else if (entry.type === 'timer set')
        this.addTimer(entry, isHidden ? null : lines, isResetAt(next - 1, entry));
      else if (entry.type === 'timer cancelled' && !isHidden && !isResetAt(next, own[done]))
        this.add(entry, {
          type: 'timer',
          label: 'timer cleared',
          text: `${this.getName(id)} clears a timer`,
          lines,
        });
      else this.addEntry(entry, lines);
    }

    if (entries.some(({ type }) => type === 'crashed')) {
      const skipped = effects.findIndex((effect, i) => i >= next && !isInternal(effect, i));
      this.crashSite = findCrashSite(lastLines, report?.notes[skipped]?.lines ?? []);
    } else if (report && next === effects.length) {
      const { lines, changes } = report.notes[next] as ProbeNote;
      this.changeVariables(id, changes);
      const names = [...this.getNode(id).changedVariables.keys()];
      const text = `${this.getName(id)} ${inputType === 'boot' ? 'sets' : 'changes'} ${names.join(', ')}`;
      if (names.length > 0 && row.effects.at(-1)?.[0] !== 'error')
        this.add(input, {
          type: 'return',
          label: names.join(', '),
          text,
          lines: inputType === 'boot' ? [] : lines,
        });
    }
    return [...others];
  }

  private startFlight(
    entry: Entry,
    to: string,
    kind: string,
    { body, error }: Envelope,
    lines: readonly number[],
  ): Flight {
    const from = entry.node as string;
    const bodyText = body === undefined ? '' : formatLiteral(body, MAX_BODY_LENGTH);
    const text = error === undefined ? bodyText : shorten(`Error: ${error}`);
    const flight: Flight = { from, to, kind, body: text, sentIn: 0, fate: 'in flight', endedIn: null };
    const receiver = to === from ? 'itself' : this.getName(to);
    this.add(
      entry,
      {
        type: 'send',
        label: kind,
        text: `${this.getName(from)} sends ${formatKind(kind)} to ${receiver}`,
        lines,
      },
      flight,
    );
    flight.sentIn = this.steps.length - 1;
    this.lastSent = flight;
    return flight;
  }

  private endFlight(flight: Flight, fate: DebugMessage['fate']): void {
    flight.fate = fate;
    flight.endedIn = this.steps.length - 1;
  }

  private takeFlight(entry: EntryOf<'delivered' | 'dropped'>): Flight {
    const key = getFlightKey(entry, entry.copy);
    const flight = this.flights.get(key) as Flight;
    this.flights.delete(key);
    return flight;
  }

  private addLocalMessage(
    entry: EntryOf<'timer set'>,
    kind: string,
    envelope: Envelope,
    lines: readonly number[],
  ): void {
    const flight = this.startFlight(entry, entry.node as string, kind, envelope, lines);
    this.getNode(flight.from).timers.set(entry.name, { delayUs: entry.delayUs, flight });
  }

  /** @param lines Null if the timer is no step. */
  private addTimer(entry: EntryOf<'timer set'>, lines: readonly number[] | null, isReset: boolean): void {
    const { name, delayUs } = entry;
    const id = entry.node as string;
    const kind = getTimerKind(name);
    this.getNode(id).timers.set(name, { delayUs, call: kind === 'timeout' ? this.lastSent : undefined });
    if (!lines) return;
    const delay = formatDuration(delayUs);
    const noun = kind === 'interval' ? 'an interval' : 'a timer';
    const timerAction = isReset ? `resets ${noun} to ${delay}` : `sets ${noun} of ${delay}`;
    const action = kind === 'sleep' ? `sleeps for ${delay}` : timerAction;
    const label = `${kind === 'sleep' ? 'sleep' : 'timer'} ${delay}`;
    this.add(entry, {
      type: 'timer',
      label,
      text: `${this.getName(id)} ${action}`,
      lines,
      isRoutine: isReset,
    });
  }

  private addReceive(entry: Entry, flight: Flight, lines: readonly number[], isCopy = false): void {
    const { from, to, kind } = flight;
    const sender = from === to ? 'itself' : this.getName(from);
    const text = `${this.getName(to)} receives ${isCopy ? 'a duplicate of ' : ''}${formatKind(kind)} from ${sender}`;
    this.addInput(entry, { type: 'receive', label: kind, text, lines }, flight);
  }

  private addTimeout(entry: Entry & { readonly name: string }, lines: readonly number[]): void {
    const name = this.getName(entry.node as string);
    const { timers } = this.getNode(entry.node as string);
    const { delayUs, call, flight } = timers.get(entry.name) ?? {};
    timers.delete(entry.name);
    if (flight) return this.addReceive(entry, flight, lines);
    const delay = formatDuration(delayUs ?? 0);
    let [label, text] = ['timer fires', `${name}’s timer of ${delay} fires`];
    if (call)
      [label, text] = ['timeout', `${name}’s call of “${call.kind}” to ${this.getName(call.to)} times out`];
    else if (getTimerKind(entry.name) === 'sleep')
      [label, text] = ['wakes up', `${name} wakes up after ${delay}`];
    this.addInput(entry, { type: 'timeout', label, text, lines }, undefined, delayUs);
  }

  private addWrite(entry: EntryOf<'persisted'>, lines: readonly number[]): void {
    const { key, value, append } = entry;
    const name = this.getName(entry.node as string);
    const { disk, changedKeys } = this.getNode(entry.node as string);
    const list = disk.get(key);
    // Much code saves its whole state on every heartbeat.
    const isUnchanged = this.isKept && !append && JSON.stringify(list) === JSON.stringify(value);
    if (append && Array.isArray(list)) (list as Json[]).push(value);
    else if (append) disk.set(key, [value]);
    else disk.set(key, Array.isArray(value) ? [...value] : value);
    changedKeys.add(key);
    const output =
      key.startsWith(RESERVED_PREFIX) && this.exercise.outputs[key.slice(RESERVED_PREFIX.length)];
    const text = formatLiteral(value, 80);
    if (output) {
      const label = output.format?.(value as never) ?? formatBriefly(value);
      const action = output.showsLatest ? `shows ${text}` : `adds ${text} to “${output.label}”`;
      this.add(entry, { type: 'output', label: label || 'empty', text: `${name} ${action}`, lines });
    } else {
      const action = append
        ? `appends ${text} to “${key}” on its disk`
        : `saves ${text} as “${key}” on its disk`;
      this.add(entry, {
        type: 'write',
        isRoutine: isUnchanged,
        label: key,
        text: `${name} ${action}`,
        lines,
      });
    }
  }

  private addCrash(entry: EntryOf<'crashed'>): void {
    const id = entry.node as string;
    const { disk, changedKeys, timers } = this.getNode(id);
    const isDiskLost = entry.disk === 'lost';
    for (const key of isDiskLost ? disk.keys() : []) {
      if (key.startsWith(RESERVED_PREFIX)) continue;
      disk.delete(key);
      changedKeys.add(key);
    }
    this.forgetVariables(id);
    const between = this.crashSite;
    this.crashSite = [null, null];
    const site = formatCrashSite(between);
    const text = `${this.getName(id)} crashes${site}${isDiskLost ? ', and loses its disk' : ''}`;
    this.add(entry, { type: 'crash', label: 'crash', text, isScheduled: true, ...(site && { between }) });
    for (const { flight } of timers.values()) if (flight) this.addLoss(entry, flight, 'receiver down');
    timers.clear();
  }

  private addLoss({ at, event }: Entry, flight: Flight, reason: DropReason): void {
    const text = `${formatMessage(flight, this.getName)} is lost${LOSS_REASONS[reason](this.getName(flight.to))}`;
    this.add(
      { at, event, node: null },
      { type: 'loss', label: flight.kind, text, isScheduled: reason === 'dropped manually' },
      flight,
    );
    this.endFlight(flight, 'lost');
  }

  private addFault(entry: EntryOf<'command'>): void {
    let { command } = entry;
    const previous = this.lastFault;
    // An unstable network has the same command for each link.
    const getKey = (other: Command) => JSON.stringify({ ...other, links: null });
    if (
      this.isKept &&
      previous &&
      previous.step === this.steps.at(-1) &&
      previous.step.at === entry.at &&
      'links' in previous.command &&
      'links' in command &&
      getKey(previous.command) === getKey(command)
    ) {
      command = { ...command, links: [...previous.command.links, ...command.links] };
      this.steps.pop();
    }
    const description = describeFault(command, this.getName);
    if (!description || !this.isKept) return;
    this.add(entry, { ...description, isScheduled: true });
    this.lastFault = { step: this.steps.at(-1) as DraftStep, command };
  }

  private addEntry(entry: Entry, lines: readonly number[] = []): void {
    const name = this.getName(entry.node ?? '');
    switch (entry.type) {
      case 'started':
        this.addInput(entry, { type: 'start', label: 'starts', text: `${name} starts` });
        break;
      case 'restarted':
        this.addInput(entry, {
          type: 'start',
          label: 'restarts',
          text: `${name} restarts`,
          isScheduled: true,
        });
        break;
      case 'invoked': {
        const text = `A user calls ${entry.f}(${entry.value === null ? '' : formatLiteral(entry.value)}) on ${name}`;
        const label = `${entry.f} ${formatBriefly(entry.value)}`.trim();
        this.addInput(entry, { type: 'call', label, text, lines, isScheduled: true });
        break;
      }
      case 'completed':
      case 'late': {
        const { as, value = null } = entry.observation;
        if (as === 'crash') break;
        const text = `${name} answers the user${value === null ? '' : ` with ${formatLiteral(value)}`}`;
        this.add(entry, { type: 'answer', label: formatBriefly(value) || 'done', text, lines });
        break;
      }
      case 'sent':
        this.flights.set(
          getFlightKey(entry, 0),
          this.startFlight(entry, entry.to, entry.kind, (entry.body ?? {}) as Envelope, lines),
        );
        break;
      case 'duplicated': {
        const original = this.flights.get(getFlightKey(entry, entry.sourceCopy)) as Flight;
        this.flights.set(getFlightKey(entry, entry.copy), { ...original });
        break;
      }
      case 'delivered':
        this.addReceive(entry, this.takeFlight(entry), lines, entry.copy > 0);
        break;
      case 'dropped':
        this.addLoss(entry, this.takeFlight(entry), entry.reason);
        break;
      case 'timer set':
        this.addTimer(entry, null, false);
        break;
      case 'timer fired':
        this.addTimeout(entry, lines);
        break;
      case 'persisted':
        this.addWrite(entry, lines);
        break;
      case 'note':
        this.add(entry, {
          type: 'log',
          label: entry.text,
          text: `${name} logs: ${entry.text}`,
          logged: shorten(entry.text, MAX_TEXT_LENGTH),
          lines,
        });
        break;
      case 'crashed':
        this.addCrash(entry);
        break;
      case 'command':
        if (entry.rejection === null) this.addFault(entry);
        break;
      // The step of their command says it all.
      case 'held':
      case 'released':
      case 'delayed':
      case 'paused':
      case 'resumed':
      case 'slowed':
      case 'clock changed':
      case 'timer cancelled':
      case 'queued':
      case 'chose':
        break;
      default:
        entry satisfies never;
    }
    if (entry.id === this.violation?.entry) this.addViolation(entry);
  }
}
