/** The design system: domain-independent buttons, fields, overlays and icons. Pages import `global.css` once. */

export { attachUnits } from './attach-units';
export { getEntryKey, pushEntry, useEntrySnapshot } from './browser-history-entry';
export {
  Button,
  ButtonLink,
  type ButtonLinkProps,
  type ButtonProps,
  ButtonRow,
  type ButtonRowProps,
  IconButton,
  type IconButtonProps,
} from './buttons/Button';
export { CopyButton, type CopyButtonProps } from './buttons/CopyButton';
export { CARD_ICONS } from './card-icons';
export { Disclosure, type DisclosureProps } from './content/Disclosure';
export { ErrorBoundary, type ErrorBoundaryProps, type Failure } from './content/ErrorBoundary';
export { Kbd } from './content/Kbd';
export { Logo } from './content/Logo';
export { Notice, type NoticeProps, type NoticeTone } from './content/Notice';
export { type Column, Table, type TableProps } from './content/Table';
export { getPanelProps, Tabs } from './content/Tabs';
export { VisuallyHidden } from './content/VisuallyHidden';
export { cx } from './cx';
export { describeDownload, downloadText } from './download-text';
export { Checkbox, type CheckboxProps } from './fields/Checkbox';
export { NumberField, type NumberFieldProps } from './fields/NumberField';
export { RadioGroup, type RadioGroupProps, type RadioOption } from './fields/RadioGroup';
export { Range } from './fields/Range';
export { Select, type SelectOption, type SelectProps } from './fields/Select';
export { Slider, type SliderProps } from './fields/Slider';
export { Switch, type SwitchProps } from './fields/Switch';
export { TextField, type TextFieldProps } from './fields/TextField';
export { type ThemeChoice, ThemeSwitch, type ThemeSwitchProps } from './fields/ThemeSwitch';
export { useRangeDrag } from './fields/use-range-drag';
export * from './icons';
export { confirmLeave, useLeaveWarning } from './leave-warning';
export { Dialog, type DialogProps } from './overlays/Dialog';
export {
  Menu,
  type MenuAction,
  type MenuEntry,
  type MenuHandle,
  type MenuProps,
  type MenuTrigger,
} from './overlays/Menu';
export { Popover, type PopoverProps } from './overlays/Popover';
export { Term } from './overlays/Term';
export { type Toast, ToastProvider, useToast } from './overlays/Toasts';
export { preloadedFonts } from './preloaded-fonts';
export { getShortcutKey, isSlashKey } from './shortcut-key';
export { type DragPointer, isSideways, useDrag } from './use-drag';
export { useMediaQuery } from './use-media-query';
