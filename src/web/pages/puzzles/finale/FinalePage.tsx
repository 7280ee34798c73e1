/** The game's finale: without an attacker, a lossy network plays the learner's first trick, and their fix stops it. */

import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import { useReducedMotion } from '#/web/figure/use-reduced-motion';
import { Panel } from '#/web/puzzle';
import { Link } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Button, cx, Range, Switch } from '#/web/ui';
import { GameFrame } from '../GameFrame';
import { NextButton } from '../NextButton';
import { ENDING_PATH } from '../puzzle-order';
import { CrowdStage } from './CrowdStage';
import { describeCrowd, type Guidance } from './describe-crowd';
import styles from './FinalePage.module.css';
import {
  type CrowdRun,
  CUSTOMER_COUNT,
  FIRST_SETTINGS,
  LOSS_STEP_PERCENT,
  MAX_LOSS_PERCENT,
  PRICE_DOLLARS,
  simulateCrowd,
} from './simulate-crowd';

const PLAYBACK_US_PER_MS = 220;
/** A tab that was hidden goes on where it was. */
const MAX_FRAME_MS = 200;

type Phase = 'ready' | 'playing' | 'ended';

const PROMPTS = { loss: 'Drag the loss further up.', fix: 'Switch your fix on.' };

function getGuidance(run: CrowdRun, phase: Phase): Guidance {
  switch (phase) {
    case 'ready':
      return {
        title: 'Now take your hands off',
        text: `Back at the first shop, ${CUSTOMER_COUNT} customers each want a $${PRICE_DOLLARS} pizza. Their network loses a few messages, and a phone that hears nothing retries once. Can anything go wrong without you?`,
        next: null,
      };
    case 'playing':
      return {
        title: 'Everybody pays…',
        text: 'Requests go to Payments, and receipts come back. A cross marks a lost message.',
        next: null,
      };
    case 'ended':
      return describeCrowd(run);
  }
}

interface PlaybackProps {
  run: CrowdRun;
  phase: Phase;
  setPhase: (phase: Phase) => void;
}

/** Keeps the time, so that a frame renders only the stage. */
function Playback({ run, phase, setPhase }: PlaybackProps) {
  const [now, setNow] = useState(0);
  useEffect(() => {
    if (phase !== 'playing') return;
    let previousMs: number | undefined;
    let playedUs = 0;
    let frame = requestAnimationFrame(function advance(timeMs) {
      playedUs += PLAYBACK_US_PER_MS * Math.min(MAX_FRAME_MS, timeMs - (previousMs ?? timeMs));
      previousMs = timeMs;
      setNow(playedUs);
      if (playedUs >= run.endUs) setPhase('ended');
      else frame = requestAnimationFrame(advance);
    });
    return () => {
      cancelAnimationFrame(frame);
      setNow(0);
    };
  }, [run, phase, setPhase]);
  return <CrowdStage run={run} now={phase === 'ended' ? run.endUs : now} />;
}

export function FinalePage() {
  const prefersReducedMotion = useReducedMotion();
  const [phase, setPhase] = useState<Phase>('ready');
  const [settings, setSettings] = useState(FIRST_SETTINGS);
  // The slider moves at once, and the crowd follows as fast as the device can.
  const shownSettings = useDeferredValue(settings);
  const run = useMemo(() => simulateCrowd(shownSettings), [shownSettings]);
  const { title, text, next } = getGuidance(run, phase);
  const hasEnded = phase === 'ended';
  const play = () => setPhase(prefersReducedMotion ? 'ended' : 'playing');

  const controls = (
    <>
      <div className={cx(styles.setting, styles.loss, next === 'loss' && styles.suggested)}>
        <span className={styles.label} aria-hidden="true">
          <b>{settings.lossPercent}&nbsp;%</b> of messages lost
        </span>
        <Range
          hasNativeLook
          aria-label="Messages lost"
          aria-valuetext={`${settings.lossPercent} %`}
          min={0}
          max={MAX_LOSS_PERCENT}
          step={LOSS_STEP_PERCENT}
          value={settings.lossPercent}
          disabled={!hasEnded}
          onChange={({ target }) => setSettings({ ...settings, lossPercent: Number(target.value) })}
        />
      </div>
      <Switch
        className={cx(styles.setting, next === 'fix' && styles.suggested)}
        label={
          <span className={styles.label}>
            <b>Your fix</b> Key and charge in one transaction
          </span>
        }
        checked={settings.isFixed}
        disabled={!hasEnded}
        onChange={(isFixed) => setSettings({ ...settings, isFixed })}
      />
      {phase === 'ready' && (
        <Button variant="primary" onClick={play}>
          Open the shop
        </Button>
      )}
      {phase === 'playing' && <Button onClick={() => setPhase('ended')}>Show the result</Button>}
      {hasEnded && !prefersReducedMotion && <Button onClick={play}>Replay</Button>}
      {hasEnded && settings.isFixed && <NextButton to={ENDING_PATH} label="See your results" />}
      <span className={styles.buttonRow} />
    </>
  );
  return (
    <GameFrame links={<Link to={ENDING_PATH}>Skip</Link>}>
      <Panel
        title={title}
        renderTitle={() => <PageTitle>{title}</PageTitle>}
        stage={<Playback run={run} phase={phase} setPhase={setPhase} />}
        feedback={
          <p className={styles.text}>
            {text} {next && <strong>{PROMPTS[next]}</strong>}
          </p>
        }
        controls={controls}
      />
    </GameFrame>
  );
}
