import { useEffect } from 'react';
import { formatRowLabel, type Row } from '#/course/playground/playground';
import { announce } from '#/web/ui';
import type { PlaygroundPlayer } from './playground-player';

/** Tells a screen reader the first trouble after each change, with its reason, and then the first harm. */
export function useTroubleAnnouncement(player: PlaygroundPlayer): void {
  useEffect(() => {
    const { session, playground } = player;
    let told = { changedAtUs: -1, isHarm: false };
    return player.store.subscribe(({ explained, isDragging, settings }) => {
      const { changedAtUs } = session;
      const troubles = player.troubles.map((one) =>
        one && one.moment.view.at >= changedAtUs ? one : undefined,
      );
      const trouble = troubles.find((one) => one?.status === 'wrong') ?? troubles.find(Boolean);
      if (explained || isDragging || !trouble) return;
      const isHarm = trouble.status === 'wrong';
      if (told.changedAtUs === changedAtUs && (told.isHarm || !isHarm)) return;
      told = { changedAtUs, isHarm };
      const label = formatRowLabel(playground.rows[troubles.indexOf(trouble)] as Row, settings.values);
      announce(`${label}: ${playground.system.statusNames[trouble.status]}. ${trouble.explain().text}`);
    });
  }, [player]);
}
