/**
 * The sandbox: any scenario or shared run, with every fault and setting. An invalid link gets an explanation
 * and, if possible, a fallback.
 */

import { useCallback, useEffect, useRef, useState } from 'react';
import { listScenarios, type ScenarioListing } from '#/course/list-scenarios';
import { type Catalogue, findScenario } from '#/course/parse-catalogue';
import { formatCommand, formatTime } from '#/figure';
import { createShareLink, loadSavedRun, type Player, type SavedRun } from '#/player';
import type { ProtocolModule } from '#/protocols';
import { branchToScenario, serializeScenario } from '#/scenario/branch-to-scenario';
import { MAX_STEPS } from '#/scenario/link/constants';
import { type LinkFallback, rejectUnknownScenario } from '#/scenario/link/open';
import type { RunPayload } from '#/scenario/link/payload';
import { loadProtocol } from '#/scenario/protocol';
import type { Scenario, Variant } from '#/scenario/schema/scenario';
import { formatDigest } from '#/sim';
import {
  Button,
  ButtonRow,
  CopyButton,
  CopyIcon,
  cx,
  LinkIcon,
  Notice,
  NumberField,
  Select,
  TextField,
  useEntrySnapshot,
} from '#/ui';
import { ExportMenu } from './ExportMenu';
import { openLinkInWorker } from './open-link';
import styles from './Sandbox.module.css';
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
      const { recordingId, frontier } = player.store.getState();
      if (recordingId !== 0 || frontier < cursor.index) return;
      unsubscribe();
      setMismatch(formatDigest(player.recording.viewAt(0, cursor.index).digest) !== digest);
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
        was probably made with another version of the lab.
      </p>
    </Notice>
  );
}

/** Creates a select option. A lesson's scenario is prefixed with the lesson number. */
const toOption = ({ scenario: { name, title }, lesson }: ScenarioListing) => ({
  value: name,
  label: lesson === null ? title : `${lesson}. ${title}`,
  group: lesson === null ? 'More systems' : 'From the lessons',
});

/** The loaded run. A new object creates a new player. */
export interface LoadedRun {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly payload: RunPayload | null;
  readonly variant: Variant;
}

export interface SandboxProps {
  /** The system that the page is prerendered with. */
  initialSystem: { readonly scenario: Scenario; readonly module: ProtocolModule };
  catalogue: Catalogue;
  /** The URL hash, which is empty in the first render. */
  hash: string;
  /** Stores each run with faults when it reaches its end. */
  savedRuns?: SavedRunStore | undefined;
}

export interface SavedRunStore {
  /** The saved runs by scenario name, oldest first. */
  readonly runs: Readonly<Record<string, readonly SavedRun[]>>;
  save(scenario: string, player: Player): void;
}

const DEFAULT_VARIANT: Variant = {};

/** Parses a hash such as `#scenario=raft-figure-8`. */
const parseScenarioHash = (hash: string): string | null =>
  /^#scenario=([a-z0-9-]{1,60})$/.exec(hash)?.[1] ?? null;

function getUnknownScenarioError(
  name: string,
  catalogue: Catalogue,
): { reason: string; fallback: null } | null {
  const rejection = rejectUnknownScenario(name, catalogue);
  return rejection.ok ? null : { reason: rejection.reason, fallback: null };
}

export function Sandbox({ initialSystem, catalogue, hash: urlHash, savedRuns }: SandboxProps) {
  const [loadedRun, setLoadedRun] = useState<LoadedRun>({
    ...initialSystem,
    payload: null,
    variant: DEFAULT_VARIANT,
  });
  const [initialRun] = useState(loadedRun);
  const [player, setPlayer] = useState<Player | null>(null);
  const [error, setError] = useState<{ reason: string; fallback: LinkFallback | null } | null>(null);
  const [pastedLink, setPastedLink] = useState('');
  const [isOpening, setOpening] = useState(false);
  /** The last hash that has been opened or rejected. */
  const [resolvedHash, setResolvedHash] = useState('');
  const latestRequest = useRef(0);

  const selectScenario = useCallback(
    async (name: string, variant: Variant = DEFAULT_VARIANT, warning?: string) => {
      const requestId = ++latestRequest.current;
      setOpening(false);
      const scenario = findScenario(catalogue, name);
      if (!scenario) return setError(getUnknownScenarioError(name, catalogue));
      const module = await loadProtocol(scenario.protocol);
      if (requestId !== latestRequest.current) return;
      setError(warning === undefined ? null : { reason: warning, fallback: null });
      setLoadedRun({ scenario, module, payload: null, variant });
    },
    [catalogue],
  );

  const openLink = useCallback(
    async (text: string) => {
      const requestId = ++latestRequest.current;
      setOpening(true);
      const result = await openLinkInWorker(text, catalogue);
      // A newer request has replaced this one.
      if (requestId !== latestRequest.current) return;
      setOpening(false);
      if (!result.ok && result.code === 'too old' && result.fallback) {
        const warning = `${result.reason} Here is the scenario from its beginning.`;
        return selectScenario(result.fallback.scenario.name, DEFAULT_VARIANT, warning);
      }
      if (!result.ok) return setError(result);
      const { scenario, module, payload } = result;
      setError(null);
      setLoadedRun({ scenario, module, payload, variant: payload.variant ?? DEFAULT_VARIANT });
    },
    [catalogue, selectScenario],
  );

  const defaultHash = useRef<string | null>(null);
  useEffect(() => {
    defaultHash.current ??= player && createShareLink(player);
  }, [player]);
  const restoredHash = useEntrySnapshot((): string | null | undefined => {
    if (!player || isPending) return undefined;
    const runHash = createShareLink(player) ?? `#scenario=${loadedRun.scenario.name}`;
    // The default run is prerendered and needs no snapshot.
    return loadedRun === initialRun && runHash === defaultHash.current ? null : runHash;
  });
  // Prefer the snapshot to the URL, because it includes the changes made after the link was opened.
  const hash = restoredHash ?? urlHash;

  const hasRunInHash = parseScenarioHash(hash) !== null || hash.includes('s=');
  useEffect(() => {
    if (!hasRunInHash) return;
    let isCancelled = false;
    const name = parseScenarioHash(hash);
    void (name === null ? openLink(hash) : selectScenario(name)).finally(
      () => isCancelled || setResolvedHash(hash),
    );
    return () => {
      isCancelled = true;
    };
  }, [hasRunInHash, hash, openLink, selectScenario]);
  // Hide the current run meanwhile, since it could be mistaken for the shared one.
  const isPending = hasRunInHash && resolvedHash !== hash;

  async function openFallback({ scenario, payload }: LinkFallback): Promise<void> {
    setError(null);
    const module = await loadProtocol(scenario.protocol);
    setLoadedRun({ scenario, module, payload, variant: payload?.variant ?? DEFAULT_VARIANT });
  }

  useAutoSave(player, (finishedPlayer) => savedRuns?.save(loadedRun.scenario.name, finishedPlayer));

  function restoreRun(run: SavedRun): void {
    const rejection = player && loadSavedRun(player, run);
    setError(rejection ? { reason: rejection, fallback: null } : null);
  }

  const { scenario, module, variant, payload } = loadedRun;
  const getLink = () => {
    const linkHash = player && createShareLink(player);
    return linkHash && `${window.location.href.split('#')[0]}${linkHash}`;
  };
  const getScenarioJson = () => {
    if (!player) return null;
    const { branch } = player.store.getState();
    return serializeScenario(branchToScenario(scenario, player.variant, player.recording.branch(branch)));
  };

  const scenarioRuns = savedRuns?.runs[scenario.name] ?? [];
  return (
    <div className={styles.sandbox}>
      <div className={cx(styles.header, isPending && styles.pending)} data-part="run-header">
        <Select
          label="Scenario"
          value={scenario.name}
          options={listScenarios(catalogue, scenario.name).map(toOption)}
          onChange={(name) => void selectScenario(name)}
        />
        <NumberField
          label="Seed"
          value={variant.seed ?? scenario.seed}
          min={0}
          max={4_294_967_295}
          onCommit={(seed) => void selectScenario(scenario.name, { ...variant, seed })}
        />
        <CopyButton
          icon={<LinkIcon />}
          text={getLink}
          successMessage="Link copied. It opens this run."
          failureMessage={`This run is too long: a link holds at most ${MAX_STEPS} steps. Copy it as a scenario instead.`}
        >
          Copy link to this run
        </CopyButton>
        <CopyButton
          icon={<CopyIcon />}
          text={getScenarioJson}
          successMessage="Copied: the run as a scenario, in JSON."
        >
          Copy as scenario
        </CopyButton>
        <ExportMenu player={player} />
      </div>
      <p role="status" className={styles.loadingStatus}>
        {(isOpening || isPending) && 'Opening the run from the link…'}
      </p>
      <DigestMismatchNotice player={player} payload={payload} />
      {error && (
        <Notice tone="warning" title="That run cannot be shown" live="assertive">
          {error.reason}
          {error.fallback && (
            <ButtonRow label="Instead">
              <Button onClick={() => error.fallback && void openFallback(error.fallback)}>
                Show {error.fallback.description}
              </Button>
            </ButtonRow>
          )}
        </Notice>
      )}
      {!isPending && (
        <ScenarioFigure
          key={`${scenario.name} ${payload?.digest ?? ''} ${variant.seed ?? ''}`}
          scenario={scenario}
          module={module}
          variant={variant}
          {...(payload ? { steps: payload.steps, opening: payload.cursor } : {})}
          isSandbox
          onPlayer={setPlayer}
        />
      )}
      <div className={styles.footer}>
        <form
          className={styles.paste}
          onSubmit={(event) => {
            event.preventDefault();
            void openLink(pastedLink);
          }}
        >
          <TextField label="Open a shared link" value={pastedLink} onChange={setPastedLink} />
          <Button type="submit">Open</Button>
        </form>
        {scenarioRuns.length > 0 && (
          <section aria-label="Your runs of this scenario">
            <h2>Your runs of this scenario</h2>
            <ol className={styles.savedRuns}>
              {scenarioRuns.map((run) => (
                <li key={JSON.stringify(run)}>
                  <Button variant="quiet" onClick={() => restoreRun(run)}>
                    {formatSavedRun(run.steps, scenario)}
                  </Button>
                </li>
              ))}
            </ol>
          </section>
        )}
      </div>
    </div>
  );
}

/** Names a run by its first commands. */
const formatSavedRun = (steps: SavedRun['steps'], scenario: Scenario): string =>
  steps
    .slice(0, 4)
    .map((step) => `${formatCommand(step.command, scenario)} at ${formatTime(step.at)}`)
    .join(', ') + (steps.length > 4 ? ` and ${steps.length - 4} more` : '');

/** Calls `save` when a run with at least one command reaches its end. */
function useAutoSave(player: Player | null, save: (player: Player) => void): void {
  const latestSave = useRef(save);
  useEffect(() => {
    latestSave.current = save;
  });
  useEffect(() => {
    if (!player) return;
    let lastSavedKey = '';
    return player.store.subscribe(({ isComplete, index, frontier, branch, recordingId }) => {
      const positionKey = `${recordingId} ${branch} ${index}`;
      if (!isComplete || index < frontier || positionKey === lastSavedKey) return;
      lastSavedKey = positionKey;
      if (player.recording.branch(branch).steps.length > 0) latestSave.current(player);
    });
  }, [player]);
}
