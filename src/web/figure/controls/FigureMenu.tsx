/** The one menu of a figure, with every control that isn't always in sight. */

import { useRef } from 'react';
import { capitalize } from '#/engine/text';
import {
  DetailsIcon,
  DuplicateIcon,
  FullScreenIcon,
  IconButton,
  LinkIcon,
  Menu,
  type MenuAction,
  MoreIcon,
  ResetIcon,
  UndoIcon,
  useToast,
  ZoomInIcon,
} from '#/web/ui';
import type { FaultPicker } from '../faults/fault-picker';
import { ToolIcon } from '../faults/ToolIcon';
import { MAIN_TOOLS, TOOLS, type Tool } from '../faults/tools';
import { useRun, useRunState } from '../run';

export interface ShareSource {
  /** Resolves to null if the run is too long for a link. */
  readonly createLink: () => Promise<string | null>;
  readonly createEmbedCode: () => Promise<string | null>;
}

const TOO_LONG_MESSAGE = 'This run is too long for a link. Start over, and share a shorter run.';

const MORE_TOOLS = (Object.keys(TOOLS) as Tool[]).filter((tool) => !MAIN_TOOLS.includes(tool));

/** Each of these adds its items to the menu. */
interface FigureMenuProps {
  picker?: FaultPicker | undefined;
  share?: ShareSource | undefined;
  hasUndo?: boolean;
  onOtherFaults?: (() => void) | undefined;
  /** Defaults to discarding the commands. */
  onStartOver?: () => void;
  onDetails?: (() => void) | undefined;
  onSettings?: (() => void) | undefined;
  onZoom?: (() => void) | undefined;
  onFullScreen?: (() => void) | undefined;
}

export function FigureMenu({
  picker,
  share,
  hasUndo,
  onOtherFaults,
  onStartOver,
  onDetails,
  onSettings,
  onZoom,
  onFullScreen,
}: FigureMenuProps) {
  const run = useRun();
  const speed = useRunState((s) => s.speed);
  const canUndo = useRunState((s) => s.canUndo);
  const buttonRef = useRef<HTMLButtonElement | null>(null);
  const toast = useToast();
  async function copy(createText: () => Promise<string | null>, successMessage: string): Promise<void> {
    const text = await createText();
    if (text === null) return toast({ text: TOO_LONG_MESSAGE });
    try {
      await navigator.clipboard.writeText(text);
      toast({ text: successMessage });
    } catch {
      toast({ text: `Your browser did not let the page copy. Here it is: ${text}` });
    }
  }

  const createItem = (
    label: string,
    Icon: typeof LinkIcon | null,
    onSelect: (() => void) | undefined,
  ): MenuAction[] => (onSelect ? [{ id: label, label, icon: Icon && <Icon size={18} />, onSelect }] : []);
  const runItems = [
    ...createItem('Other faults', DuplicateIcon, onOtherFaults),
    ...createItem('Details', DetailsIcon, onDetails),
    ...createItem('More settings', null, onSettings),
    ...createItem('Undo', UndoIcon, hasUndo ? run.undo : undefined).map((item) => ({
      ...item,
      unavailable: !canUndo,
    })),
    ...createItem('Start over', ResetIcon, onStartOver ?? (() => run.reset())),
    ...createItem('Zoom in on the timeline', ZoomInIcon, onZoom),
    ...createItem('Present', FullScreenIcon, onFullScreen),
    ...createItem('Copy link', LinkIcon, share && (() => void copy(share.createLink, 'Link copied.'))),
    ...createItem(
      'Copy embed code',
      null,
      share && (() => void copy(share.createEmbedCode, 'Embed code copied.')),
    ),
  ];
  const faultItems = (picker ? MORE_TOOLS : []).map((tool) => ({
    id: tool,
    label: TOOLS[tool].label,
    icon: <ToolIcon tool={tool} />,
    ...(picker?.tool === tool && { checked: true }),
    onSelect: () => (picker?.tool === tool ? picker.cancel() : picker?.pick(tool, buttonRef.current)),
  }));
  const speedItems = run.speeds.map(({ label, factor }, i) => ({
    id: label,
    label: capitalize(label),
    aside: `${factor}×`,
    checked: i === speed,
    onSelect: () => run.setSpeed(i),
  }));
  const labels = [...runItems, ...faultItems, ...run.scenario.knobs].map(({ label }) => label);
  return (
    <Menu
      label="More"
      align="end"
      hasColumns
      items={[
        { heading: 'This run' },
        ...runItems,
        { heading: 'More faults' },
        ...faultItems,
        { heading: 'Speed' },
        ...speedItems,
      ]}
      renderTrigger={({ ref, ...trigger }) => (
        <IconButton
          {...trigger}
          ref={(button) => {
            ref.current = buttonRef.current = button;
          }}
          label="More"
          icon={<MoreIcon size={20} />}
          data-menu={labels.join('|')}
        />
      )}
    />
  );
}
