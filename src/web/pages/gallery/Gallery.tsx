/** The development gallery: a paused figure for each visual state, and the UI components. */

import { useState } from 'react';
import type { Content } from '#/course/parse-content';
import type { ProtocolModule } from '#/engine/contracts';
import { ScenarioFigure } from '#/web/pages/lab/playground/ScenarioFigure';
import {
  Button,
  ButtonRow,
  Checkbox,
  Disclosure,
  Notice,
  NumberField,
  PlayIcon,
  RadioGroup,
  Select,
  Slider,
  Switch,
} from '#/web/ui';
import { figureSamples } from './figure-samples';
import styles from './Gallery.module.css';

const OPTIONS = [
  { value: 'once', label: 'Once' },
  { value: 'twice', label: 'Twice' },
];

/** Buttons, fields and notices in their various states. */
function ComponentSamples() {
  const [level, setLevel] = useState(50);
  const [isOn, setOn] = useState(true);
  const [choice, setChoice] = useState('once');
  return (
    <div className={styles.components}>
      <section aria-label="Buttons">
        <h3>Buttons</h3>
        <ButtonRow label="Buttons">
          <Button variant="primary" icon={<PlayIcon />}>
            Play
          </Button>
          <Button>Step</Button>
          <Button variant="quiet">Hint</Button>
          <Button pressed>Pressed</Button>
          <Button unavailable>Not now</Button>
        </ButtonRow>
      </section>
      <section aria-label="Fields">
        <h3>Fields</h3>
        <Slider
          label="Latency, each way"
          value={level}
          min={0}
          max={400}
          step={5}
          defaultValue={50}
          unit="ms"
          valueText={(value) => `${value} milliseconds`}
          onCommit={setLevel}
        />
        <NumberField label="Seed" value={level} min={0} max={400} onCommit={setLevel} />
        <Select label="How often" value={choice} options={OPTIONS} onChange={setChoice} />
        <RadioGroup legend="How often" value={choice} options={OPTIONS} onChange={setChoice} />
        <Switch label="Retry" checked={isOn} onChange={setOn} />
        <Checkbox label="Disk lost" checked={isOn} onChange={setOn} />
      </section>
      <section aria-label="Notices">
        <h3>Notices</h3>
        <Notice tone="info" title="For your information">
          The run was saved.
        </Notice>
        <Notice tone="warning" title="That run cannot be shown">
          The scenario has changed since this link was made.
        </Notice>
        <Notice tone="error" title="Progress cannot be saved">
          This browser lets the page store nothing.
        </Notice>
        <Notice tone="done">Link copied.</Notice>
        <Disclosure summary="What the model leaves out">One client and one service.</Disclosure>
      </section>
    </div>
  );
}

export interface GalleryProps {
  content: Content;
  modules: Readonly<Record<string, ProtocolModule>>;
}

export function Gallery({ content, modules }: GalleryProps) {
  return (
    <div className={styles.gallery}>
      <h2>Figures</h2>
      <div className={styles.figures}>
        {figureSamples.map(({ id, title, description, scenario, variant, atUs, hide }) => {
          const sampleScenario = content.scenarios[scenario];
          const module = sampleScenario && modules[sampleScenario.protocol];
          if (!sampleScenario || !module) return null;
          return (
            <section key={id} id={id} aria-labelledby={`${id}-title`}>
              <h3 id={`${id}-title`}>{title}</h3>
              <p>{description}</p>
              <ScenarioFigure
                scenario={sampleScenario}
                module={module}
                variant={variant}
                opening={initialPositions[id] ?? { atUs }}
                {...(hide ? { size: 'lesson', hide } : { size: 'small' })}
              />
            </section>
          );
        })}
      </div>
      <h2>Components</h2>
      <ComponentSamples />
    </div>
  );
}

/** Stable objects, so that re-rendering doesn't recreate the players. */
const initialPositions: Readonly<Record<string, { readonly atUs: number }>> = Object.fromEntries(
  figureSamples.map(({ id, atUs }) => [id, { atUs }]),
);
