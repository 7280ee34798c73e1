/** The faults of a counterexample and the events that caused the violation. Clicking a step seeks to it. */

import { useMemo } from 'react';
import type { Counterexample } from '#/engine/analysis/fuzz';
import { formatCommand } from '#/engine/presentation/format-command';
import type { FormatContext } from '#/engine/presentation/labels';
import type { Entry } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { formatEntry, formatTime, useStateOfRun } from '#/web/figure';
import type { Player } from '#/web/player';
import { cx } from '#/web/ui';
import styles from './CounterexampleSteps.module.css';

interface PlaybackProps {
  /** Null until the figure has mounted. */
  player: Player | null;
  context: FormatContext;
  /** Seeks to just after an event, and selects the trace entry. */
  seekToEvent: (eventIndex: number, entryId?: number) => void;
}

interface StepItem {
  readonly eventIndex: number;
  /** The ID of the event's first trace entry. */
  readonly entryId?: number;
  readonly at: number;
  readonly text: string;
}

interface ScheduleSize {
  readonly faults: number;
  /** The number of client calls. Omitted if the run has no explicit workload. */
  readonly calls?: number | undefined;
}

const MAX_LISTED_STEPS = 40;

/** Describes how many faults and calls shrinking removed. */
export function formatShrinkSummary(original: ScheduleSize, shrunk: ScheduleSize): string {
  return [
    formatFaultCount(original.faults, shrunk.faults),
    shrunk.calls === undefined ? '' : formatCallCount(shrunk.calls, original.calls ?? 0),
  ]
    .filter((text) => text !== '')
    .join(' ');
}

function formatFaultCount(original: number, remaining: number): string {
  if (original === 0) return 'No fault is needed: the run breaks by itself.';
  const prefix = `It was found with ${original === 1 ? 'one fault' : `${original} faults`};`;
  if (remaining === 0) return `${prefix} none of them is needed.`;
  return remaining === 1
    ? `${prefix} one is left. Without it the run does not break.`
    : `${prefix} ${remaining} are left. Each of them is needed.`;
}

function formatCallCount(remaining: number, original: number): string {
  if (remaining >= original) return '';
  const total = original === 1 ? 'one call' : `${original} calls`;
  if (remaining === 0) return `No call is needed: of ${total} none is left.`;
  return `Of ${total} ${remaining === 1 ? 'one is' : `${remaining} are`} left.`;
}

export function FaultSteps({
  counterexample,
  ...playback
}: PlaybackProps & { counterexample: Counterexample }) {
  const { context } = playback;
  const { steps } = counterexample;
  return (
    <>
      <h3>The faults</h3>
      <p>
        {formatShrinkSummary(
          { faults: counterexample.originalStepCount, calls: context.scenario.workload?.length },
          { faults: counterexample.steps.length, calls: counterexample.variant.workload?.length },
        )}
      </p>
      {steps.length > 0 && (
        <Steps
          name="done"
          items={steps.map(({ at, command, index }) => ({
            eventIndex: index + 1,
            at,
            text: capitalize(formatCommand(command, context)),
          }))}
          {...playback}
        />
      )}
    </>
  );
}

export function CausalSteps({
  explanation,
  ...playback
}: PlaybackProps & { explanation: Counterexample['explanation'] }) {
  const { player } = playback;
  const { causalPast } = explanation;
  const lastEvent = causalPast.at(-1) ?? 0;
  const items = useMemo(() => (player ? describeEvents(player, causalPast) : []), [player, causalPast]);
  return (
    <>
      <h3>How it came to this</h3>
      <p>
        {causalPast.length < lastEvent
          ? `Of ${lastEvent} events ${causalPast.length} led to it: these alone violate the property. Press one to see the run there.`
          : 'Everything up to that moment counts. Press a step to see the run there.'}
      </p>
      {items.length > MAX_LISTED_STEPS && <p>The last {MAX_LISTED_STEPS} of them:</p>}
      <Steps name="past" items={items.slice(-MAX_LISTED_STEPS)} {...playback} />
    </>
  );
}

/** Describes each event by its first trace entry. */
function describeEvents(player: Player, eventIndices: readonly number[]): readonly StepItem[] {
  const firstEntries = new Map<number, Entry>();
  for (const entry of player.recording.traceAt(eventIndices.at(-1) ?? 0)) {
    if (entry.type !== 'note' && !firstEntries.has(entry.event)) firstEntries.set(entry.event, entry);
  }
  return eventIndices.flatMap((eventIndex) => {
    const entry = firstEntries.get(eventIndex);
    return entry ? [{ eventIndex, at: entry.at, entryId: entry.id, text: formatEntry(entry, player) }] : [];
  });
}

interface StepsProps extends PlaybackProps {
  name: string;
  items: readonly StepItem[];
}

function Steps({ seekToEvent, name, player, items }: StepsProps) {
  return (
    <ol className={styles.steps} data-steps={name}>
      {items.map(({ at, entryId, eventIndex, text }) => (
        <li key={eventIndex}>
          <button type="button" className={styles.step} onClick={() => seekToEvent(eventIndex, entryId)}>
            <span className={styles.time}>{formatTime(at)}</span>
            <span>{text}</span>
            {player && <CurrentMarker player={player} eventIndex={eventIndex} />}
          </button>
        </li>
      ))}
    </ol>
  );
}

/** Marks the step that the figure is showing. */
function CurrentMarker({ eventIndex, player }: { eventIndex: number; player: Player }) {
  const isCurrent = useStateOfRun(player, (state) => state.index === eventIndex && player.isOriginal());
  return <span className={cx(styles.marker, isCurrent && styles.current)}>{isCurrent && 'here'}</span>;
}
