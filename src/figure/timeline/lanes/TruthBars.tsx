/**
 * What the client knows, what the server did, and the time in which they are apart. Bars grow with the head, by its clip;
 * their words stand still, and can be read on the bar as well as beside it.
 */

import type { Micros } from '#/sim';
import { getEntry } from '#/sim';
import { cx } from '#/ui';
import { formatKind } from '../../format/names';
import { formatTime } from '../../format/time';
import { type Run, useRun, useRunState } from '../../run';
import { textWidth } from '../events/text-width';
import type { Axis } from './axis';
import styles from './Truth.module.css';
import type { Known, Truth } from './truth';
import type { Bars } from './truth-bars';

const SIZE = 14;

interface Drawn {
  truth: Truth;
  bars: Bars;
  viewport: Axis;
  elapsedClip: string;
}

const fits = (text: string, room: number): boolean => textWidth(text, SIZE, true) <= room;

/** The longest of some texts that has room. */
const fitting = (texts: readonly string[], room: number): string | undefined =>
  texts.find((text) => fits(text, room));

export function Knows({ truth, bars, viewport, elapsedClip }: Drawn) {
  const run = useRun();
  const head = viewport.x(useRunState((s) => s.at));
  return truth.known.map((known, i) => {
    const next = truth.known[i + 1];
    const until = next ? Math.min(viewport.right, viewport.x(next.from)) : viewport.right;
    const x1 = Math.max(viewport.left, viewport.x(known.from));
    if (until <= viewport.left || x1 >= viewport.right) return null;
    const due = known.to === null ? dueOf(run, known.from) : null;
    const x2 = Math.min(until, viewport.x(known.to ?? due ?? Number.MAX_SAFE_INTEGER));
    // While it lasts, the head has its word on the left, and what is promised on the right.
    const [gone, left] = known.to === null ? [Math.min(x2, head), Math.max(x1, head)] : [x2, x2];
    const waits = fits('waiting', gone - x1 - 14);
    const drawn = { y: bars.knows, height: bars.height };
    return (
      <g key={known.op} data-known-outcome={known.outcome}>
        {due !== null && <Promised from={x1} to={x2} isOpen={viewport.x(due) > viewport.right} {...drawn} />}
        <g clipPath={elapsedClip}>
          <rect
            className={styles.plain}
            x={x1 - 1}
            y={bars.knows - 1}
            width={Math.max(0, x2 - x1) + 2}
            height={bars.height + 2}
          />
          <rect className={styles.waiting} x={x1} width={Math.max(0, x2 - x1)} {...drawn} />
          <path className={styles.asked} d={`M${x1 + 1.5} ${bars.knows}v${bars.height}`} />
        </g>
        {known.to !== null && known.outcome === 'unknown' && (
          <GaveUp from={x1} to={x2} until={until} {...drawn} />
        )}
        {known.to !== null && (
          <After run={run} known={known} x={x2} until={until} {...drawn} elapsedClip={elapsedClip} />
        )}
        {waits && (
          <text className={styles.strong} x={x1 + 9} y={baseOf(drawn)}>
            waiting
          </text>
        )}
        {due !== null && (
          <text className={styles.promise} x={x2 - 8} y={baseOf(drawn)} textAnchor="end">
            {fitting([`waits until ${formatTime(due)}`, `until ${formatTime(due)}`], x2 - left - 16)}
          </text>
        )}
      </g>
    );
  });
}

const baseOf = ({ y, height }: { y: number; height: number }): number => y + height / 2 + 5;

/** When the client gives up waiting as things stand; null where it waits for ever. */
function dueOf(run: Run, since: Micros): Micros | null {
  const client = run.scenario.groundTruth?.client;
  const timers = run.view().nodes.find(({ id }) => id === client)?.timers ?? [];
  const due = timers.filter(({ setAt }) => setAt >= since).map(({ dueAt }) => dueAt);
  return due.length === 0 ? null : Math.min(...due);
}

interface Bar {
  y: number;
  height: number;
}

/** Dashed, since it may yet come otherwise; open where it ends after what is in sight. */
function Promised({ from, to, isOpen, y, height }: Bar & { from: number; to: number; isOpen: boolean }) {
  return <path className={styles.due} d={`M${to} ${y}H${from}v${height}H${to}${isOpen ? '' : 'z'}`} />;
}

/** Said at the end of the wait where there is no room for a word after it. */
function GaveUp({ from, to, until, ...bar }: Bar & { from: number; to: number; until: number }) {
  const isTold = textWidth('unknown', SIZE) <= until - to - 10;
  if (isTold || !fits('waiting gave up', to - from - 24)) return null;
  return (
    <text className={styles.strong} x={to - 7} y={baseOf(bar)} textAnchor="end">
      gave up
    </text>
  );
}

interface AfterProps extends Bar {
  run: Run;
  known: Known;
  x: number;
  until: number;
  elapsedClip: string;
}

/** What the client is left with when it no longer waits. */
function After({ run, known, x, until, elapsedClip, y, height }: AfterProps) {
  const { outcome } = known;
  const texts = outcome === 'unknown' ? ['unknown', '?'] : answerTexts(run, known);
  const text = texts.find((one) => textWidth(one, SIZE) <= until - x - 10);
  return (
    <>
      {outcome === 'unknown' ? (
        <path className={styles.unknown} d={`M${until} ${y}H${x}v${height}H${until}`} />
      ) : (
        <g className={styles[outcome]} clipPath={elapsedClip}>
          <rect className={styles.answer} x={x} y={y} width={Math.max(0, until - x)} height={height} />
          <path d={`M${x} ${y}v${height}`} />
        </g>
      )}
      <text
        className={cx(styles.strong, styles.after, outcome === 'unknown' && styles.doubt)}
        x={x + 8}
        y={baseOf({ y, height })}
      >
        {text}
      </text>
    </>
  );
}

/** By the message that ended the wait. */
function answerTexts(run: Run, { endEntry, outcome }: Known): readonly string[] {
  const trace = run.trace();
  const end = endEntry === null ? undefined : getEntry(trace, endEntry);
  const cause = end && getEntry(trace, end.cause);
  const what = cause && 'kind' in cause ? formatKind(run.scenario, cause.kind) : 'answer';
  return outcome === 'ok' ? [`has its ${what}`, what, 'ok'] : [what, 'failed'];
}

export function Did({ truth, bars, viewport, elapsedClip, unit }: Drawn & { unit: string }) {
  const ended = useRunState((s) => s.hasEnded);
  const base = baseOf({ y: bars.did, height: bars.height });
  if (truth.writes.length === 0) {
    // Where the head isn't: it comes to the end of the axis only when the run ends.
    return (
      <text
        className={styles.nothing}
        x={ended ? viewport.end - 10 : viewport.right}
        y={base}
        textAnchor="end"
      >
        {ended ? 'nothing' : 'nothing yet'}
      </text>
    );
  }
  return truth.writes.map(({ at, total, entry }, i) => {
    const next = truth.writes[i + 1];
    const x1 = Math.max(viewport.left, viewport.x(at));
    const x2 = next ? Math.min(viewport.right, viewport.x(next.at) - 2) : viewport.right;
    if (x2 <= viewport.left || x1 >= viewport.right) return null;
    const text = fitting([`${total} ${unit}${total === 1 ? '' : 's'}`, String(total)], x2 - x1 - 10);
    return (
      <g key={entry} data-write={total}>
        <text className={styles.strong} x={x1 + 8} y={base}>
          {text}
        </text>
        <g clipPath={elapsedClip}>
          <rect className={styles.done} x={x1} y={bars.did} width={x2 - x1} height={bars.height} />
          <text className={styles.onDone} x={x1 + 8} y={base}>
            {text}
          </text>
        </g>
      </g>
    );
  });
}

/** From what the client did not see until it learns of it, if it does. */
export function Apart({ truth, bars, viewport, elapsedClip }: Drawn) {
  return truth.apart.map(({ from, to, entry }) => {
    const x1 = Math.max(viewport.left, viewport.x(from));
    const x2 = to === null ? viewport.right : Math.min(viewport.right, viewport.x(to));
    if (x2 <= x1) return null;
    const height = bars.answers - bars.asks;
    return (
      <g key={entry} clipPath={elapsedClip} data-knowledge-gap={to === null ? 'open' : 'closed'}>
        <rect className={styles.wedge} x={x1} y={bars.asks} width={x2 - x1} height={height} />
        {viewport.x(from) >= viewport.left && (
          <path className={styles.part} d={`M${x1} ${bars.asks}v${height}`} />
        )}
      </g>
    );
  });
}
