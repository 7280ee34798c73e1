/** The design system: domain-independent buttons, fields, overlays and icons. Pages import `global.css` once. */

export { announce, installAnnouncer, joinSentences, readAloud, useAnnouncement } from './announcer';
export { attachUnits } from './attach-units';
export { getEntryKey, pushEntry, useEntrySnapshot } from './browser-history-entry';
export {
  Button,
  ButtonLink,
  ButtonRow,
  IconButton,
} from './buttons/Button';
export { CopyButton } from './buttons/CopyButton';
export { CARD_ICONS } from './card-icons';
export { Disclosure } from './content/Disclosure';
export { ErrorBoundary, type Failure } from './content/ErrorBoundary';
export { Kbd } from './content/Kbd';
export { Logo } from './content/Logo';
export { Notice } from './content/Notice';
export { Status } from './content/Status';
export { type Column, Table } from './content/Table';
export { getPanelProps, Tabs } from './content/Tabs';
export { VisuallyHidden } from './content/VisuallyHidden';
export { cx } from './cx';
export { describeDownload, downloadText } from './download-text';
export { Checkbox } from './fields/Checkbox';
export { NumberField } from './fields/NumberField';
export { RadioGroup } from './fields/RadioGroup';
export { Range } from './fields/Range';
export { Select } from './fields/Select';
export { Slider } from './fields/Slider';
export { Switch } from './fields/Switch';
export { TextField } from './fields/TextField';
export { type ThemeChoice, ThemeSwitch } from './fields/ThemeSwitch';
export { useRangeDrag } from './fields/use-range-drag';
export * from './icons';
export { confirmLeave, useLeaveWarning } from './leave-warning';
export { ConfirmButton } from './overlays/ConfirmButton';
export { Dialog } from './overlays/Dialog';
export {
  Menu,
  type MenuAction,
  type MenuEntry,
  type MenuHandle,
} from './overlays/Menu';
export { Popover } from './overlays/Popover';
export { Term } from './overlays/Term';
export { ToastProvider, useToast } from './overlays/Toasts';
export { preloadedFonts } from './preloaded-fonts';
export { getShortcutKey, isSlashKey } from './shortcut-key';
export { type DragPointer, isSideways, useDrag } from './use-drag';
export { useMediaQuery } from './use-media-query';
