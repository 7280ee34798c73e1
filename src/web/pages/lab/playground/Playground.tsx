/**
 * The playground: any scenario or shared run, with every fault and setting. A link that no longer replays opens
 * with what still applies, and one whose scenario is unknown leads to search.
 */

import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { type Content, findScenario } from '#/course/parse-content';
import type { ProtocolModule } from '#/engine/contracts';
import { formatCommand } from '#/engine/presentation/format-command';
import { createFormatContext, type FormatContext } from '#/engine/presentation/labels';
import { collapseRepairs } from '#/engine/runs/repair';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import type { LinkFallback } from '#/engine/share-links/adapt-run';
import { type LinkFailure, rejectUnknownScenario } from '#/engine/share-links/open';
import type { RunPayload } from '#/engine/share-links/payload';
import { formatDigest } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { formatTime, type ShareSource } from '#/web/figure';
import { SearchButton } from '#/web/pages/course/SearchButton';
import {
  createShareLink,
  getPositionKey,
  isTooLongToSave,
  loadSavedRun,
  type Player,
  type SavedRun,
  toSavedRun,
} from '#/web/player';
import { Link } from '#/web/router';
import { Button, Notice, NumberField, useEntrySnapshot, useToast } from '#/web/ui';
import { loadPuzzleScenario } from '../puzzle-scenarios';
import { ClusterControls } from './ClusterControls';
import { findClusterScenario } from './cluster-scenario';
import { ExportMenu } from './ExportMenu';
import { FallbackNotice } from './FallbackNotice';
import { openLinkInWorker } from './open-link';
import styles from './Playground.module.css';
import { ScenarioFigure } from './ScenarioFigure';

interface DigestMismatchNoticeProps {
  player: Player | null;
  payload: RunPayload | null;
}

/**
 * Warns if a shared run's digest differs from the link's. A long run is checked once it has been computed
 * that far.
 */
function DigestMismatchNotice({ player, payload }: DigestMismatchNoticeProps) {
  const [isMismatch, setMismatch] = useState(false);
  useEffect(() => {
    setMismatch(false);
    if (!player || !payload) return;
    const { cursor, digest } = payload;
    const compareDigests = () => {
      const { revision, frontier } = player.store.getState();
      if (revision !== 0 || frontier < cursor.index) return;
      unsubscribe();
      setMismatch(formatDigest(player.recording.viewAt(cursor.index).digest) !== digest);
    };
    const unsubscribe = player.store.subscribe(compareDigests);
    compareDigests();
    return unsubscribe;
  }, [player, payload]);
  if (!isMismatch) return null;
  return (
    <Notice tone="warning" title="This run came out differently here" live="polite">
      <p>
        It has the same start and the same steps as the run in the link, but other things happened. The link
        was probably made with another version of Faultline.
      </p>
    </Notice>
  );
}

/** The loaded run. A new object creates a new player. */
export interface LoadedRun {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly payload: RunPayload | null;
  readonly variant: Variant;
  /** Set if this stands in for a link's run that no longer replays. */
  readonly fallback?: LinkFallback;
}

export interface PlaygroundProps {
  content: Content;
  /** A URL hash that names a scenario (`#scenario=…`) or holds a run (`#s=…`). */
  hash: string;
  /** @param scenario Undefined until a run has been opened. */
  renderHeading: (scenario: Scenario | undefined) => ReactNode;
  createShare: (player: Player) => ShareSource;
  /** Stores each run with faults when it reaches its end. */
  savedRuns?: SavedRunStore | undefined;
}

export interface SavedRunStore {
  /** The saved runs by scenario name, oldest first. */
  readonly runs: Readonly<Record<string, readonly SavedRun[]>>;
  save(scenario: string, player: Player): void;
}

const DEFAULT_VARIANT: Variant = {};
const LOAD_FAILURE = 'This scenario could not be loaded. Check your connection and reload the page.';

/** Parses a hash such as `#scenario=raft-figure-8`. */
const parseScenarioHash = (hash: string): string | null =>
  /^#scenario=([a-z0-9-]{1,60})[).,;:!?]*$/.exec(hash)?.[1] ?? null;

export function Playground({
  content,
  hash: urlHash,
  renderHeading,
  createShare,
  savedRuns,
}: PlaygroundProps) {
  const [loadedRun, setLoadedRun] = useState<LoadedRun | null>(null);
  const [player, setPlayer] = useState<Player | null>(null);
  const [error, setError] = useState<Pick<LinkFailure, 'reason' | 'unknownScenario'> | null>(null);
  /** The last hash that has been opened or rejected. */
  const [resolvedHash, setResolvedHash] = useState('');
  const latestRequest = useRef(0);
  const toast = useToast();

  /** Also closes the previous run, which the URL no longer names. */
  const showError = useCallback((next: typeof error) => {
    setError(next);
    setLoadedRun(null);
  }, []);

  const selectScenario = useCallback(
    async (name: string, variant: Variant = DEFAULT_VARIANT) => {
      const requestId = ++latestRequest.current;
      const scenario = findScenario(content, name) ?? (await loadPuzzleScenario(name));
      if (!scenario) return showError(rejectUnknownScenario(name));
      const module = await loadProtocol(scenario.protocol);
      if (requestId !== latestRequest.current) return;
      setError(null);
      setLoadedRun({ scenario, module, payload: null, variant });
    },
    [content, showError],
  );

  const openLink = useCallback(
    async (text: string) => {
      const requestId = ++latestRequest.current;
      const result = await openLinkInWorker(text, content);
      const run = result.ok ? result : result.fallback;
      const module = run && (await loadProtocol(run.scenario.protocol));
      // A newer request has replaced this one.
      if (requestId !== latestRequest.current) return;
      setError(result.ok || run ? null : result);
      if (!run || !module) return setLoadedRun(null);
      const { scenario, payload } = run;
      const variant = payload?.variant ?? DEFAULT_VARIANT;
      setLoadedRun({ scenario, module, payload, variant, ...('description' in run && { fallback: run }) });
    },
    [content],
  );

  const restoredHash = useEntrySnapshot((): string | undefined => {
    if (!player || !loadedRun || isPending) return undefined;
    return createShareLink(player) ?? `#scenario=${loadedRun.scenario.name}`;
  });
  // Prefer the snapshot to the URL, because it includes the changes made after the link was opened.
  const hash = restoredHash ?? urlHash;

  useEffect(() => {
    let isCancelled = false;
    const name = parseScenarioHash(hash);
    (name === null ? openLink(hash) : selectScenario(name))
      .catch(() => isCancelled || showError({ reason: LOAD_FAILURE }))
      .finally(() => isCancelled || setResolvedHash(hash));
    return () => {
      isCancelled = true;
    };
  }, [hash, openLink, selectScenario, showError]);
  // Hide the current run meanwhile, since it could be mistaken for the shared one.
  const isPending = resolvedHash !== hash;

  useAutoSave(player, (finishedPlayer) => savedRuns?.save(finishedPlayer.scenario.name, finishedPlayer));

  function restoreRun(run: SavedRun): void {
    const rejection = player && loadSavedRun(player, run);
    setError(rejection ? { reason: rejection } : null);
  }

  /** An endless run never reaches the end at which others are saved. */
  function saveEndlessRun(): void {
    if (!player) return;
    if (isTooLongToSave(player))
      return toast({ text: 'This run is too long to keep. Press Reset for a shorter run.' });
    if (toSavedRun(player).steps.length === 0) return toast({ text: 'Add a fault or a request first.' });
    savedRuns?.save(player.scenario.name, player);
  }

  const cluster = loadedRun && findClusterScenario(loadedRun.scenario.name);
  const visibleRun = isPending ? null : loadedRun;
  const lesson = content.lessons.find(({ data }) => data.scenario.name === visibleRun?.scenario.name);
  return (
    <div className={styles.playground}>
      <div className={styles.window}>
        <div className={styles.header}>{renderHeading(loadedRun?.scenario)}</div>
        <p role="status" className={styles.loadingStatus}>
          {isPending && 'Opening the run…'}
        </p>
        <DigestMismatchNotice player={player} payload={visibleRun?.payload ?? null} />
        {error && (
          <Notice
            tone="warning"
            title="That run cannot be shown"
            live="assertive"
            actions={!loadedRun && <SearchButton name={error.unknownScenario} />}
          >
            {error.reason}
          </Notice>
        )}
        {visibleRun?.fallback && (
          <FallbackNotice fallback={visibleRun.fallback}>
            {lesson && <Link to={`/learn/${lesson.slug}/`}>Open its lesson</Link>}
          </FallbackNotice>
        )}
        {visibleRun && <RunFigure run={visibleRun} createShare={createShare} onPlayer={setPlayer} />}
        {cluster && (
          <div className={styles.header}>
            <ClusterControls cluster={cluster} scenario={loadedRun.scenario} player={player} />
          </div>
        )}
      </div>
      {visibleRun && (
        <RunTools
          run={visibleRun}
          player={player}
          savedRuns={savedRuns?.runs[visibleRun.scenario.name] ?? []}
          onSeed={(seed) => void selectScenario(visibleRun.scenario.name, { ...visibleRun.variant, seed })}
          onRestore={restoreRun}
          onSave={savedRuns && player?.isEndless ? saveEndlessRun : undefined}
        />
      )}
    </div>
  );
}

interface RunFigureProps extends Pick<PlaygroundProps, 'createShare'> {
  run: LoadedRun;
  onPlayer: (player: Player) => void;
}

function RunFigure({ run: { payload, fallback, ...system }, ...props }: RunFigureProps) {
  return (
    <ScenarioFigure
      key={`${system.scenario.name} ${payload?.digest ?? ''} ${system.variant.seed ?? ''}`}
      {...system}
      {...(payload ? { steps: payload.steps, opening: payload.cursor } : {})}
      {...props}
      isPlayground
    />
  );
}

interface RunToolsProps {
  run: LoadedRun;
  player: Player | null;
  savedRuns: readonly SavedRun[];
  onSeed: (seed: number) => void;
  onRestore: (run: SavedRun) => void;
  onSave: (() => void) | undefined;
}

/** The summary, seed, exports and saved runs, below the figure. */
function RunTools({
  run: { scenario, module, variant },
  player,
  savedRuns,
  onSeed,
  onRestore,
  onSave,
}: RunToolsProps) {
  const context = createFormatContext(scenario, module);
  return (
    <>
      <p className={styles.summary}>{scenario.summary}</p>
      <div className={styles.tools}>
        <NumberField
          label="Seed"
          value={variant.seed ?? scenario.seed}
          min={0}
          max={4_294_967_295}
          onCommit={onSeed}
        />
        <ExportMenu player={player} />
        {onSave && <Button onClick={onSave}>Add to your runs</Button>}
      </div>
      {savedRuns.length > 0 && (
        <section aria-label="Your runs of this scenario">
          <h2>Your runs of this scenario</h2>
          <ol className={styles.savedRuns}>
            {savedRuns.map((run) => (
              <li key={JSON.stringify(run)}>
                <Button variant="quiet" onClick={() => onRestore(run)}>
                  {formatSavedRun(run.steps, context)}
                </Button>
              </li>
            ))}
          </ol>
        </section>
      )}
    </>
  );
}

/** Names a run by its first commands. */
function formatSavedRun(allSteps: SavedRun['steps'], context: FormatContext): string {
  const steps = collapseRepairs(allSteps, context.scenario);
  const names = steps
    .slice(0, 4)
    .map((step) => `${formatCommand(step.command, context)} at ${formatTime(step.at)}`);
  return names.join(', ') + (steps.length > 4 ? ` and ${steps.length - 4} more` : '');
}

/** Calls `save` when a run with at least one command reaches its end. */
function useAutoSave(player: Player | null, save: (player: Player) => void): void {
  const latestSave = useRef(save);
  useEffect(() => {
    latestSave.current = save;
  });
  useEffect(() => {
    if (!player) return;
    let lastSavedKey = '';
    return player.store.subscribe((state) => {
      const { isComplete, index, frontier } = state;
      const positionKey = getPositionKey(state);
      if (!isComplete || index < frontier || positionKey === lastSavedKey) return;
      lastSavedKey = positionKey;
      if (player.recording.steps.length > 0) latestSave.current(player);
    });
  }, [player]);
}
