/** Lists the runs of a scenario that the Lab of 1.x or 2.0 has saved. A run is now kept as a link. */

import { linkSavedRun } from '#/course/lab/link-saved-run';
import { formatCommand } from '#/engine/presentation/format-command';
import { createFormatContext, type FormatContext } from '#/engine/presentation/labels';
import { collapseRepairs } from '#/engine/runs/repair';
import { capitalize, formatTime } from '#/engine/text';
import { useSavedRuns } from '#/web/progress';
import type { SavedRun } from '#/web/progress/answer';
import { Button, useToast } from '#/web/ui';
import styles from './LabRun.module.css';
import type { OpenedRun } from './LinkedLab';

const MAX_NAMED_STEPS = 4;

function formatSavedRun(run: SavedRun, context: FormatContext): string {
  const steps = collapseRepairs(run.steps, context.scenario);
  const names = steps
    .slice(0, MAX_NAMED_STEPS)
    .map(({ command, at }) => `${formatCommand(command, context)} at ${formatTime(at)}`);
  return (
    capitalize(names.join(', ')) +
    (steps.length > names.length ? ` and ${steps.length - names.length} more` : '')
  );
}

export function SavedRuns({ scenario, module }: OpenedRun) {
  const runs = useSavedRuns()[scenario.name] ?? [];
  const toast = useToast();
  if (runs.length === 0) return null;

  function open(run: SavedRun): void {
    const hash = linkSavedRun(scenario, module, run);
    if (hash === null)
      return toast({ text: 'This run has too many steps to open. It stays in your progress file.' });
    location.assign(hash);
  }

  return (
    <section aria-label="Your saved runs">
      <h2>Your saved runs</h2>
      <ol className={styles.savedRuns}>
        {runs.map((run) => (
          <li key={JSON.stringify(run)}>
            <Button variant="quiet" onClick={() => open(run)}>
              {formatSavedRun(run, createFormatContext(scenario, module))}
            </Button>
          </li>
        ))}
      </ol>
    </section>
  );
}
