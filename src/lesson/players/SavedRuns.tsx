/** The runs that somebody has made in a scenario, newest first, each to be played again. */

import { commandWords, timeText } from '#/figure';
import type { Player } from '#/player';
import { Button } from '#/ui';
import type { KeptRun } from '../questions/answer';
import { replay } from './kept-run';

export function SavedRuns({ player, runs }: { player: Player; runs: readonly KeptRun[] }) {
  const { scenario } = player;
  const label = (id: string) => scenario.knobs.find((knob) => knob.id === id)?.label ?? id;
  return (
    <ol reversed>
      {[...runs].reverse().map((run) => (
        <li key={JSON.stringify(run)}>
          {[
            ...Object.entries(run.knobs ?? {}).map(([id, value]) => `${label(id)}: ${value}`),
            ...run.steps.map((step) => `${commandWords(step.command, scenario)} at ${timeText(step.at)}`),
          ].join(', ')}{' '}
          <Button
            variant="quiet"
            onClick={() => {
              if (replay(player, run) === null) player.play();
            }}
          >
            Play again
          </Button>
        </li>
      ))}
    </ol>
  );
}
