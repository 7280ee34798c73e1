import type { TimedCommand } from '#/engine/scenario/faults';
import {
  type Entry,
  type MessageRef,
  type Micros,
  type Protocol,
  Simulation,
  type SimulationConfig,
} from '#/engine/sim';

/** How far a message has come when a retimed command reaches it. A lossy link takes it at one half. */
const PROGRESS = 0.4;
const MAX_EVENTS = 20_000;

/** Equal for all copies of a message. */
const getKey = ({ from, to, kind, nth }: MessageRef): string => `${from} ${to} ${kind} ${nth}`;

/**
 * Keeps each command on a message with that message, when other changes have moved it in time. A command whose
 * message is not in flight at its time moves into that flight. If the message is never sent, it keeps its time.
 * @returns The same commands, in the order of their new times.
 */
export function retimeCommands(
  config: SimulationConfig,
  protocol: Protocol,
  commands: readonly TimedCommand[],
): readonly TimedCommand[] {
  const byTime = (a: TimedCommand, b: TimedCommand) => a.at - b.at;
  // A release belongs to a time: its message stays where it is held.
  const getMessage = ({ command }: TimedCommand) =>
    'message' in command && command.verb !== 'release' ? command.message : null;
  let unsent = commands.filter(getMessage);
  if (unsent.length === 0) return commands.toSorted(byTime);

  const due = commands.filter((timed) => !getMessage(timed)).sort(byTime);
  const applied: TimedCommand[] = [];
  const wanted = new Set(unsent.flatMap((timed) => getMessage(timed) ?? []).map(getKey));
  // A view copies every message in flight, so taking one after each event would be quadratic.
  let hasSentWanted = false;
  const sink = (entry: Entry): void => {
    if (entry.type === 'sent' || entry.type === 'duplicated') hasSentWanted ||= wanted.has(getKey(entry));
  };
  const simulation = new Simulation(config, protocol, { trace: null, sink });

  function scheduleSent(): void {
    const { messages } = simulation.view();
    hasSentWanted = false;
    unsent = unsent.filter((timed) => {
      const { from, to, kind, nth, copy = 0 } = getMessage(timed) ?? {};
      const flight = messages.find(
        (m) => m.from === from && m.to === to && m.kind === kind && m.nth === nth && m.copy === copy,
      );
      if (!flight) return true;
      const isInFlight = simulation.now <= timed.at && timed.at < flight.arrivesAt;
      const at: Micros = Math.floor(simulation.now + PROGRESS * (flight.arrivesAt - simulation.now));
      due.push(isInFlight ? timed : { ...timed, at });
      due.sort(byTime);
      return false;
    });
  }

  for (let count = 0; count < MAX_EVENTS; count++) {
    if (hasSentWanted) scheduleSent();
    if (unsent.length === 0) break;
    const { graceEndsAt } = simulation.core.state;
    const [next] = due;
    const limitUs = Math.max(config.stop?.atUs ?? Number.POSITIVE_INFINITY, graceEndsAt);
    if (next && next.at <= limitUs && next.at < (simulation.nextAt() ?? Number.POSITIVE_INFINITY)) {
      simulation.apply(next.command, next.at);
      applied.push(...due.splice(0, 1));
    } else if (!simulation.next()) break;
  }
  return [...applied, ...due, ...unsent].sort(byTime);
}
