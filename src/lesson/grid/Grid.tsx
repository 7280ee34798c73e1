/**
 * The grid of a lesson: switches, and a table of worlds and checks. Each row is a run, which a press opens in the
 * lesson’s figure. The claim of the same name says what is proved of the whole.
 */

import { useMemo, useRef, useState } from 'react';
import type { LessonData } from '#/course/schema/lesson';
import { useSeen } from '#/figure';
import type { Knob } from '#/scenario/schema/scenario';
import { Button, CheckIcon, CloseIcon, PlayIcon, Switch } from '#/ui';
import { useLesson } from '../page/LessonContext';
import { useTurn } from '../page/use-turn';
import { usePlayer } from '../players/use-player';
import styles from './Grid.module.css';
import { type GridRow, useGrid } from './use-grid';

type GridClaim = Extract<LessonData['claims'][number], { kind: 'grid' }>;

export interface GridProps {
  /** Which claim, by its id. */
  claim: string;
}

export function Grid({ claim: id }: GridProps) {
  const { data, lab } = useLesson();
  const spec = data.claims.find((each): each is GridClaim => each.id === id && each.kind === 'grid');
  if (!spec) throw new Error(`This lesson has no grid called ${id}.`);
  const { scenario, module } = lab;
  const { switches, worlds } = spec;
  const player = usePlayer({ scenario, module });
  const turn = useMemo(() => ({ player, label: 'A run of the table' }), [player]);
  const { ref, show } = useTurn(turn);
  const box = useRef<HTMLTableElement>(null);
  const [choice, choose] = useState<readonly string[]>([]);
  const isSeen = useSeen(box);
  const rows = useGrid(spec, choice, isSeen);
  const met = rows.filter(({ cell }) => cell?.broken.length === 0).length;
  const isDecided = rows.every(({ cell }) => cell !== null);
  const knobs = new Map<string, Knob>(scenario.knobs.map((knob) => [knob.id, knob]));

  function play(world: string): void {
    const on = Object.fromEntries(switches.map((each) => [each, choice.includes(each)]));
    player.restore();
    player.set({ ...on, [worlds.knob]: world });
    show();
    player.play();
  }

  return (
    <div ref={ref} className={styles.grid} data-part="grid">
      <div className={styles.switches}>
        {switches.map((each) => (
          <Switch
            key={each}
            label={knobs.get(each)?.label ?? each}
            checked={choice.includes(each)}
            onChange={(on) => choose(on ? [...choice, each] : choice.filter((other) => other !== each))}
          />
        ))}
      </div>
      <p role="status" className={styles.result}>
        {isDecided
          ? spec.says.replace('{met}', String(met)).replace('{all}', String(rows.length))
          : isSeen && 'Running them all…'}
      </p>
      <table ref={box} className={styles.table}>
        <thead>
          <tr>
            <th scope="col">{knobs.get(worlds.knob)?.label}</th>
            {spec.properties.map(({ short }) => (
              <th key={short} scope="col">
                {short}
              </th>
            ))}
            <td />
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={row.world} row={row} properties={spec.properties} onPlay={() => play(row.world)} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface RowProps {
  row: GridRow;
  properties: GridClaim['properties'];
  onPlay: () => void;
}

function Row({ row: { world, cell }, properties, onPlay }: RowProps) {
  return (
    <tr data-met={cell === null ? undefined : cell.broken.length === 0}>
      <th scope="row">
        {world}
        <span className={styles.says}>{cell?.says}</span>
      </th>
      {properties.map(({ property, short }) => (
        <td key={short}>{cell && <Mark isKept={!cell.broken.includes(property)} />}</td>
      ))}
      <td>
        <Button
          variant="quiet"
          icon={<PlayIcon size={16} />}
          aria-label={`Play the storm: ${world}`}
          onClick={onPlay}
        />
      </td>
    </tr>
  );
}

function Mark({ isKept }: { isKept: boolean }) {
  return (
    <span className={isKept ? styles.kept : styles.broken}>
      {isKept ? <CheckIcon size={18} /> : <CloseIcon size={18} />}
      <span className="visually-hidden">{isKept ? 'yes' : 'no'}</span>
    </span>
  );
}
