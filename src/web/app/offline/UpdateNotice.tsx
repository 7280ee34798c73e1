/** Tells the user that a new version is available. */
import { Button, CloseIcon, IconButton, useAnnouncement } from '#/web/ui';
import { applyUpdate, dismissUpdate, useUpdate } from './app-update';
import styles from './UpdateNotice.module.css';

const MESSAGES = {
  waiting: ['A new version is ready.', 'Update'],
  activating: ['This page will reload by itself.', 'Updating…'],
  activated: ['Another tab has updated the app. This page still runs the old one.', 'Reload this page'],
} as const;

export function UpdateNotice() {
  const update = useUpdate();
  const ref = useAnnouncement<HTMLDivElement>({ isUrgent: true });
  return (
    <div ref={ref} className={styles.region}>
      {update !== 'none' && (
        <div className={styles.notice}>
          <span>{MESSAGES[update][0]}</span>
          <Button variant="primary" unavailable={update === 'activating'} onClick={applyUpdate}>
            {MESSAGES[update][1]}
          </Button>
          <IconButton label="Dismiss" icon={<CloseIcon size={18} />} onClick={dismissUpdate} />
        </div>
      )}
    </div>
  );
}
