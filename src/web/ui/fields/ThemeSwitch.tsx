/** Selects the light, dark or system theme. The caller applies and saves the choice. */
import type { ReactNode } from 'react';
import { VisuallyHidden } from '../content/VisuallyHidden';
import { MoonIcon, SunIcon, SystemIcon } from '../icons';
import { RadioGroup } from './RadioGroup';

export type ThemeChoice = 'system' | 'light' | 'dark';

export interface ThemeSwitchProps {
  value: ThemeChoice;
  onChange: (choice: ThemeChoice) => void;
}

const options = [
  { value: 'system', label: renderLabel(<SystemIcon />, 'As the system') },
  { value: 'light', label: renderLabel(<SunIcon />, 'Light') },
  { value: 'dark', label: renderLabel(<MoonIcon />, 'Dark') },
] as const;

export function ThemeSwitch({ value, onChange }: ThemeSwitchProps) {
  return <RadioGroup legend="Theme" legendHidden value={value} options={options} onChange={onChange} />;
}

function renderLabel(icon: ReactNode, text: string) {
  return (
    <>
      {icon}
      <VisuallyHidden>{text}</VisuallyHidden>
    </>
  );
}
