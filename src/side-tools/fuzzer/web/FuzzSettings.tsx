/** The form of the fuzz lab: protocol and mutant, then scenario, property, number of schedules and seed. */

import { protocols } from 'virtual:lesson-lab-index';
import type { ReactNode } from 'react';
import { getDefaultProperties } from '#/engine/analysis/fuzz';
import type { ProtocolModule } from '#/engine/contracts';
import { getPropertyNames } from '#/engine/results/judge-run';
import { getSpec } from '#/engine/results/snapshot';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { capitalize, formatCount, formatNumber } from '#/engine/text';
import { Disclosure, NumberField, Select } from '#/web/ui';
import { describeProperty } from './describe-property';
import styles from './FuzzLab.module.css';

export interface FuzzFormOptions {
  readonly mutant: string;
  /** Empty selects all default properties. */
  readonly property: string;
  readonly schedules: number;
  readonly seed: number;
}

export const NO_MUTANT = 'none';
const SCHEDULE_COUNTS = [100, 1_000, 5_000, 20_000];

interface FuzzSettingsProps {
  scenario: Scenario;
  module: ProtocolModule;
  scenarios: readonly Scenario[];
  options: FuzzFormOptions;
  onProtocolChange: (name: string) => void;
  onScenarioChange: (name: string) => void;
  onChange: (options: FuzzFormOptions) => void;
  /** The buttons that start a search. */
  children: ReactNode;
}

const removeHyphens = (name: string): string => name.replaceAll('-', ' ');

/** Returns the properties that are checked if none is selected. */
const getCheckedProperties = (
  scenario: Scenario,
  module: ProtocolModule,
  mutant: string,
): readonly string[] => getDefaultProperties(scenario, module, mutant === NO_MUTANT ? undefined : mutant);

export function FuzzSettings({
  scenario,
  module,
  scenarios,
  options,
  onProtocolChange,
  onScenarioChange,
  onChange,
  children,
}: FuzzSettingsProps) {
  const updateOptions = (changes: Partial<FuzzFormOptions>) => onChange({ ...options, ...changes });
  const mutants = module.choices.mutant ?? [];
  const defaultProperties = getCheckedProperties(scenario, module, options.mutant);
  const getName = (name: string) => describeProperty(module, name).name;
  const onlyDefault = defaultProperties.length === 1 ? defaultProperties[0] : undefined;
  const selectedProperty = options.property === '' ? onlyDefault : options.property;
  return (
    <>
      <div className={styles.system}>
        <Select
          label="Protocol"
          value={scenario.protocol}
          options={protocols
            .filter(({ name }) => scenarios.some(({ protocol }) => protocol === name))
            .toSorted((a, b) => b.bugCount - a.bugCount)
            .map(({ name, title, bugCount }) => ({
              value: name,
              label: bugCount > 0 ? `${title} (${formatCount(bugCount, 'bug')})` : title,
              group: bugCount > 0 ? 'With bugs to find' : 'Without added bugs',
            }))}
          onChange={onProtocolChange}
        />
        {mutants.length > 0 && (
          <Select
            label="Bug"
            value={options.mutant}
            options={mutants.map((name) => ({
              value: name,
              label: name === NO_MUTANT ? 'none' : removeHyphens(name),
            }))}
            onChange={(mutant) => updateOptions({ mutant, property: '' })}
          />
        )}
        {children}
      </div>
      <Disclosure summary="More settings">
        <div className={styles.settings}>
          <Select
            label="Scenario"
            value={scenario.name}
            options={scenarios
              .filter(({ protocol }) => protocol === scenario.protocol)
              .map(({ name, title }) => ({ value: name, label: title }))}
            hint={scenario.summary}
            onChange={onScenarioChange}
          />
          <Select
            label="Property"
            value={options.property}
            options={[
              {
                value: '',
                label:
                  onlyDefault === undefined
                    ? `all properties (${defaultProperties.length})`
                    : getName(onlyDefault),
              },
              ...getPropertyNames(getSpec(scenario, module))
                .filter((name) => name !== onlyDefault)
                .map((name) => ({ value: name, label: getName(name) })),
            ]}
            hint={
              selectedProperty === undefined
                ? defaultProperties.map(getName).join(', ')
                : describeProperty(module, selectedProperty).description
            }
            onChange={(name) => updateOptions({ property: name })}
          />
          <Select
            label="Schedules at most"
            value={String(options.schedules)}
            options={SCHEDULE_COUNTS.map((count) => ({
              value: String(count),
              label: formatNumber(count),
            }))}
            hint="A schedule is one run with one random sequence of faults."
            onChange={(count) => updateOptions({ schedules: Number(count) })}
          />
          <NumberField
            label="Seed"
            value={options.seed}
            min={0}
            max={4_294_967_295}
            hint="A different seed gives different schedules."
            onCommit={(seed) => updateOptions({ seed })}
          />
        </div>
      </Disclosure>
    </>
  );
}

/** A label for each kind of fault. Commands that end a fault have none. */
const FAULT_LABELS: Readonly<Record<string, string>> = {
  crash: 'crashes and restarts',
  cut: 'cut links',
  drop: 'lost messages',
  delay: 'late messages',
  duplicate: 'duplicated messages',
  rule: 'links that lose, duplicate or reorder',
  pause: 'pauses',
  clock: 'clocks that go wrong',
  slow: 'slow machines',
  hold: 'messages held back',
};

const formatFaults = (verbs: readonly string[]): string =>
  verbs
    .flatMap((verb) => (FAULT_LABELS[verb] === undefined ? [] : [FAULT_LABELS[verb]]))
    .join(', ')
    .replace(/, ([^,]*)$/, ' and $1');

/**
 * Describes the selected mutant: the misconception behind it, the property it violates and the faults that
 * expose it.
 */
export function MutantDescription({ module, mutant }: { module: ProtocolModule; mutant: string }) {
  const selectedMutant = mutant === NO_MUTANT ? undefined : module.mutants?.[mutant];
  const toleratedFaults = formatFaults(module.protocol.assumes);
  if (!selectedMutant) {
    if (!module.mutants || toleratedFaults === '') return null;
    return (
      <dl className={styles.mutant} data-part="mutant">
        <dt>What it is built for</dt>
        <dd>{capitalize(toleratedFaults)}. The search injects these faults, and it should find nothing.</dd>
      </dl>
    );
  }
  const property = describeProperty(module, selectedMutant.breaks);
  return (
    <dl className={styles.mutant} data-part="mutant">
      <dt>What people think</dt>
      <dd>{selectedMutant.misconception}</dd>
      <dt>What that breaks</dt>
      <dd>
        “{property.name}”{property.description && `: ${property.description}`}
      </dd>
      <dt>When</dt>
      <dd>Under {formatFaults(selectedMutant.faults)}, which it must tolerate.</dd>
    </dl>
  );
}
