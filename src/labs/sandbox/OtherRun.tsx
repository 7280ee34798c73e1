/**
 * A long run is shown before all of it has been computed. When it has come to where its sender left it, this says so
 * if something else has come of it than there.
 */

import { useEffect, useState } from 'react';
import type { Player } from '#/player';
import type { RunPayload } from '#/scenario/link/payload';
import { digestText } from '#/sim';
import { Notice } from '#/ui';

export interface OtherRunProps {
  player: Player | null;
  payload: RunPayload | null;
}

export function OtherRun({ player, payload }: OtherRunProps) {
  const [other, setOther] = useState(false);
  useEffect(() => {
    setOther(false);
    if (!player || !payload) return;
    const { cursor, digest } = payload;
    const look = () => {
      const { run, frontier } = player.store.getState();
      if (run !== 0 || frontier < cursor.index) return;
      stop();
      setOther(digestText(player.recording.viewAt(0, cursor.index).digest) !== digest);
    };
    const stop = player.store.subscribe(look);
    look();
    return stop;
  }, [player, payload]);
  if (!other) return null;
  return (
    <Notice tone="warning" title="This run came out differently here" live="polite">
      <p>
        It has the same start and the same steps as the run in the link, but other things happened. The link
        was probably made with another version of the lab.
      </p>
    </Notice>
  );
}
