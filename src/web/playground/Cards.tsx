/** The designs side by side, each with its name, rule, stage and result. A narrow panel has one stage, and a line each. */

import { memo } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { formatRowLabel, type Row } from '#/course/playground/playground';
import type { Status } from '#/engine/running/running-system';
import { formatList } from '#/engine/text';
import { second } from '#/engine/units';
import { attachUnits, Button, cx } from '#/web/ui';
import { StatusMark } from './Bars';
import styles from './Cards.module.css';
import { PlaygroundStage } from './PlaygroundStage';
import { type PlaygroundPlayer, SPEEDS } from './playground-player';
import { Result, type ShownCurve } from './Result';

interface CardProps {
  player: PlaygroundPlayer;
  row: number;
}

const useLabel = ({ player, row }: CardProps): string =>
  useStore(player.store, ({ settings }) =>
    formatRowLabel(player.playground.rows[row] as Row, settings.values),
  );

const getRule = ({ player, row }: CardProps): string =>
  attachUnits((player.playground.rows[row] as Row).rule);

/** Offers the reason for a design's trouble. A step leads to its own request instead. */
function WhyButton(props: CardProps) {
  const { player, row } = props;
  const label = useLabel(props);
  const trouble = useStore(player.store, ({ progress, hasWin }) =>
    progress?.isDone === false || hasWin ? undefined : player.troubles[row],
  );
  return (
    trouble && (
      <Button
        className={styles.why}
        aria-label={`Why? “${label}”`}
        onClick={() => player.explain(row, trouble)}
      >
        Why?
      </Button>
    )
  );
}

const CardStage = memo(function CardStage({ player, row, hasButtons }: CardProps & { hasButtons: boolean }) {
  // Its moment isn't the one that the text describes.
  const isAside = useStore(
    player.store,
    (state) => state.explained !== null && (state.replay ? state.row !== row : !state.explained[row]),
  );
  return (
    <div className={cx(styles.stage, isAside && styles.aside)}>
      <PlaygroundStage player={player} row={row} hasButtons={hasButtons} />
    </div>
  );
});

function Card({ curve, ...props }: CardProps & { curve: ShownCurve | null }) {
  const { player, row } = props;
  const label = useLabel(props);
  const isExplained = useStore(player.store, (state) => state.explained !== null && state.row === row);
  return (
    <section
      className={cx(styles.card, isExplained && styles.explained)}
      aria-label={label}
      data-row={player.playground.rows[row]?.id}
    >
      <div className={styles.head}>
        <b>{label}</b>
        <WhyButton {...props} />
        <p>{getRule(props)}</p>
      </div>
      <CardStage {...props} hasButtons={row === 0} />
      <Result {...props} curve={curve} />
    </section>
  );
}

interface CardsProps {
  player: PlaygroundPlayer;
  curve: ShownCurve | null;
}

export const Cards = ({ player, curve }: CardsProps) => (
  <div className={styles.cards}>
    {player.playground.rows.map((_, row) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: a stage keeps its size from step to step.
      <Card key={row} player={player} row={row} curve={curve} />
    ))}
  </div>
);

/** The selected design's stage, in a narrow panel. */
export function SingleStage({ player, showsRule }: { player: PlaygroundPlayer; showsRule: boolean }) {
  const row = useStore(player.store, (state) => state.row);
  const label = useLabel({ player, row });
  return (
    <div className={styles.single}>
      <p>
        <b>{label}.</b> {showsRule && getRule({ player, row })}
      </p>
      <CardStage player={player} row={row} hasButtons />
    </div>
  );
}

function Line({ curve, showsRule, ...props }: CardProps & { curve: ShownCurve | null; showsRule: boolean }) {
  const { player, row } = props;
  const label = useLabel(props);
  const isSelected = useStore(player.store, (state) => state.row === row);
  return (
    <div
      className={cx(styles.line, isSelected && styles.selected)}
      data-row={player.playground.rows[row]?.id}
    >
      <div className={styles.lineHead}>
        <button type="button" aria-pressed={isSelected} onClick={() => player.selectRow(row)}>
          {label}
        </button>
        <WhyButton {...props} />
      </div>
      {showsRule ? <p>{getRule(props)}</p> : <Result {...props} curve={curve} />}
    </div>
  );
}

/** @param props.showsRules A guess needs the rules, and has no results yet. */
export const Lines = ({ player, curve, showsRules }: CardsProps & { showsRules: boolean }) => (
  <div className={styles.lines}>
    {player.playground.rows.map(({ id }, row) => (
      <Line key={id} player={player} row={row} curve={curve} showsRule={showsRules} />
    ))}
  </div>
);

function formatSpeed(slowdown: number): string {
  if (slowdown === 1) return 'Real time';
  const format = (factor: number) => Number(factor.toPrecision(2));
  return slowdown > 1 ? `${format(slowdown)}× slow motion` : `${format(1 / slowdown)}× speed`;
}

/** Names the colours in the strips, and says what the live numbers count. */
export function Legend({ player }: { player: PlaygroundPlayer }) {
  const { session, playground } = player;
  const listStatuses = () =>
    new Set(session.runs.flatMap(({ outcomes }) => outcomes.map(({ status }) => status)));
  const statuses = useStore(player.store, useShallow(listStatuses));
  const speed = SPEEDS[useStore(player.store, (state) => state.speed)];
  const recent = playground.meters.flatMap((meter) =>
    meter.type === 'count' && meter.status !== 'wrong' ? `“${meter.label}”` : [],
  );
  const names = Object.entries(playground.system.statusNames) as [Status, string][];
  return (
    <>
      {names.map(
        ([status, name]) =>
          statuses.has(status) && (
            <span key={status}>
              <StatusMark status={status} /> {name}
            </span>
          ),
      )}
      <span>
        <StatusMark status="open" /> under way
      </span>
      <span className={styles.sample}>
        {recent.length > 0 && `Counted since your last change: ${formatList(recent)}. `}
        {formatSpeed(second / playground.system.scenario.playbackUsPerSecond / speed)}.
      </span>
    </>
  );
}
