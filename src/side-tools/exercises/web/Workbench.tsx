/** The interactive part of a workspace: the editor, the test, the hints and the run. */

import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import type { Player } from '#/web/player';
import { getExerciseProgress, getProgressStore, type Progress } from '#/web/progress';
import { Link, useHash } from '#/web/router';
import { Button, CopyButton, getPanelProps, Menu, Notice, useToast } from '#/web/ui';
import { getFaultFreeRun } from '../model/exercise-run';
import { decodeSharedCode, encodeSharedCode, LINK_PREFIX, type SharedCode } from '../model/link';
import { getApiMembers } from '../model/node-api';
import { CodeEditor } from './CodeEditor';
import { type CatalogEntry, catalog } from './catalog';
import { findNextStepOfLine, getCodeMarks } from './debugger/trace-queries';
import { EarlierDrafts } from './EarlierDrafts';
import styles from './Exercise.module.css';
import { Hints } from './Hints';
import { Pane, TABS_ID, type View } from './Pane';
import { getEditedRun, getNodeName, RunView } from './RunView';
import { listStartingPoints, recordSolutionView, type StartingPoint } from './starting-points';
import { type NextExercise, TestReport } from './TestReport';
import { UnsavedNotice } from './UnsavedNotice';
import { useCodeRunner } from './use-code-runner';
import { useDraft } from './use-draft';

interface Props {
  entry: CatalogEntry;
  allProgress: Progress;
  view: View;
  isOneColumn: boolean;
  onViewChange: (view: View) => void;
}

/** Returns the code in the URL, a message if the link is damaged, or null if there is none. */
function useSharedCode(): [SharedCode | string | null, close: () => void] {
  const hash = useHash();
  const [link, setLink] = useState('');
  // Other hashes, such as the skip link's, leave the page as it is.
  if (hash !== link && (hash === '' || hash.startsWith(LINK_PREFIX))) setLink(hash);
  function close(): void {
    history.replaceState(history.state, '', location.pathname + location.search);
    setLink('');
    dispatchEvent(new HashChangeEvent('hashchange'));
  }
  return [useMemo(() => (link ? decodeSharedCode(link) : null), [link]), close];
}

/** Returns the next stage, or the next unsolved exercise, if there is one. */
function findNext(entry: CatalogEntry, progress: Progress): NextExercise | undefined {
  const next = catalog
    .slice(catalog.indexOf(entry) + 1)
    .find(({ slug }) => entry.stage !== null || !getExerciseProgress(progress, slug).isSolved);
  if (!next) return undefined;
  return {
    slug: next.slug,
    title: `${next.stage ? `${entry.stage ? '' : 'Raft, '}stage ${next.stage}, ` : ''}${next.exercise.title}`,
  };
}

interface ResetProps {
  startingPoints: readonly StartingPoint[];
  draft: ReturnType<typeof useDraft>;
}

function startFrom({ source, reveals }: StartingPoint, draft: ResetProps['draft']): void {
  if (reveals) recordSolutionView(reveals, getProgressStore());
  draft.replace(source);
}

/** Offers the two ways into a stage to a learner who has no code of the stage before it. */
function SkippedStageNotice({ startingPoints, draft, progress }: ResetProps & { progress: Progress }) {
  const [opening, reference] = startingPoints;
  const previous = reference?.reveals;
  if (!previous || draft.source !== opening?.source) return null;
  if (getExerciseProgress(progress, previous.slug).drafts.length > 0) return null;
  return (
    <Notice
      title={`This stage builds on stage ${previous.stage}`}
      actions={<Button onClick={() => startFrom(reference, draft)}>Start from our solution</Button>}
    >
      <p>
        <Link to={`/exercises/${previous.slug}/`}>{`Do stage ${previous.stage} first`}</Link>, paste your
        code, or start from ours. If you hand in an earlier stage, your teacher sees that you opened our
        solution.
      </p>
    </Notice>
  );
}

function ResetButtons({ startingPoints, draft }: ResetProps) {
  const starter = (startingPoints[0] as StartingPoint).source;
  const items = startingPoints.map((point) => ({
    id: point.title,
    label: point.title,
    onSelect: () => startFrom(point, draft),
  }));
  return (
    <>
      {items.length > 1 && <Menu label="Start from" variant="quiet" items={items} />}
      {draft.canUndoReplace ? (
        <Button variant="quiet" onClick={draft.undoReplace}>
          Undo {draft.source === starter ? 'reset' : 'replace'}
        </Button>
      ) : (
        items.length === 1 && (
          <Button
            variant="quiet"
            unavailable={draft.source === starter}
            onClick={() => draft.replace(starter)}
          >
            Reset code
          </Button>
        )
      )}
    </>
  );
}

export function Workbench({ entry, allProgress, view, isOneColumn, onViewChange }: Props) {
  const { slug, exercise } = entry;
  const progress = getExerciseProgress(allProgress, slug);
  const startingPoints = listStartingPoints(entry, allProgress);
  const draft = useDraft(slug, (startingPoints[0] as StartingPoint).source, progress);
  const runner = useCodeRunner(entry);
  const { status, shown, position } = runner;
  const [player, setPlayer] = useState<Player | null>(null);
  const [link, closeLink] = useSharedCode();
  const shared = typeof link === 'string' ? null : link;
  const source = shared?.source ?? draft.source;

  /** Code from a link runs only on request, also in a copy. */
  const mayAutoRun = useRef(true);
  const openLink = useEffectEvent(() => {
    runner.clear();
    if (link === null) return;
    mayAutoRun.current = false;
    onViewChange('code');
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: each link replaces the code on screen.
  useEffect(() => openLink(), [link]);

  const fillRunTab = useEffectEvent(() => {
    if (mayAutoRun.current && !shown && !runner.isLoading && status.state !== 'testing')
      void runner.show('fault-free', source);
  });
  useEffect(() => {
    if (view === 'run') fillRunTab();
  }, [view]);

  function showRun(...args: Parameters<typeof runner.show>): void {
    void runner.show(...args);
    onViewChange('run');
  }

  const result = status.state === 'finished' && status.source === source ? status.result : null;
  const hasPassed = result?.verdict === 'passed';
  const isTesting = status.state === 'testing';

  async function test(): Promise<void> {
    const outcome = await runner.test(source);
    if (outcome?.verdict === 'passed' && !shared) getProgressStore().savePassingDraft(slug, source);
    if (outcome?.verdict === 'failed' && !isOneColumn) onViewChange('run');
  }

  function createLink(): string | null {
    // Faults are recorded by event number, so they only fit the code that they were made with.
    const shownRun = shown?.source === source && (player ? getEditedRun(shown, player) : shown.run);
    const run = shownRun || shared?.run || getFaultFreeRun(exercise);
    const fragment = encodeSharedCode({ source, run });
    return fragment && location.origin + location.pathname + fragment;
  }

  const isDebugging = shown?.source === source && !player && (view === 'run' || isOneColumn);
  const marks = useMemo(
    () =>
      isDebugging
        ? getCodeMarks(shown.trace, position.cursor, (node) => getNodeName(shown, node), position.frame)
        : null,
    [isDebugging, shown, position],
  );
  const toast = useToast();
  function goToLine(line: number): void {
    const step = shown && findNextStepOfLine(shown.trace, position.cursor, line);
    if (step !== null) runner.seek(step);
    else toast({ text: `Line ${line} has no effect in this run, such as a message, a write or a timer.` });
  }
  const { newerDraft } = draft;

  const testLabel = hasPassed ? 'Test more' : 'Test';
  return (
    <>
      <Pane name="hints" view={view}>
        <Hints entry={entry} progress={progress} />
      </Pane>

      <section className={styles.workbench} aria-label={shared ? 'Shared code' : 'Your code'}>
        <div className={styles.code} {...(isOneColumn && getPanelProps(TABS_ID, 'code', view))}>
          {typeof link === 'string' && (
            <Notice
              tone="error"
              live="assertive"
              title="The link could not be opened"
              actions={<Button onClick={closeLink}>Close</Button>}
            >
              <p>{link}</p>
            </Notice>
          )}
          {shared && (
            <Notice
              title="This code came with the link"
              actions={
                <>
                  <Button onClick={() => showRun('link', shared.source, shared.run)}>Show its run</Button>
                  <Button
                    onClick={() => {
                      draft.saveCopy(shared.source);
                      closeLink();
                    }}
                  >
                    Edit a copy
                  </Button>
                  <Button variant="quiet" onClick={closeLink}>
                    Back to my code
                  </Button>
                </>
              }
            >
              <p>It runs only when you ask. Your own drafts stay as they are.</p>
            </Notice>
          )}
          {!shared && newerDraft && (
            <Notice
              live="polite"
              title="There is a newer draft from another tab or a file"
              actions={<Button onClick={() => draft.replace(newerDraft.source)}>Open it</Button>}
            >
              <p>Both versions are kept.</p>
            </Notice>
          )}
          {!shared && (
            <SkippedStageNotice startingPoints={startingPoints} draft={draft} progress={allProgress} />
          )}
          {draft.isUnsaved && <UnsavedNotice slug={slug} source={draft.source} onRetry={draft.save} />}
          <CodeEditor
            key={shared ? 'shared' : 'own'}
            className={styles.editor}
            label={shared ? 'Shared code' : 'Your code. Press Escape and then Tab to leave.'}
            value={source}
            api={getApiMembers(exercise)}
            errorLine={result && result.verdict !== 'passed' ? result.line : null}
            marks={marks}
            onSubmit={() => void test()}
            {...(isDebugging && { onSelectLine: goToLine })}
            {...(!shared && { onChange: draft.edit })}
          />
        </div>
        <div className={styles.verdict} data-verdict={result?.verdict}>
          <div className={styles.test}>
            <Button variant="primary" onClick={isTesting ? runner.stop : () => void test()}>
              {isTesting ? 'Stop' : testLabel}
            </Button>
            <span className={styles.shortcut}>Ctrl + Enter</span>
          </div>
          <TestReport status={status} source={source} next={findNext(entry, allProgress)} />
          <div className={styles.actions}>
            {result?.verdict === 'failed' &&
              !runner.isLoading &&
              (view !== 'run' || shown?.run !== result.run) && (
                <Button
                  onClick={() => {
                    if (shown?.run !== result.run) void runner.show('failure', source, result.run);
                    onViewChange('run');
                    // This button is about to be removed.
                    document.getElementById(`${TABS_ID}-run`)?.focus();
                  }}
                >
                  Debug
                </Button>
              )}
            <Button variant="quiet" onClick={() => showRun('fault-free', source)}>
              Run without faults
            </Button>
            <CopyButton
              key={source}
              variant="quiet"
              text={createLink}
              successMessage="Link copied. It has this code and its run."
              failureMessage="This code and run are too long for a link."
            >
              Copy link
            </CopyButton>
            {!shared && (
              <>
                <ResetButtons startingPoints={startingPoints} draft={draft} />
                <EarlierDrafts slug={slug} progress={progress} source={source} onOpen={draft.replace} />
              </>
            )}
          </div>
        </div>
      </section>
      <Pane name="run" view={view}>
        <RunView
          slug={slug}
          runner={runner}
          source={source}
          isOneColumn={isOneColumn}
          player={player}
          onPlayerChange={setPlayer}
          onRun={() => showRun('fault-free', source)}
        />
      </Pane>
    </>
  );
}
