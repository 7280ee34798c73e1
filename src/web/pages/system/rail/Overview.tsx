/** The rail while nothing is selected: how to read the diagram, and the worst few failures. */

import { lessons } from 'virtual:lessons';
import { greatest, group } from 'd3-array';
import { useState } from 'react';
import type { ExampleId } from '#/course/system/examples';
import { describeFault, type Fault, getFailedPart, getFaultKey } from '#/course/system/fault';
import { GOALS, type GoalResult } from '#/course/system/goals';
import { sortRows } from '#/course/system/markdown';
import { getPart, type System } from '#/course/system/system';
import { type FaultRow, SEVERITY_MARGIN } from '#/course/system/table';
import { formatList } from '#/engine/text';
import { Link } from '#/web/router';
import { attachUnits, Button, ButtonRow, Status } from '#/web/ui';
import type { TableState } from '../use-table';
import { VerdictText } from '../VerdictText';
import styles from './Rail.module.css';
import { RateNotice } from './RateNotice';

interface OverviewProps {
  system: System;
  example: ExampleId | null;
  isStarted: boolean;
  /** The id of the part that the learner expected to hurt most. */
  guess: string | null;
  table: TableState;
  goal: GoalResult | null;
  onSkip: () => void;
  onFault: (fault: Fault | null) => void;
}

const LISTED_COUNT = 3;

/** Returns each part's worst row, worst first. */
const listWorstRows = (rows: readonly FaultRow[]): FaultRow[] =>
  sortRows(
    [...group(rows, ({ fault }) => getFailedPart(fault)).values()].flatMap(
      (own) => greatest(own, (row) => Math.round(row.verdict.severity * 5)) ?? [],
    ),
  );

function judgeGuess(system: System, rows: readonly FaultRow[], guess: string): string {
  const all = listWorstRows(rows.filter(({ fault }) => getFailedPart(fault) !== null));
  const worstSeverity = all[0]?.verdict.severity ?? 0;
  const worst = all
    .filter(({ verdict }) => verdict.severity > worstSeverity - SEVERITY_MARGIN)
    .map(({ fault }) => getFailedPart(fault) as string);
  const listNames = (ids: readonly string[]) => formatList(ids.map((id) => getPart(system, id).name));
  const { name } = getPart(system, guess);
  if (!worst.includes(guess)) return `Not quite. ${listNames(worst)} can do more harm than ${name}.`;
  const others = worst.filter((id) => id !== guess);
  if (others.length === 0) return `Right: no other part can do as much harm as ${name}.`;
  const isEveryPart = worst.length === system.parts.length;
  return `Right, but ${name} is not alone: ${isEveryPart ? 'every other part, even an optional one,' : listNames(others)} can do as much harm.`;
}

function Hint({ example }: { example: ExampleId }) {
  const [isShown, setIsShown] = useState(false);
  const { hint, lessons: slugs } = GOALS[example];
  if (!isShown)
    return (
      <ButtonRow>
        <Button variant="quiet" onClick={() => setIsShown(true)}>
          Hint
        </Button>
      </ButtonRow>
    );
  return (
    <Status>
      <b>Hint:</b> {hint} See{' '}
      {slugs.map((slug, index) => (
        <span key={slug}>
          {index > 0 && ' and '}
          <Link to={`/learn/${slug}/`}>{lessons.find((lesson) => lesson.slug === slug)?.term}</Link>
        </span>
      ))}
      .
    </Status>
  );
}

export function Overview({ system, example, isStarted, guess, table, goal, onSkip, onFault }: OverviewProps) {
  const legend = (
    <p className={styles.note}>
      An arrow is a call, and a dashed one is optional. Its label is its timeout. Calls are made in the order
      of their numbers. A box gives its part’s load and capacity, in requests per second.
      {system.calls.some(({ retries }) => retries > 0) && ' “×3” means three tries.'}
    </p>
  );
  if (example && !isStarted)
    return (
      <div className={styles.body}>
        <p>{GOALS[example].situation}</p>
        {legend}
        <ButtonRow>
          <Button variant="quiet" onClick={onSkip}>
            Skip the guess
          </Button>
        </ButtonRow>
      </div>
    );
  const isOpenGoal = goal !== null && goal.missed.length > 0;
  const harmful = listWorstRows(
    table.rows.filter(
      ({ fault, verdict }) => getFailedPart(fault) !== null && ['warning', 'harm'].includes(verdict.tone),
    ),
  );
  // The goal's status says why the row without a fault misses it.
  const listed = isOpenGoal
    ? sortRows(goal.missed.filter(({ fault }) => fault !== null))
    : harmful.slice(0, LISTED_COUNT);
  const renderRow = ({ fault, verdict }: FaultRow) => (
    <button key={getFaultKey(fault)} type="button" className={styles.row} onClick={() => onFault(fault)}>
      <span>{attachUnits(describeFault(system, fault))}</span> <VerdictText verdict={verdict} />
    </button>
  );
  return (
    <div className={styles.body}>
      {example && (
        <p data-part="prompt">
          <b>Select a box to watch it fail, or an arrow’s label to change that call.</b>
        </p>
      )}
      <RateNotice system={system} />
      {guess && table.isDone && (
        <Status className={styles.guess}>{judgeGuess(system, table.rows, guess)}</Status>
      )}
      {!example && (
        <div className={styles.rows}>
          {table.rows.filter(({ fault }) => getFailedPart(fault) === null).map(renderRow)}
        </div>
      )}
      {(table.isDone || !example) && listed.length > 0 && (
        <div className={styles.rows}>
          <h2>{isOpenGoal ? 'These miss the goal' : 'The worst failures'}</h2>
          {listed.map(renderRow)}
        </div>
      )}
      {example ? <p className={styles.note}>Calls must still work when nothing fails.</p> : legend}
      {example && <Hint example={example} />}
    </div>
  );
}
