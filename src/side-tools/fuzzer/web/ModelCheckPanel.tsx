/** Runs the model checker, which explores every schedule of a small scenario instead of sampling them. */

import { useEffect, useRef, useState } from 'react';
import type { ProtocolModule } from '#/engine/contracts';
import type { Bounds, Scenario } from '#/engine/scenario/schema/scenario';
import { formatNumber } from '#/engine/text';
import { Button } from '#/web/ui';
import { createSimulationClient } from '#/web/workers/clients';
import {
  formatModelCheckResult,
  type ModelCheckRequest,
  type ModelCheckResult,
  resolveModelCheckConfig,
} from '#/web/workers/model-check';
import stepStyles from './CounterexampleSteps.module.css';
import { describeProperty } from './describe-property';
import styles from './FuzzLab.module.css';

interface ModelCheckPanelProps {
  scenario: Scenario;
  module: ProtocolModule;
  request: ModelCheckRequest;
}

type ModelCheckState =
  | { readonly status: 'idle' | 'stopped' }
  | { readonly status: 'exploring'; readonly states: number }
  | { readonly status: 'explored'; readonly result: ModelCheckResult }
  | { readonly status: 'failed'; readonly reason: string };

const client = createSimulationClient();

export function ModelCheckPanel({ scenario, module, request }: ModelCheckPanelProps) {
  const [state, setState] = useState<ModelCheckState>({ status: 'idle' });
  const controller = useRef<AbortController | null>(null);
  useEffect(() => () => controller.current?.abort(), []);

  function explore(): void {
    if (state.status === 'exploring') {
      controller.current?.abort();
      return setState({ status: 'stopped' });
    }
    controller.current = new AbortController();
    const { signal } = controller.current;
    const onProgress = (states: number) => setState({ status: 'exploring', states });
    client.run('modelCheck', request, { signal, onProgress }).then(
      (result) => setState({ status: 'explored', result }),
      (error: Error) => {
        if (!signal.aborted) setState({ status: 'failed', reason: error.message });
      },
    );
    setState({ status: 'exploring', states: 0 });
  }

  const isExploring = state.status === 'exploring';
  return (
    <section className={styles.modelCheck} aria-labelledby="model-check-title" data-part="model-check">
      <h2 id="model-check-title">Every schedule</h2>
      <p className={styles.summary}>
        Random schedules are samples. If you ignore timing, there are only so many orders in which things can
        happen (here with {formatBounds(resolveModelCheckConfig(module, scenario, request.mutant).bounds)}
        ). The model checker can try them all.
      </p>
      <Button onClick={explore}>{isExploring ? 'Stop trying' : 'Try every schedule'}</Button>
      <div className={styles.status}>
        <p className={styles.statusText} aria-live="polite">
          {formatState(state, module)}
        </p>
        {state.status === 'exploring' && (
          <p className={styles.progress}>{formatNumber(state.states)} states so far.</p>
        )}
        {state.status === 'explored' && (
          <ModelCheckDetails result={state.result} hasMutant={request.mutant !== undefined} />
        )}
      </div>
    </section>
  );
}

function formatState(state: ModelCheckState, module: ProtocolModule): string {
  switch (state.status) {
    case 'exploring':
      return 'Trying.';
    case 'stopped':
      return 'Stopped without a result.';
    case 'failed':
      return `It had to stop: ${state.reason}`;
    case 'explored':
      return formatModelCheckResult(state.result, (name) => describeProperty(module, name).name);
    default:
      return '';
  }
}

function ModelCheckDetails({
  result: { violation, isComplete, goals },
  hasMutant,
}: {
  result: ModelCheckResult;
  hasMutant: boolean;
}) {
  return (
    <>
      {hasMutant && isComplete && !violation && (
        <p className={styles.hint}>This bug needs a kind of fault that this search doesn’t include.</p>
      )}
      {violation && (
        <ol className={stepStyles.plainList} data-steps="counterexample">
          {violation.steps.map((step, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: steps have no identity besides their position.
            <li key={i}>{step}</li>
          ))}
        </ol>
      )}
      {goals.length > 0 && (
        <ul className={stepStyles.plainList} data-steps="goals">
          {goals.map(({ name, text, holds }) => (
            <li key={name} data-holds={String(holds)}>
              <strong>{name}:</strong> {text}.
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function formatLimit(max: number, singular: string, plural: string): string {
  if (max === 0) return `no ${plural}`;
  if (max === 1) return `at most one ${singular}`;
  return `at most ${max} ${plural}`;
}

/** Describes the faults that the bounds allow. */
export const formatBounds = ({
  maxCrashes = 0,
  maxDuplicated = 0,
  maxLost = 0,
  redelivers,
}: Partial<Bounds>): string =>
  [
    formatLimit(maxLost, 'lost message', 'lost messages'),
    redelivers
      ? 'any message again at any time'
      : formatLimit(maxDuplicated, 'duplicated message', 'duplicated messages'),
    formatLimit(maxCrashes, 'crash', 'crashes'),
  ].join(', ');
