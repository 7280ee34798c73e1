import { Select } from '#/web/ui';
import { TIMESTAMP_NAMES } from './timestamp-kinds';
import { type TimestampChoice, useTimestampState } from './timestamps';

const OPTIONS = Object.entries({ none: 'None', ...TIMESTAMP_NAMES }).map(([value, label]) => ({
  value: value as TimestampChoice,
  label,
}));

/** Selects the kind of timestamps that the figure shows. */
export function TimestampControl() {
  const { kind, setKind, timestamps } = useTimestampState();
  return (
    <Select
      label="Timestamps"
      value={kind}
      options={OPTIONS}
      onChange={setKind}
      {...(timestamps && { hint: timestamps.description })}
    />
  );
}
