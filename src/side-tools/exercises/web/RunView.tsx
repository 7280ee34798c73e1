/** The Run tab: the debugger, or the live figure while the learner adds faults. */

import { useEffect, useEffectEvent, useState } from 'react';
import { formatCount } from '#/engine/text';
import { Figure, useStateOfRun } from '#/web/figure';
import type { Player } from '#/web/player';
import { InlineCode } from '#/web/question/InlineCode';
import { Button, ChevronLeftIcon, CrashIcon, Notice } from '#/web/ui';
import type { ExerciseRun } from '../model/exercise-run';
import { createExercisePlayer } from './create-exercise-player';
import { Debugger } from './debugger/Debugger';
import { isFault } from './debugger/trace-queries';
import styles from './Exercise.module.css';
import { runCode } from './exercise-client';
import { type CodeRunner, getErrorMessage, type ShownRun } from './use-code-runner';

const TITLES: Record<ShownRun['origin'], string> = {
  failure: 'The smallest failing run',
  'fault-free': 'A run without faults',
  link: 'The run from the link',
  edited: 'A run with your faults',
};

export const getNodeName = ({ exercise }: ShownRun, node: string): string =>
  exercise.nodes.find(({ id }) => id === node)?.label ?? node;

/** Returns the run with the faults that the player has now. */
export const getEditedRun = ({ run }: ShownRun, player: Player): ExerciseRun => ({
  ...run,
  steps: player.userCommands(),
});

function RunError({ message }: { message: string }) {
  return (
    <Notice tone="error" live="polite" title="The run can’t be shown">
      <p>
        <InlineCode text={message} />
      </p>
    </Notice>
  );
}

/** The live figure. After each try, its caption says which of the faults cause the result. */
function RunFigure({ slug, shown, player }: { slug: string; shown: ShownRun; player: Player }) {
  const endedRevision = useStateOfRun(player, (s) => (s.hasEnded ? s.revision : null));
  const [cause, setCause] = useState('');
  useEffect(() => {
    setCause('');
    if (endedRevision === null || player.result().status === 'ok') return;
    const controller = new AbortController();
    const { steps } = getEditedRun(shown, player);
    runCode(
      'explain',
      { slug, source: shown.source, run: shown.run, steps },
      { signal: controller.signal },
    ).then(
      setCause,
      // The result stands without its cause.
      () => {},
    );
    return () => controller.abort();
  }, [endedRevision, slug, shown, player]);
  return (
    <Figure
      run={player}
      className={styles.figure}
      label="A run of the code"
      hide={['knobs', 'controls']}
      caption={<span role="status">{cause || '\u00a0'}</span>}
    />
  );
}

interface Props {
  slug: string;
  runner: CodeRunner;
  /** The code in the editor. */
  source: string;
  isOneColumn: boolean;
  /** The live figure's player, if it is open. */
  player: Player | null;
  onPlayerChange: (player: Player | null) => void;
}

function ShownRunView({
  slug,
  runner,
  source,
  isOneColumn,
  player,
  onPlayerChange,
  shown,
}: Props & { shown: ShownRun }) {
  const [isFigureOpen, setIsFigureOpen] = useState(false);
  const [error, setError] = useState<string | null>(null);

  const openFigure = useEffectEvent(async (signal: AbortSignal) => {
    const onError = (cause: unknown) => signal.aborted || setError(getErrorMessage(cause));
    try {
      const created = await createExercisePlayer({ slug, ...shown, signal, onError });
      signal.throwIfAborted();
      signal.addEventListener('abort', () => {
        created.destroy();
        onPlayerChange(null);
      });
      created.seek(shown.trace.steps[runner.position.cursor]?.at ?? 0);
      onPlayerChange(created);
    } catch (cause) {
      onError(cause);
    }
  });
  useEffect(() => {
    if (!isFigureOpen) return;
    const lifetime = new AbortController();
    void openFigure(lifetime.signal);
    return () => lifetime.abort();
  }, [isFigureOpen]);

  function closeFigure(): void {
    setIsFigureOpen(false);
    setError(null);
    const run = player && getEditedRun(shown, player);
    if (run && JSON.stringify(run.steps) !== JSON.stringify(shown.run.steps))
      void runner.show('edited', shown.source, run, player.store.getState().index);
  }

  const size = [
    ...(shown.run.calls.length > 0 ? [formatCount(shown.run.calls.length, 'call')] : []),
    ...(shown.run.steps.length > 0 ? [formatCount(shown.trace.steps.filter(isFault).length, 'fault')] : []),
  ];
  // One button for both directions, so that it keeps the focus.
  const heading = (
    <div className={styles.runHeading}>
      <h2>{isFigureOpen ? 'Add faults by hand' : TITLES[shown.origin]}</h2>
      {shown.source !== source && <span className={styles.note}>of your earlier code</span>}
      {shown.source === source && !isFigureOpen && (
        <span className={styles.note} data-size="">
          {size.join(', ')}
        </span>
      )}
      <Button
        variant="quiet"
        icon={isFigureOpen ? <ChevronLeftIcon size={16} /> : <CrashIcon size={16} />}
        onClick={isFigureOpen ? closeFigure : () => setIsFigureOpen(true)}
      >
        {isFigureOpen ? 'Step through this run' : 'Add faults'}
      </Button>
    </div>
  );

  return (
    <div className={styles.run}>
      {heading}
      {error && <RunError message={error} />}
      {isFigureOpen ? (
        player && <RunFigure slug={slug} shown={shown} player={player} />
      ) : (
        <Debugger
          trace={shown.trace}
          nodes={shown.exercise.nodes}
          source={shown.source}
          isSourceInView={!isOneColumn && shown.source === source}
          cursor={runner.position.cursor}
          onSeek={runner.seek}
          onShowFrame={runner.showFrame}
          getName={(node) => getNodeName(shown, node)}
        />
      )}
    </div>
  );
}

export function RunView({ onRun, ...props }: Props & { onRun: () => void }) {
  const { shown, isLoading, runError } = props.runner;
  if (shown) return <ShownRunView key={shown.id} {...props} shown={shown} />;
  if (runError) return <RunError message={runError} />;
  return (
    <div className={styles.noRun}>
      <p>
        {isLoading
          ? 'Running the code…'
          : 'A run of the code appears here. You can step through it line by line.'}
      </p>
      {!isLoading && <Button onClick={onRun}>Run the code</Button>}
    </div>
  );
}
