/**
 * The sandbox: any scenario, or any run that somebody sent, on the whole bench. Its address holds the run; what is
 * wrong with an address is said in a sentence, with the nearest thing that can be shown.
 */

import { useCallback, useEffect, useRef, useState } from 'react';
import { type Offered, offered } from '#/course/catalogue/offered';
import { type Catalogue, scenarioNamed } from '#/course/catalogue/read';
import { commandWords, timeText } from '#/figure';
import { type KeptRun, linkOf, type Player, replay } from '#/player';
import type { ProtocolModule } from '#/protocols';
import { asScenario, scenarioText } from '#/scenario/copy';
import { MOST_STEPS } from '#/scenario/link/most-steps';
import { type Nearest, unknownScenario } from '#/scenario/link/open';
import type { RunPayload } from '#/scenario/link/payload';
import { loadProtocol } from '#/scenario/protocol';
import type { Scenario, Variant } from '#/scenario/schema/scenario';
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
import { Bench } from './Bench';
import { ExportRun } from './ExportRun';
import { OtherRun } from './OtherRun';
import { openLinkInWorker } from './open-link';
import styles from './Sandbox.module.css';

/** As the course counts its lessons, so that the list has an order that people know. */
const choice = ({ scenario: { name, title }, lesson }: Offered) => ({
  value: name,
  label: lesson === null ? title : `${lesson}. ${title}`,
  group: lesson === null ? 'More systems' : 'From the lessons',
});

/** What is on the bench. A new object is a new run. */
export interface OnBench {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly payload: RunPayload | null;
  readonly variant: Variant;
}

export interface SandboxProps {
  /** What the page is prerendered with. */
  first: { readonly scenario: Scenario; readonly module: ProtocolModule };
  catalogue: Catalogue;
  /** The end of the address, from `#`; empty on the first render. */
  hash: string;
  /** Where runs are kept on this device, and how one is kept; they are kept as they come to their end. */
  shelf?: Shelf | undefined;
}

export interface Shelf {
  /** The runs kept of each scenario, oldest first. */
  readonly runs: Readonly<Record<string, readonly KeptRun[]>>;
  save(scenario: string, player: Player): void;
}

const NONE: Variant = {};

/** The scenario that an address names, as lessons do: `#scenario=raft-figure-8`. */
const scenarioIn = (hash: string): string | null => /^#scenario=([a-z0-9-]{1,60})$/.exec(hash)?.[1] ?? null;

function refusalOf(name: string, catalogue: Catalogue): { reason: string; nearest: null } | null {
  const refused = unknownScenario(name, catalogue);
  return refused.ok ? null : { reason: refused.reason, nearest: null };
}

export function Sandbox({ first, catalogue, hash: urlHash, shelf }: SandboxProps) {
  const [bench, setBench] = useState<OnBench>({ ...first, payload: null, variant: NONE });
  const [initialBench] = useState(bench);
  const [player, setPlayer] = useState<Player | null>(null);
  const [wrong, setWrong] = useState<{ reason: string; nearest: Nearest | null } | null>(null);
  const [pasted, setPasted] = useState('');
  const [opening, setOpening] = useState(false);
  /** The end of the address for which there is a run by now, or a reason why there is none. */
  const [answered, setAnswered] = useState('');
  const latest = useRef(0);

  const open = useCallback(
    async (text: string) => {
      const asked = ++latest.current;
      setOpening(true);
      const opened = await openLinkInWorker(text, catalogue);
      // Somebody has chosen something else since.
      if (asked !== latest.current) return;
      setOpening(false);
      if (!opened.ok) return setWrong(opened);
      const { scenario, module, payload } = opened;
      setWrong(null);
      setBench({ scenario, module, payload, variant: payload.variant ?? NONE });
    },
    [catalogue],
  );

  const choose = useCallback(
    async (name: string, variant: Variant = NONE) => {
      const asked = ++latest.current;
      setOpening(false);
      const scenario = scenarioNamed(catalogue, name);
      if (!scenario) return setWrong(refusalOf(name, catalogue));
      const module = await loadProtocol(scenario.protocol);
      if (asked !== latest.current) return;
      setWrong(null);
      setBench({ scenario, module, payload: null, variant });
    },
    [catalogue],
  );

  const defaultHash = useRef<string | null>(null);
  useEffect(() => {
    defaultHash.current ??= player && linkOf(player);
  }, [player]);
  const restoredHash = useEntrySnapshot((): string | null | undefined => {
    if (!player || waits) return undefined;
    const runHash = linkOf(player) ?? `#scenario=${bench.scenario.name}`;
    // The default run is prerendered and needs no snapshot.
    return bench === initialBench && runHash === defaultHash.current ? null : runHash;
  });
  // The snapshot includes what the user did after opening the link in the URL.
  const hash = restoredHash ?? urlHash;

  const asks = scenarioIn(hash) !== null || hash.includes('s=');
  useEffect(() => {
    if (!asks) return;
    let gone = false;
    const name = scenarioIn(hash);
    void (name === null ? open(hash) : choose(name)).finally(() => gone || setAnswered(hash));
    return () => {
      gone = true;
    };
  }, [asks, hash, open, choose]);
  // Until then the scenario on the bench would be taken for what was sent.
  const waits = asks && answered !== hash;

  async function take({ scenario, payload }: Nearest): Promise<void> {
    setWrong(null);
    const module = await loadProtocol(scenario.protocol);
    setBench({ scenario, module, payload, variant: payload?.variant ?? NONE });
  }

  useKeeping(player, (p) => shelf?.save(bench.scenario.name, p));

  function again(run: KeptRun): void {
    const refused = player && replay(player, run);
    setWrong(refused ? { reason: refused, nearest: null } : null);
  }

  const { scenario, module, variant, payload } = bench;
  const link = () => {
    const end = player && linkOf(player);
    return end && `${window.location.href.split('#')[0]}${end}`;
  };
  const copyScenario = () => {
    if (!player) return null;
    const { branch } = player.store.getState();
    return scenarioText(asScenario(scenario, player.variant, player.recording.branch(branch)));
  };

  const saved = shelf?.runs[scenario.name] ?? [];
  return (
    <div className={styles.sandbox}>
      <div className={cx(styles.head, waits && styles.waits)} data-part="on-bench">
        <Select
          label="Scenario"
          value={scenario.name}
          options={offered(catalogue, scenario.name).map(choice)}
          onChange={(name) => void choose(name)}
        />
        <NumberField
          label="Seed"
          value={variant.seed ?? scenario.seed}
          min={0}
          max={4_294_967_295}
          onCommit={(seed) => void choose(scenario.name, { ...variant, seed })}
        />
        <CopyButton
          icon={<LinkIcon />}
          text={link}
          copied="Link copied. It opens this run."
          failed={`This run is too long: a link holds at most ${MOST_STEPS} steps. Copy it as a scenario instead.`}
        >
          Copy link to this run
        </CopyButton>
        <CopyButton icon={<CopyIcon />} text={copyScenario} copied="Copied: the run as a scenario, in JSON.">
          Copy as scenario
        </CopyButton>
        <ExportRun player={player} />
      </div>
      <p role="status" className={styles.opening}>
        {(opening || waits) && 'Opening the run from the link…'}
      </p>
      <OtherRun player={player} payload={payload} />
      {wrong && (
        <Notice tone="warning" title="That run cannot be shown" live="assertive">
          {wrong.reason}
          {wrong.nearest && (
            <ButtonRow label="Instead">
              <Button onClick={() => wrong.nearest && void take(wrong.nearest)}>
                Show {wrong.nearest.words}
              </Button>
            </ButtonRow>
          )}
        </Notice>
      )}
      {!waits && (
        <Bench
          key={`${scenario.name} ${payload?.digest ?? ''} ${variant.seed ?? ''}`}
          scenario={scenario}
          module={module}
          variant={variant}
          {...(payload ? { steps: payload.steps, opening: payload.cursor } : {})}
          all
          onPlayer={setPlayer}
        />
      )}
      <div className={styles.other}>
        <form
          className={styles.paste}
          onSubmit={(event) => {
            event.preventDefault();
            void open(pasted);
          }}
        >
          <TextField label="Open a shared link" value={pasted} onChange={setPasted} />
          <Button type="submit">Open</Button>
        </form>
        {saved.length > 0 && (
          <section aria-label="Your runs of this scenario">
            <h2>Your runs of this scenario</h2>
            <ol className={styles.saved}>
              {saved.map((run) => (
                <li key={JSON.stringify(run)}>
                  <Button variant="quiet" onClick={() => again(run)}>
                    {told(run.steps, scenario)}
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

/** What was done in a run, as its name. */
const told = (steps: KeptRun['steps'], scenario: Scenario): string =>
  steps
    .slice(0, 4)
    .map((step) => `${commandWords(step.command, scenario)} at ${timeText(step.at)}`)
    .join(', ') + (steps.length > 4 ? ` and ${steps.length - 4} more` : '');

/** Keeps a run when it comes to its end, if anything was done in it. */
function useKeeping(player: Player | null, keep: (player: Player) => void): void {
  const latest = useRef(keep);
  useEffect(() => {
    latest.current = keep;
  });
  useEffect(() => {
    if (!player) return;
    let last = '';
    return player.store.subscribe(({ over, index, frontier, branch, run }) => {
      const end = `${run} ${branch} ${index}`;
      if (!over || index < frontier || end === last) return;
      last = end;
      if (player.recording.branch(branch).steps.length > 0) latest.current(player);
    });
  }, [player]);
}
