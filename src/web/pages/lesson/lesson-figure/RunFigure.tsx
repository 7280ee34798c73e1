/** A figure of a lesson, with a share menu and the learner's saved runs. */

import { useEffect, useMemo } from 'react';
import { formatCommand } from '#/engine/presentation/format-command';
import { collapseRepairs } from '#/engine/runs/repair';
import { Figure, type FigureProps, formatTime } from '#/web/figure';
import { loadSavedRun, type Player } from '#/web/player';
import type { SavedRun } from '#/web/progress/answer';
import { useSavedRuns } from '#/web/progress/use-progress';
import { Button, useToast } from '#/web/ui';
import { useLesson } from '../LessonContext';
import { createShareSource } from '../players/share-source';
import styles from './RunFigure.module.css';

/** Lists the learner's saved runs, newest first, each with a replay button. */
function SavedRuns({ player, runs }: { player: Player; runs: readonly SavedRun[] }) {
  const { scenario } = player;
  const toast = useToast();
  const getKnobLabel = (id: string) => scenario.knobs.find((knob) => knob.id === id)?.label ?? id;
  return (
    <ol reversed aria-label="Saved runs" className={styles.savedRuns}>
      {[...runs].reverse().map((run) => (
        <li key={JSON.stringify(run)}>
          {[
            ...Object.entries(run.knobs ?? {}).map(([id, value]) => `${getKnobLabel(id)}: ${value}`),
            ...collapseRepairs(run.steps, scenario).map(
              (step) => `${formatCommand(step.command, player)} at ${formatTime(step.at)}`,
            ),
          ].join(', ')}{' '}
          <Button
            variant="quiet"
            onClick={() => {
              const error = loadSavedRun(player, run);
              if (error === null) player.play();
              else toast({ text: error });
            }}
          >
            Play again
          </Button>
        </li>
      ))}
    </ol>
  );
}

export interface RunFigureProps extends Omit<FigureProps, 'run' | 'share' | 'savedRuns'> {
  player: Player;
}

export function RunFigure({ player, ...rest }: RunFigureProps) {
  const { playback, base } = useLesson();
  useEffect(() => playback.add(player), [playback, player]);
  const share = useMemo(() => createShareSource(player, base), [player, base]);
  const runs = useSavedRuns()[player.scenario.name] ?? [];
  const savedRuns = runs.length > 0 && <SavedRuns player={player} runs={runs} />;
  return <Figure run={player} share={share} savedRuns={savedRuns} {...rest} />;
}
