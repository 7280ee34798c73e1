/**
 * The fuzz lab ("Fuzzer" to learners): fuzzes a scenario, optionally with a mutant (a deliberately buggy protocol), until a
 * property is violated. The counterexample is shrunk, explained and played.
 */

import { useMachine } from '@xstate/react';
import { useEffect, useState } from 'react';
import { listScenarios } from '#/course/list-scenarios';
import type { Content } from '#/course/parse-content';
import { getDefaultProperties } from '#/engine/analysis/fuzz';
import type { ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { Button, ButtonRow, Notice, useEntrySnapshot } from '#/web/ui';
import type { FuzzRequest } from '#/web/workers/simulation-jobs';
import { CounterexampleView } from './CounterexampleView';
import styles from './FuzzLab.module.css';
import { type FuzzFormOptions, FuzzSettings, MutantDescription, NO_MUTANT } from './FuzzSettings';
import { FuzzStatus } from './FuzzStatus';
import { type FuzzMode, fuzzMachine } from './fuzz-machine';
import { ModelCheckPanel } from './ModelCheckPanel';

interface System {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
}

export interface FuzzLabProps {
  /** The system that the page is prerendered with. */
  initialSystem: System;
  content: Content;
  /** The URL of the playground page. */
  labUrl: string;
}

const DEFAULT_OPTIONS: FuzzFormOptions = { mutant: NO_MUTANT, property: '', schedules: 1_000, seed: 1 };

/** Starts with a mutant if the protocol has any, preferably one designed for this scenario. */
function getInitialOptions({ choices, mutants }: ProtocolModule, scenario: Scenario): FuzzFormOptions {
  const mutantNames = (choices.mutant ?? []).filter((name) => name !== NO_MUTANT);
  const preferred = mutantNames.find((name) => mutants?.[name]?.setup?.scenario === scenario.name);
  return { ...DEFAULT_OPTIONS, mutant: preferred ?? mutantNames[0] ?? NO_MUTANT };
}

function createRequest(
  { module, scenario }: System,
  { mutant, property, schedules, seed }: FuzzFormOptions,
): FuzzRequest {
  const { params, scenario: mutantScenarioName } = module.mutants?.[mutant]?.setup ?? {};
  return {
    scenario,
    options: {
      schedules,
      seed,
      ...(mutant === NO_MUTANT ? {} : { mutant }),
      ...(params && mutantScenarioName === scenario.name ? { variant: { params } } : {}),
      ...(property === '' ? {} : { properties: [property] }),
    },
  };
}

export function FuzzLab({ initialSystem, content, labUrl }: FuzzLabProps) {
  const [{ module, scenario }, setSystem] = useState(initialSystem);
  const [options, setOptions] = useState<FuzzFormOptions>(() =>
    getInitialOptions(initialSystem.module, initialSystem.scenario),
  );
  const [snapshot, send] = useMachine(fuzzMachine, { input: {} });
  const mode = snapshot.value as FuzzMode;
  const { isOnMainThread, progress, request, reason, result, shrinkSizes } = snapshot.context;
  const isSearching = mode === 'searching';
  const mutant = options.mutant === NO_MUTANT ? undefined : options.mutant;
  const hasProperties = options.property !== '' || getDefaultProperties(scenario, module, mutant).length > 0;

  // The page opens on a result. The effect below replaces this search if it has one to restore.
  const [isOpeningSearch, setIsOpeningSearch] = useState(true);
  useEffect(() => {
    const initialOptions = getInitialOptions(initialSystem.module, initialSystem.scenario);
    send({ type: 'SEARCH', request: createRequest(initialSystem, initialOptions) });
  }, [initialSystem, send]);

  const restored = useEntrySnapshot(() => ({
    scenarioName: scenario.name,
    settings: options,
    hasSearch: isSearching || result !== null,
  }));
  useEffect(() => {
    const savedScenario = restored && content.scenarios[restored.scenarioName];
    if (!savedScenario) return;
    let isCancelled = false;
    void loadProtocol(savedScenario.protocol).then((loadedModule) => {
      if (isCancelled) return;
      const system = { scenario: savedScenario, module: loadedModule };
      setSystem(system);
      setOptions(restored.settings);
      send({ type: 'CLEAR' });
      // The search is deterministic, so repeating it restores the result.
      if (restored.hasSearch) send({ type: 'SEARCH', request: createRequest(system, restored.settings) });
    });
    return () => {
      isCancelled = true;
    };
  }, [restored, content, send]);

  const scenarios = listScenarios(content).map((item) => item.scenario);

  /** Selects a protocol with its first mutant, in the scenario that exposes that mutant fastest. */
  async function selectProtocol(name: string): Promise<void> {
    const [mutantDefinition] = Object.values((await loadProtocol(name)).mutants ?? {});
    const firstScenario = scenarios.find(({ protocol }) => protocol === name);
    await selectScenario(mutantDefinition?.setup?.scenario ?? firstScenario?.name ?? '');
  }

  async function selectScenario(name: string): Promise<void> {
    const selectedScenario = content.scenarios[name];
    if (!selectedScenario) return;
    const loadedModule = await loadProtocol(selectedScenario.protocol);
    setSystem({ scenario: selectedScenario, module: loadedModule });
    setOptions(getInitialOptions(loadedModule, selectedScenario));
    send({ type: 'CLEAR' });
  }

  function changeOptions(next: FuzzFormOptions): void {
    // Selecting a mutant also selects the scenario that exposes it fastest.
    const mutantScenarioName = module.mutants?.[next.mutant]?.setup?.scenario;
    const suggestedScenario =
      next.mutant === options.mutant ? undefined : content.scenarios[mutantScenarioName ?? ''];
    if (suggestedScenario) setSystem({ scenario: suggestedScenario, module });
    setOptions(next);
    send({ type: 'CLEAR' });
  }

  function search(seed = options.seed): void {
    const nextOptions = { ...options, seed };
    setOptions(nextOptions);
    setIsOpeningSearch(false);
    send({ type: 'SEARCH', request: createRequest({ scenario, module }, nextOptions) });
  }

  const counterexample = result?.counterexample;
  return (
    <div className={styles.fuzzLab}>
      <section className={styles.form} aria-labelledby="search-form-title" data-part="search-form">
        <h2 id="search-form-title" className="visually-hidden">
          What to search
        </h2>
        <FuzzSettings
          scenario={scenario}
          module={module}
          scenarios={scenarios}
          options={options}
          onScenarioChange={(name) => void selectScenario(name)}
          onProtocolChange={(name) => void selectProtocol(name)}
          onChange={changeOptions}
        >
          {hasProperties ? (
            <ButtonRow label="Search">
              {/* One button for both actions, so that it keeps focus. */}
              <Button
                variant={isSearching ? 'plain' : 'primary'}
                onClick={() => (isSearching ? send({ type: 'STOP' }) : search())}
              >
                {isSearching ? 'Stop' : 'Search for a run that breaks it'}
              </Button>
              {mode === 'passed' && (
                <Button onClick={() => search(options.seed + 1)}>
                  Search again with seed {options.seed + 1}
                </Button>
              )}
            </ButtonRow>
          ) : (
            <Notice title="Nothing to break">This system has no property that a search could check.</Notice>
          )}
        </FuzzSettings>
        <div className={styles.report}>
          <MutantDescription module={module} mutant={options.mutant} />
          <FuzzStatus
            mode={mode}
            request={request}
            progress={progress}
            result={result}
            isOnMainThread={isOnMainThread}
            reason={reason}
            shrinkSizes={shrinkSizes}
          />
        </div>
        {mode === 'passed' && mutant !== undefined && (
          <p className={styles.hint}>
            The bug is still there, but none of these schedules triggered it. Try other seeds, or more
            schedules.
          </p>
        )}
      </section>
      {counterexample && (
        <CounterexampleView
          key={counterexample.payload.digest}
          scenario={scenario}
          module={module}
          counterexample={counterexample}
          misconception={mutant === undefined ? undefined : module.mutants?.[mutant]?.misconception}
          labUrl={labUrl}
          takesFocus={!isOpeningSearch}
        />
      )}
      {scenario.explore && (
        <ModelCheckPanel
          key={`${scenario.name} ${options.mutant} ${options.property}`}
          scenario={scenario}
          module={module}
          request={{
            scenario,
            ...(mutant === undefined ? {} : { mutant }),
            ...(options.property === '' ? {} : { property: options.property }),
          }}
        />
      )}
    </div>
  );
}
