/** The rules of a challenge, and the buttons that they allow. The allowed settings are in its figure. */

import type { Challenge } from '#/course/schema/challenge';
import { capitalize, formatList } from '#/engine/text';
import { RunProvider, SelectedControls } from '#/web/figure';
import type { Player } from '#/web/player';
import { Slider } from '#/web/ui';
import { usePlayerState } from '../players/use-player';
import card from '../questions/Card.module.css';
import styles from './Challenge.module.css';

function formatRules({ knobs, actions, faults, maxFaults }: Challenge['allowed']): string {
  if (!faults) return 'Use only the controls that you see here.';
  const tools = formatList(faults.map(capitalize), 'or');
  const limit = maxFaults === undefined ? '' : maxFaults === 1 ? ', once' : `, at most ${maxFaults} times`;
  const others = knobs || actions ? 'You may also use the other controls here.' : 'The settings are fixed.';
  const disks = faults.includes('crash') ? ' Every disk must survive.' : '';
  return `Use ${tools}${limit}.${disks} ${others}`;
}

interface AllowedControlsProps {
  player: Player;
  allowed: Challenge['allowed'];
}

/** Seeks to the millisecond, which is hard to do on the timeline. */
function MomentSlider({ player }: Omit<AllowedControlsProps, 'allowed'>) {
  const atMs = usePlayerState(player, ({ at }) => Math.round(at / 1000));
  // The cursor can rest for a second of playback after the last event, so that a call can start after all others.
  const endMs = usePlayerState(player, () =>
    Math.ceil(
      Math.min(player.timeLimit(), player.timeScale().end + player.scenario.playbackUsPerSecond) / 1000,
    ),
  );
  return (
    <div className={styles.moment}>
      <Slider
        label="Act at"
        unit="ms"
        min={0}
        max={endMs}
        step={1}
        value={Math.min(atMs, endMs)}
        onCommit={(ms) => player.seek(ms * 1000)}
      />
    </div>
  );
}

export function AllowedControls({ player, allowed }: AllowedControlsProps) {
  return (
    <>
      <p className={card.muted}>{formatRules(allowed)}</p>
      <div className={styles.controls}>
        {!player.scene && (allowed.faults || allowed.actions) && <MomentSlider player={player} />}
        <RunProvider value={player}>
          <SelectedControls knobIds={[]} actionIds={allowed.actions ?? []} />
        </RunProvider>
      </div>
    </>
  );
}
