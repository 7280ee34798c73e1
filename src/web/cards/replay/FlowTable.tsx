/** A flow's cards while they run. Each execution's marker moves down a lane, and leaves behind what it found. */

import { type ReactNode, useMemo } from 'react';
import { listAffected, type RunDescription, type RunEvent } from '#/engine/cards/describe-run';
import type { Program } from '#/engine/cards/program';
import { type Execution, getFlow, getStep } from '#/engine/cards/state';
import { drawPerson } from '#/web/drawing/people';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { drawGlyph, type Shape } from '#/web/drawing/shapes';
import { ClockIcon, cx, VisuallyHidden } from '#/web/ui';
import { Listing } from '../board/CardView';
import type { CardRow, FlowRows } from '../board/card-rows';
import styles from './FlowTable.module.css';
import { KEY_STEP_LABELS } from './key-step';
import { assignLanes, type Cell, describeLane, type Lifetime, listCells } from './stage-lanes';
import type { StageSource } from './stage-source';
import { BRIEF_FAILURE_LABELS, FAILURE_LABELS, getOwn } from './stage-words';
import type { AttackReplay } from './use-replay';

/** Deeper blocks would leave no room for their cards. */
const MAX_DEPTH = 5;

/** Something on the stage that can move: a user or part by its name, a flow by its index, or an execution. */
export type Target = `${'users' | 'parts'} ${string}` | number | Execution;

export interface StageProps {
  source: StageSource;
  replay: AttackReplay;
  /** Renders a control on the last frame. */
  renderTarget?: ((target: Target) => ReactNode) | undefined;
}

interface FlowTableProps extends StageProps {
  flow: FlowRows;
  flowIndex: number;
}

const renderIcon = (shape: Shape, className?: string) => (
  <svg className={className} viewBox="-13 -13 26 26" aria-hidden="true">
    <SvgShapes shapes={[shape]} />
  </svg>
);

/** A request has its user's face, and background work shows what started it. */
function renderFace({ program, looks }: StageSource, execution: Execution) {
  const { on } = getFlow(program, execution);
  if (on === 'timer') return <ClockIcon size={20} />;
  const name = program.users[execution.user]?.name ?? '';
  const glyph = on === 'request' ? getOwn(looks, name)?.glyph : 'mail';
  return renderIcon(
    glyph ? drawGlyph(glyph, [0, 0], 19, '--slate') : drawPerson(name, 'calm', [0, 4], 38),
    styles.face,
  );
}

function renderNotes(
  { brief }: StageSource,
  { indexes, value, incident, failure, runsAfterFailure, hasLock }: Cell,
  staleIndex: number | undefined,
) {
  const isStale = indexes.some((index) => index === staleIndex);
  const labels = brief ? BRIEF_FAILURE_LABELS : FAILURE_LABELS;
  // The notes stand beside the steps' numbers, so they keep the steps' order.
  const flag = failure && <span className={styles.flag}>{labels[failure]}</span>;
  return (
    <span className={styles.notes}>
      {runsAfterFailure && flag}{' '}
      {value && (
        <span className={cx(styles.value, isStale && styles.stale)}>
          {hasLock && renderIcon(drawGlyph('lock', [0, 0], 26, '--amber'), styles.lock)}
          <span className={styles.verb}>saw</span> {value}
        </span>
      )}{' '}
      {brief && isStale && <span className={styles.incident}>outdated</span>}{' '}
      {incident && <span className={styles.incident}>{incident}</span>} {!runsAfterFailure && flag}
    </span>
  );
}

/** Says when a card ran. It has a number for each of its steps, so that the count has no gaps. */
const renderNumbers = (indexes: readonly number[], staleIndex: number | undefined) =>
  indexes.map((index) => (
    <span
      key={index}
      className={styles.number}
      data-part="step-number"
      data-stale={index === staleIndex}
      aria-hidden="true"
    >
      {index + 1}
    </span>
  ));

/** Returns the contents of a lane's heading, and of its cell in each row. */
function renderLane(
  { source, replay, flow: { rows }, renderTarget }: FlowTableProps,
  lane: readonly Lifetime[],
) {
  const run = source.run as RunDescription;
  const { position, leg, keyStep } = replay;
  const { execution, start } = lane.findLast((each) => each.start <= position) ?? (lane[0] as Lifetime);
  const getCells = (eventCount: number) =>
    listCells(source, rows, run.events.slice(0, eventCount), execution.serial);
  const finished = leg ? position - 1 : position;
  const [reached, final] = [getCells(position), getCells(Infinity)];
  const staleIndex = keyStep && keyStep.index < finished ? keyStep.staleRead?.index : undefined;
  const markerRow = reached.findLastIndex(({ indexes }) => indexes.length > 0);
  const isRace = keyStep?.overtakenBy || run.events.some(({ state }) => state.executions.length > 1);
  const isNumbered = source.brief && isRace;
  const marker = <span className={styles.marker}>{renderFace(source, execution)}</span>;
  const { name, inputs } = describeLane(source, run, execution);

  const firstStop = markerRow < 0 ? marker : <span className={styles.dot} />;
  const heading = (
    <div className={cx(styles.cell, start > position && styles.reserved)}>
      <span className={styles.stop} data-current={start === position || undefined}>
        {isNumbered ? renderNumbers([start - 1], undefined) : firstStop}
      </span>
      <span className={styles.notes}>
        {name}{' '}
        {inputs.map((input) => (
          <small key={input}>{input}</small>
        ))}
      </span>
    </div>
  );
  const cells = getCells(finished).map((cell, row) => {
    const { indexes } = reached[row] as Cell;
    const stop = row === markerRow ? marker : indexes.length > 0 && <span className={styles.dot} />;
    return (
      // biome-ignore lint/correctness/useJsxKeyInIterable: each goes into a cell of its own.
      <div className={cx(styles.cell, row <= markerRow && styles.passed, row === markerRow && styles.last)}>
        <span className={styles.stop} data-current={indexes.includes(position - 1) || undefined}>
          {isNumbered ? renderNumbers(indexes, staleIndex) : stop}
          {indexes.length > 0 && (
            <VisuallyHidden>{`Event ${indexes.map((index) => index + 1).join(', ')}`}</VisuallyHidden>
          )}
        </span>
        {/* The last notes keep their room from the start, so that no row moves. */}
        {isNumbered && (
          <span className={cx(styles.stop, styles.reserved)}>
            {renderNumbers((final[row] as Cell).indexes, keyStep?.staleRead?.index)}
          </span>
        )}
        <span className={styles.reserved}>
          {renderNotes(source, final[row] as Cell, keyStep?.staleRead?.index)}
        </span>
        <span className={styles.contents}>
          {renderNotes(source, cell, staleIndex)}
          {renderTarget && cell.pending.map(renderTarget)}
        </span>
      </div>
    );
  });
  return { heading, cells, serial: execution.serial };
}

function renderCard(row: CardRow, depth = Math.min(row.depth, MAX_DEPTH)): ReactNode {
  const { text, code, steps } = row;
  if (depth > 0) return <div className={styles.block}>{renderCard(row, depth - 1)}</div>;
  if (!code)
    return (
      <div className={styles.text}>
        {text} <small>{steps[0]?.part}</small>
      </div>
    );
  return (
    <details>
      <summary className={styles.text}>{text}</summary>
      <Listing code={code} />
    </details>
  );
}

/** Lists the executions that an event moves or disturbs at this row. */
function listActors(program: Program, row: CardRow, event: RunEvent | undefined) {
  return event
    ? listAffected(program, event).filter((each) => row.steps.includes(getStep(program, each)))
    : [];
}

export function FlowTable(props: FlowTableProps) {
  const { source, replay, flow, flowIndex, renderTarget } = props;
  const { program, run } = source;
  const { position, leg, status, keyStep } = replay;
  const lanes = useMemo(() => assignLanes(run?.events ?? [], flowIndex), [run, flowIndex]).map((lane) =>
    renderLane(props, lane),
  );
  const keyEvent =
    keyStep && keyStep.index < (leg ? position - 1 : position) ? run?.events[keyStep.index] : undefined;

  function renderRow(row: CardRow, index: number) {
    const isCurrent = status !== 'ended' && listActors(program, row, run?.events[position - 1]).length > 0;
    const keySerials = listActors(program, row, keyEvent).map(({ serial }) => serial);
    const kind = keySerials.length > 0 ? keyStep?.kind : undefined;
    return (
      <tr key={index} aria-current={isCurrent ? 'step' : undefined} data-key-step={kind}>
        <th scope="row">
          {kind && <VisuallyHidden>{`${KEY_STEP_LABELS[kind]}: `}</VisuallyHidden>}
          {renderCard(row)}
        </th>
        {lanes.map(({ serial, cells }) => (
          <td key={serial} className={cx(keySerials.includes(serial) && styles.key)}>
            {cells[index]}
          </td>
        ))}
      </tr>
    );
  }

  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">
            <div className={styles.contents}>
              <span className={styles.text}>
                <strong>{flow.service}</strong> {flow.trigger}
                {flow.rows.length === 0 && ': no cards'}
              </span>
              {renderTarget?.(flowIndex)}
            </div>
          </th>
          {lanes.map(({ serial, heading }) => (
            <th key={serial} scope="col" className={styles.lane}>
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{flow.rows.map(renderRow)}</tbody>
    </table>
  );
}
