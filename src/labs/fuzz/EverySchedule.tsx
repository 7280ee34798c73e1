/** Beside storms, which are samples: all schedules of a small world, where there are few enough of them. */

import { useEffect, useRef, useState } from 'react';
import type { ProtocolModule } from '#/protocols';
import type { Bounds, Scenario } from '#/scenario/schema/scenario';
import { Button } from '#/ui';
import { createSimulationClient } from '#/workers/clients';
import { type Every, type EveryQuestion, everyText, worldOf } from '#/workers/model-check';
import styles from './Chaos.module.css';
import { promiseOf } from './promises';
import steps from './Story.module.css';

interface EveryScheduleProps {
  scenario: Scenario;
  module: ProtocolModule;
  question: EveryQuestion;
}

type Standing =
  | { readonly is: 'idle' | 'stopped' }
  | { readonly is: 'exploring'; readonly states: number }
  | { readonly is: 'explored'; readonly every: Every }
  | { readonly is: 'failed'; readonly reason: string };

const client = createSimulationClient();

export function EverySchedule({ scenario, module, question }: EveryScheduleProps) {
  const [standing, setStanding] = useState<Standing>({ is: 'idle' });
  const controller = useRef<AbortController | null>(null);
  useEffect(() => () => controller.current?.abort(), []);

  function explore(): void {
    if (standing.is === 'exploring') {
      controller.current?.abort();
      return setStanding({ is: 'stopped' });
    }
    controller.current = new AbortController();
    const { signal } = controller.current;
    const onProgress = (states: number) => setStanding({ is: 'exploring', states });
    client.run('modelCheck', question, { signal, onProgress }).then(
      (every) => setStanding({ is: 'explored', every }),
      (error: Error) => {
        if (!signal.aborted) setStanding({ is: 'failed', reason: error.message });
      },
    );
    setStanding({ is: 'exploring', states: 0 });
  }

  const exploring = standing.is === 'exploring';
  return (
    <section className={styles.every} aria-labelledby="every-title" data-part="every">
      <h2 id="every-title">Every schedule</h2>
      <p className={styles.summary}>
        Storms are samples. Leave time out of it, and there are only so many orders in which things can happen
        (here with {boundsText(worldOf(module, scenario, question.mutant).bounds)}). All of them can be tried,
        and then more can be said.
      </p>
      <Button onClick={explore}>{exploring ? 'Stop trying' : 'Try every schedule'}</Button>
      <div className={styles.line}>
        <p className={styles.what} aria-live="polite">
          {saidOf(standing, module)}
        </p>
        {standing.is === 'exploring' && (
          <p className={styles.progress}>{standing.states.toLocaleString('en-GB')} states so far.</p>
        )}
        {standing.is === 'explored' && <Told every={standing.every} wrong={question.mutant !== undefined} />}
      </div>
    </section>
  );
}

function saidOf(standing: Standing, module: ProtocolModule): string {
  switch (standing.is) {
    case 'exploring':
      return 'Trying.';
    case 'stopped':
      return 'Stopped, and nothing can be said.';
    case 'failed':
      return `It had to stop: ${standing.reason}`;
    case 'explored':
      return everyText(standing.every, (name) => promiseOf(module, name).name);
    default:
      return '';
  }
}

function Told({ every: { broken, complete, goals }, wrong }: { every: Every; wrong: boolean }) {
  return (
    <>
      {wrong && complete && !broken && (
        <p className={styles.hope}>This bug needs a kind of fault that this search doesn’t include.</p>
      )}
      {broken && (
        <ol className={steps.way} data-steps="way">
          {broken.steps.map((step, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a step is its place on the way.
            <li key={i}>{step}</li>
          ))}
        </ol>
      )}
      {goals.length > 0 && (
        <ul className={steps.way} data-steps="goals">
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

const upTo = (most: number, one: string, many: string): string =>
  most === 0 ? `no ${many}` : most === 1 ? `at most one ${one}` : `at most ${most} ${many}`;

/** What may go wrong within the bounds. */
export const boundsText = ({
  maxCrashes = 0,
  maxDuplicated = 0,
  maxLost = 0,
  redelivers,
}: Partial<Bounds>): string =>
  [
    upTo(maxLost, 'lost message', 'lost messages'),
    redelivers ? 'any message again at any time' : upTo(maxDuplicated, 'doubled message', 'doubled messages'),
    upTo(maxCrashes, 'crash', 'crashes'),
  ].join(', ');
