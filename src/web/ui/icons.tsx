/**
 * The icon set: Lucide for general icons, and our own drawings for cutting and healing a link.
 * Icons are always `aria-hidden`, so the control that shows one needs a label.
 */

import * as lucide from 'lucide-react';
import type { ReactNode } from 'react';

export interface IconProps {
  /** Width and height in CSS pixels. Defaults to 20. */
  size?: number;
  className?: string | undefined;
}

/* @__NO_SIDE_EFFECTS__ */
function fromLucide(Source: lucide.LucideIcon, fill = 'none') {
  return function Icon({ size = 20, className = '' }: IconProps) {
    return <Source size={size} className={className} fill={fill} aria-hidden="true" />;
  };
}

/* @__NO_SIDE_EFFECTS__ */
function fromShapes(shapes: ReactNode) {
  return function Icon({ size = 20, className }: IconProps) {
    return (
      <svg
        className={className}
        width={size}
        height={size}
        viewBox="0 0 20 20"
        fill="none"
        stroke="currentColor"
        strokeWidth={1.75}
        strokeLinecap="round"
        strokeLinejoin="round"
        aria-hidden="true"
      >
        {shapes}
      </svg>
    );
  };
}

export const LinkIcon = fromLucide(lucide.Link);
export const CopyIcon = fromLucide(lucide.Copy);
export const SunIcon = fromLucide(lucide.Sun);
export const MoonIcon = fromLucide(lucide.Moon);
export const SystemIcon = fromLucide(lucide.Monitor);
export const CloseIcon = fromLucide(lucide.X);
export const ChevronDownIcon = fromLucide(lucide.ChevronDown);
export const ChevronLeftIcon = fromLucide(lucide.ChevronLeft);
export const ChevronRightIcon = fromLucide(lucide.ChevronRight);
export const PlusIcon = fromLucide(lucide.Plus);
export const GripIcon = fromLucide(lucide.GripVertical);
export const MinusIcon = fromLucide(lucide.Minus);
export const MoreIcon = fromLucide(lucide.Ellipsis);
export const DownloadIcon = fromLucide(lucide.Download);
export const UploadIcon = fromLucide(lucide.Upload);
export const CheckIcon = fromLucide(lucide.Check);
export const RevisitIcon = fromLucide(lucide.Bookmark, 'currentColor');
export const MenuIcon = fromLucide(lucide.Menu);
export const ListIcon = fromLucide(lucide.List);
export const SearchIcon = fromLucide(lucide.Search);
export const InfoIcon = fromLucide(lucide.Info);
export const WarningIcon = fromLucide(lucide.TriangleAlert);
export const StopIcon = fromLucide(lucide.OctagonAlert);
export const PlayIcon = fromLucide(lucide.Play, 'currentColor');
export const PauseIcon = fromLucide(lucide.Pause, 'currentColor');
export const StepIcon = fromLucide(lucide.SkipForward);
export const SkipIcon = fromLucide(lucide.FastForward);
export const BackIcon = fromLucide(lucide.SkipBack);
export const ResetIcon = fromLucide(lucide.RotateCcw);
export const UndoIcon = fromLucide(lucide.Undo2);
export const RedoIcon = fromLucide(lucide.Redo2);
export const CrashIcon = fromLucide(lucide.Power);
export const PartitionIcon = fromLucide(lucide.Scissors);
export const DropIcon = fromLucide(lucide.MailX);
export const ArrowRightIcon = fromLucide(lucide.ArrowRight);
export const MoveUpIcon = fromLucide(lucide.ArrowUp);
export const DelayIcon = fromLucide(lucide.Snail);

/** Stands for a timer. */
export const ClockIcon = fromLucide(lucide.Clock);

export const CutIcon = fromShapes(<path d="M2 10h5M13 10h5M12 3.5l-4 13" />);
