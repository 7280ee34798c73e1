/** A menu that downloads the run as a history or a Mermaid diagram. */

import { useState } from 'react';
import type { Player } from '#/web/player';
import { DownloadIcon, describeDownload, downloadText, Menu } from '#/web/ui';
import type { ExportFormat } from './export-run';
import styles from './Playground.module.css';

export function ExportMenu({ player }: { player: Player | null }) {
  const [status, setStatus] = useState('');

  async function save(format: ExportFormat): Promise<void> {
    if (!player) return;
    try {
      const { exportRun } = await import('./export-run');
      const file = exportRun(player, format);
      if (!file) return setStatus('This scenario has no shared object, so it has no history to save.');
      downloadText(file.name, file.text, file.type);
      setStatus(`The file has the run as far as it is shown. ${describeDownload(file.name)}`);
    } catch {
      setStatus('The exporter could not be loaded. Try again when the network is back.');
    }
  }

  const createMenuItem = (id: ExportFormat, label: string) => ({ id, label, onSelect: () => void save(id) });
  return (
    <div className={styles.export} data-part="export">
      <Menu
        label="Save this run"
        icon={<DownloadIcon />}
        items={[
          { ...createMenuItem('history', 'History, as JSON'), unavailable: !player?.module.history },
          createMenuItem('mermaid', 'Mermaid sequence diagram'),
        ]}
      />
      <p role="status">{status}</p>
    </div>
  );
}
