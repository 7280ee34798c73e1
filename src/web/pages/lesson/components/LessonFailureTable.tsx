/** The failure table in a lesson's text, with the lesson's switches. Its runs play in a figure below it. */

import { useRef } from 'react';
import { LazyFailureTable, RunProvider, useHasBeenVisible, useStateOfRun } from '#/web/figure';
import { Switch } from '#/web/ui';
import { useLesson } from '../LessonContext';
import { InlineFigure, revealFigure } from '../lesson-figure/InlineFigure';
import { usePlayer } from '../players/use-player';
import styles from './LessonFailureTable.module.css';

export function LessonFailureTable() {
  const { data, module } = useLesson();
  const { scenario } = data;
  const player = usePlayer({ scenario, module });
  useStateOfRun(player, (state) => state.revision);
  const ref = useRef<HTMLDivElement>(null);
  const tableRef = useRef<HTMLDivElement>(null);
  const isVisible = useHasBeenVisible(tableRef);
  const switches = scenario.knobs.filter(({ kind, advanced }) => kind === 'switch' && !advanced);
  return (
    <div ref={ref} className={styles.container} data-part="lesson-failure-table">
      <div className={styles.switches}>
        {switches.map(({ id, label }) => (
          <Switch
            key={id}
            label={label}
            checked={player.getKnob(id) === true}
            onChange={(isOn) => player.setKnobs({ [id]: isOn })}
          />
        ))}
      </div>
      <div ref={tableRef}>
        <RunProvider value={player}>
          <LazyFailureTable isActive={isVisible} onPlay={() => revealFigure(ref.current)} />
        </RunProvider>
      </div>
      <div data-wide="">
        <InlineFigure player={player} hide={['controls']} label="A run of the failure table" />
      </div>
    </div>
  );
}
