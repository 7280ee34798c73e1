/** Fields that commit only a valid value, and otherwise say what is allowed. */

import { type ReactNode, useState } from 'react';
import { cleanName } from '#/course/system/parse-system';
import { MAX_NAME_LENGTH, RANGES } from '#/course/system/system';
import { formatNumber } from '#/engine/text';
import { announce, NumberField, RadioGroup, TextField } from '#/web/ui';

interface SettingFieldProps {
  label: string;
  setting: keyof typeof RANGES;
  value: number;
  /** Shows a setting in milliseconds as seconds. */
  isInSeconds?: boolean;
  hint?: ReactNode;
  onCommit: (value: number) => void;
}

export function SettingField({ label, setting, value, isInSeconds, hint, onCommit }: SettingFieldProps) {
  const [error, setError] = useState<string>();
  const unit = isInSeconds ? 1000 : 1;
  const [min, max] = RANGES[setting];

  function commit(typed: number): void {
    const next = isInSeconds ? Math.round(typed * unit) : typed;
    const message = `Enter a number from ${formatNumber(min / unit)} to ${formatNumber(max / unit)}.`;
    const isValid = next >= min && next <= max;
    setError(isValid ? undefined : message);
    if (isValid) onCommit(next);
    else announce(message);
  }

  const step = isInSeconds || setting === 'perSecond' ? 0.1 : 1;
  // The field would clamp silently, so it gets no real bounds.
  return (
    <NumberField
      label={label}
      hint={hint}
      error={error}
      value={value / unit}
      min={0}
      max={1e12}
      step={step}
      onCommit={commit}
    />
  );
}

export function NameField({
  label,
  value,
  onCommit,
}: {
  label: string;
  value: string;
  onCommit: (name: string) => void;
}) {
  const [draft, setDraft] = useState<string | null>(null);

  function commit(): void {
    const name = cleanName(draft ?? '');
    setDraft(null);
    if (name !== '' && name !== value) onCommit(name);
  }

  return (
    <TextField
      label={label}
      value={draft ?? value}
      maxLength={MAX_NAME_LENGTH}
      autoComplete="off"
      onChange={setDraft}
      onBlur={commit}
      onKeyDown={({ key }) => key === 'Enter' && commit()}
    />
  );
}

const RETRY_OPTIONS = ['0', '1', '2', '3'].map((value) => ({ value, label: value }));

export const RetriesField = ({ value, onChange }: { value: number; onChange: (retries: number) => void }) => (
  <RadioGroup
    legend="Retries"
    value={String(value)}
    options={RETRY_OPTIONS}
    onChange={(text) => onChange(Number(text))}
  />
);
