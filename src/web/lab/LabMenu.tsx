/** Shares and exports the run on the stage, and sets the speed of playback. */

import { createLabLink } from '#/course/lab/create-lab-link';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { useShare } from '#/web/puzzle/frame/ShareButton';
import { useCopyEmbedCode } from '#/web/puzzle/frame/use-copy-embed-code';
import type { LiveRun } from '#/web/puzzle/live/use-live-run';
import { useSpeedMenu } from '#/web/puzzle/playback/use-speed';
import {
  Button,
  describeDownload,
  downloadText,
  IconButton,
  Menu,
  type MenuEntry,
  MoreIcon,
  useToast,
} from '#/web/ui';
import { type ExportFormat, exportRun } from './export-run';

interface LabMenuProps {
  run: LiveRun;
  /** As a link names it. */
  scenario: Scenario;
  getUrl: (path: string) => string;
}

export function LabMenu({
  run: {
    prepared: { player, setup },
    playback: { pausedUs },
  },
  scenario,
  getUrl,
}: LabMenuProps) {
  const toast = useToast();
  const share = useShare();
  const speedMenu = useSpeedMenu();
  const copyEmbedCode = useCopyEmbedCode();

  /** The link opens where the learner has paused, and otherwise plays from the start. */
  function sendLink(path: string, send: (url: string) => Promise<void>): void {
    const hash = createLabLink(scenario, player.module, setup, pausedUs ?? 0);
    if (hash === null) toast({ text: 'This run is too long for a link. Remove some faults, and try again.' });
    else void send(getUrl(`${path}${hash}`));
  }

  function download(format: ExportFormat): void {
    const file = exportRun(player, format);
    if (!file) return;
    downloadText(file.name, file.text, file.type);
    toast({ text: describeDownload(file.name) });
  }

  const items: MenuEntry[] = [
    ...speedMenu,
    { heading: 'This run' },
    {
      id: 'embed',
      label: 'Copy embed code',
      onSelect: () => sendLink(`/embed/${scenario.name}/`, (url) => copyEmbedCode(url, scenario.title)),
    },
    { id: 'mermaid', label: 'Export a Mermaid diagram', onSelect: () => download('mermaid') },
    ...(player.module.history
      ? [{ id: 'history', label: 'Export the history as JSON', onSelect: () => download('history') }]
      : []),
  ];
  return (
    <>
      <Button variant="quiet" onClick={() => sendLink('/lab/', share)}>
        Share
      </Button>
      <Menu
        label="More"
        align="end"
        items={items}
        renderTrigger={(trigger) => <IconButton {...trigger} label="More" icon={<MoreIcon size={20} />} />}
      />
    </>
  );
}
