import { Button, Notice } from '#/web/ui';
import { downloadProgress } from './ProgressWarning';
import { useSavedRuns } from './use-progress';

const MAX_LISTED_NAMES = 5;

/** Tells the learner about saved runs that no page lists, because their scenario is gone. */
export function UnknownRunsNotice({ isKnown }: { isKnown: (scenarioName: string) => boolean }) {
  const names = Object.entries(useSavedRuns()).flatMap(([name, runs]) =>
    runs.length > 0 && !isKnown(name) ? `“${name}”` : [],
  );
  if (names.length === 0) return null;
  return (
    <Notice
      title="Some of your saved runs can’t be played"
      actions={<Button onClick={downloadProgress}>Export my progress</Button>}
    >
      <p>
        They belong to scenarios that this version of Faultline doesn’t have:{' '}
        {names.slice(0, MAX_LISTED_NAMES).join(', ')}
        {names.length > MAX_LISTED_NAMES && ` and ${names.length - MAX_LISTED_NAMES} more`}. The runs are
        still part of your progress.
      </p>
    </Notice>
  );
}
