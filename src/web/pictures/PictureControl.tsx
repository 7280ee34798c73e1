/** The controls under a drawing. They are native inputs, so they hold a choice made before the picture wakes. */

import { useId } from 'react';
import { Button, RadioGroup, Range, Switch } from '#/web/ui';
import styles from './PictureControl.module.css';
import { Reserve } from './primitives/Reserve';
import type { ControlState } from './use-picture';

export function PictureControl({ control }: { readonly control: ControlState }) {
  return (
    <div className={styles.control} data-control={control.name} data-type={control.type}>
      <Input {...control} />
    </div>
  );
}

function Input({ type, label, options, index, select }: ControlState) {
  const id = useId();
  const last = options.length - 1;
  const value = (
    <Reserve
      className={styles.value}
      alternatives={[options.reduce((a, b) => (b.length > a.length ? b : a))]}
    >
      {options[index]}
    </Reserve>
  );
  switch (type) {
    case 'switch':
      return <Switch label={label} checked={index === 1} onChange={(isOn) => select(Number(isOn))} />;
    case 'choice':
      return (
        <>
          <span aria-hidden="true">{label}</span>
          <RadioGroup
            legend={label}
            legendHidden
            value={String(index)}
            options={options.map((option, i) => ({ value: String(i), label: option }))}
            onChange={(option) => select(Number(option))}
          />
        </>
      );
    case 'slider':
      return (
        <>
          <label htmlFor={id}>{label}</label>
          <span className={styles.rail}>
            <svg aria-hidden="true">
              <line x1="0" x2="100%" y1="50%" y2="50%" />
              <line className={styles.filled} x1="0" x2={`${(100 * index) / last}%`} y1="50%" y2="50%" />
            </svg>
            <Range
              id={id}
              min={0}
              max={last}
              value={index}
              aria-valuetext={options[index]}
              onChange={(event) => select(Number(event.target.value))}
            />
          </span>
          {value}
        </>
      );
    case 'steps':
      return (
        <>
          <Button unavailable={index === 0} onClick={() => select(index - 1)}>
            Back
          </Button>
          {value}
          <Button onClick={() => select(index === last ? 0 : index + 1)}>
            <Reserve alternatives={['Start over']}>{index === last ? 'Start over' : 'Next'}</Reserve>
          </Button>
        </>
      );
    case 'handle':
      return null;
  }
}
