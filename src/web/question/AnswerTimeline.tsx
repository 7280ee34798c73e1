import { useMemo } from 'react';
import { readDefaultDiagram } from '#/course/puzzles/default-diagram';
import { listScriptedBars } from '#/course/puzzles/fault-bars';
import { getStartUs } from '#/course/puzzles/fault-spans';
import { Judge } from '#/course/puzzles/judge';
import type { Chart } from '#/course/schema/puzzle';
import type { Micros } from '#/engine/sim';
import type { Player } from '#/web/player';
import { RunChart } from '#/web/puzzle/chart/RunChart';
import { usePlayhead } from '#/web/puzzle/playback/use-playhead';
import { PlayerProvider } from '#/web/stage/player-context';
import { Timeline } from '#/web/timeline/Timeline';

/** More rows would leave a phone no room for the stage. The lanes show the faults too. */
const MAX_FAULT_ROWS = 2;

interface AnswerTimelineProps {
  player: Player;
  chart: Chart | undefined;
  /** Where playback ends, or null for the end of the run. */
  stopUs: Micros | null;
  /** Draws only as far as the run has played. */
  isResultPending: boolean;
}

/** The timeline of an answered question's run: its chart, or else lanes. */
export function AnswerTimeline({ player, chart, stopUs, isResultPending }: AnswerTimelineProps) {
  const playhead = usePlayhead(player, stopUs);
  const { history, diagram, faults } = useMemo(() => {
    const { scenario, module } = player;
    const run = player.finishedRun();
    const { history, trace, view } = run;
    const judge = new Judge(scenario, module, run, true);
    return {
      history,
      diagram: chart ? undefined : readDefaultDiagram({ scenario, module, trace, view, judge }),
      faults: listScriptedBars(scenario, module, trace),
    };
  }, [player, chart]);
  const axis = { from: getStartUs(player.scenario), to: playhead.end, unit: 'time' } as const;
  const played = faults.filter(({ span }) => span.fromUs <= axis.to);
  return (
    <PlayerProvider value={player}>
      <Timeline
        axis={axis}
        playhead={playhead}
        extent={isResultPending ? 'played' : 'whole'}
        diagram={diagram}
        chart={
          chart && (
            <RunChart
              chart={chart}
              untilUs={axis.to}
              history={isResultPending ? undefined : history}
              isPreview={false}
            />
          )
        }
        faults={diagram && played.length > MAX_FAULT_ROWS ? [] : played}
      />
    </PlayerProvider>
  );
}
