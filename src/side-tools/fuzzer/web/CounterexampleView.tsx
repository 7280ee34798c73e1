/**
 * Shows a shrunk counterexample: the violation, the faults and events that led to it, and a figure that
 * replays it.
 */

import { useEffect, useRef, useState } from 'react';
import type { Counterexample } from '#/engine/analysis/fuzz';
import type { ProtocolModule } from '#/engine/contracts';
import { createFormatContext } from '#/engine/presentation/labels';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { formatTime } from '#/web/figure';
import { ScenarioFigure } from '#/web/pages/lab/playground/ScenarioFigure';
import type { Player } from '#/web/player';
import { Button, ButtonLink, CopyButton, LinkIcon } from '#/web/ui';
import { CausalSteps, FaultSteps } from './CounterexampleSteps';
import styles from './CounterexampleView.module.css';
import { describeProperty } from './describe-property';

interface CounterexampleViewProps {
  scenario: Scenario;
  module: ProtocolModule;
  counterexample: Counterexample;
  /** The misconception behind the selected mutant, if any. */
  misconception: string | undefined;
  /** The URL of the playground page, to which a share link's hash is appended. */
  labUrl: string;
  /** False for a result that the user didn't ask for. */
  takesFocus: boolean;
}

export function CounterexampleView({
  scenario,
  module,
  counterexample,
  misconception,
  labUrl,
  takesFocus,
}: CounterexampleViewProps) {
  const { at, explanation, index, link, violatingEntries, property, steps, variant, payload } =
    counterexample;
  const [player, setPlayer] = useState<Player | null>(null);
  const title = useRef<HTMLHeadingElement>(null);
  const figure = useRef<HTMLDivElement>(null);
  // Move focus to the result, unless the user has moved on to something else.
  useEffect(() => {
    if (!takesFocus) return;
    const { activeElement } = document;
    if (activeElement === document.body || activeElement?.closest('[data-part=search-form]'))
      title.current?.focus();
  }, [takesFocus]);
  const seekToEvent = (eventIndex: number, entryId?: number): void => {
    // The event's position is that of the counterexample, without the user's changes.
    if (player && !player.isOriginal()) player.load(steps, {});
    player?.goTo(eventIndex);
    player?.select(entryId ?? null);
    figure.current?.scrollIntoView({ block: 'nearest' });
  };
  const propertyInfo = describeProperty(module, property);
  const playback = { player, context: createFormatContext(scenario, module), seekToEvent };
  return (
    <section className={styles.counterexample} aria-labelledby="found-title" data-part="counterexample">
      <div className={styles.explanation}>
        <h2 id="found-title" ref={title} tabIndex={-1}>
          The smallest run that was found
        </h2>
        <div className={styles.verdict} data-part="verdict">
          <p>
            <strong>
              Broken at {formatTime(at)}: {propertyInfo.name}.
            </strong>{' '}
            {propertyInfo.description}
          </p>
          <p className={styles.cause}>{explanation.sentence}</p>
          {misconception !== undefined && (
            <p className={styles.misconception}>The misconception behind this bug: “{misconception}”</p>
          )}
          <Button onClick={() => seekToEvent(index, violatingEntries[0]?.id)}>
            See the moment it breaks
          </Button>
        </div>
        <FaultSteps counterexample={counterexample} {...playback} />
        <CausalSteps explanation={explanation} {...playback} />
        <div className={styles.actions}>
          <CopyButton
            icon={<LinkIcon />}
            text={() => link && `${new URL(labUrl, window.location.href).href}${link}`}
            successMessage="Link copied. It opens this run at the moment it breaks."
            failureMessage="This run is too long for a link."
          >
            Copy link to this run
          </CopyButton>
          {link && <ButtonLink href={`${labUrl}${link}`}>Open it in the Lab</ButtonLink>}
        </div>
      </div>
      <div ref={figure} className={styles.figure}>
        <ScenarioFigure
          key={payload.digest}
          scenario={scenario}
          module={module}
          variant={variant}
          steps={steps}
          opening={payload.cursor}
          violationAt={at}
          size="lesson"
          isPlayground
          onPlayer={setPlayer}
        />
      </div>
    </section>
  );
}
