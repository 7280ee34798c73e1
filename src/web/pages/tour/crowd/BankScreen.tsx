/** The learner answers CAP's dilemma for a whole queue, and sees what each answer costs. */

import { type ReactNode, useState } from 'react';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { Point } from '#/engine/contracts';
import { group } from '#/web/drawing/shapes';
import { drawToken } from '#/web/stage/marks/draw-marks';
import { Button } from '#/web/ui';
import { StoryPanel } from '../StoryPanel';
import styles from './CrowdScreen.module.css';
import { CrowdStage } from './CrowdStage';
import { CUSTOMER_COUNT, type Face } from './crowd';
import { PercentSlider } from './PercentSlider';
import { type Policy, serveQueue, type Withdrawal } from './serve-queue';

const OVERDRAFT_DOLLARS = 20;
const STEP_PERCENT = 5;

const POLICIES = [
  {
    id: 'pay',
    label: 'Pay them all',
    title: 'You chose availability',
    text: 'Every customer has cash, and the bank must look for overdrafts once the link is back. Choose this if mistakes are rare, and you can repair them later.',
  },
  {
    id: 'refuse',
    label: 'Refuse them all',
    title: 'You chose consistency',
    text: 'No account is overdrawn, but no customer has cash. Choose this if you can’t repair a mistake. Servers A and C can still pay, because they are a majority.',
  },
] as const;

const QUESTION = {
  title: 'Now there is a queue',
  text: `You are server B, cut off. ${CUSTOMER_COUNT} customers want $60 each, and each shares a $100 account with a partner. Some partners have just taken $60 elsewhere, and you can’t tell which.`,
};

/** Customers see cash or an error. They don't see an overdraft. */
const FACES: Record<Withdrawal, Face> = {
  paid: { mood: 'pleased' },
  overdrawn: { mood: 'pleased', highlight: 'harm', tag: `−$${OVERDRAFT_DOLLARS}` },
  'rightly refused': { mood: 'annoyed', highlight: 'ok', tag: '$40' },
  'wrongly refused': { mood: 'annoyed' },
};

const drawServer = (_: readonly Point[], top: Point) => [
  group(
    top,
    drawToken({ text: 'B is cut off', glyph: 'scissors', tone: 'stored', size: 28, width: 250, height: 64 }),
  ),
];

function renderQueue(withdrawals: readonly Withdrawal[]) {
  const count = (kind: string) => withdrawals.filter((other) => other === kind).length;
  const [overdrawn, wronged] = [count('overdrawn'), count('wrongly refused')];
  let text = 'No mistakes, by luck';
  if (overdrawn > 0) text = `The bank is $${(OVERDRAFT_DOLLARS * overdrawn).toLocaleString('en-US')} short`;
  if (wronged > 0) text = `${wronged} can’t get their own money`;
  return (
    <CrowdStage
      faces={withdrawals.map((withdrawal) => FACES[withdrawal])}
      headline={{ text }}
      counts={Object.entries(FACES).map(([label, { mood, highlight }]) => ({
        label,
        tone: highlight ?? (mood === 'pleased' ? 'ok' : 'waiting'),
        count: count(label),
      }))}
    />
  );
}

interface BankScreenProps {
  loaded: LoadedPuzzle;
  next: ReactNode;
  /** Called once both answers have been tried. */
  onDone: () => void;
}

export function BankScreen({ loaded, next, onDone }: BankScreenProps) {
  /** Without repeats, and the present one last. */
  const [tried, setTried] = useState<readonly Policy[]>([]);
  const policy = tried.at(-1);
  const isDone = tried.length === POLICIES.length;
  const [stalePercent, setStalePercent] = useState(2 * STEP_PERCENT);
  const { title, text } = POLICIES.find((other) => other.id === policy) ?? QUESTION;
  const stage = policy ? (
    renderQueue(serveQueue(loaded.solution, policy, stalePercent))
  ) : (
    <CrowdStage
      faces={Array.from({ length: CUSTOMER_COUNT }, () => ({ mood: 'waiting' }))}
      drawSystem={drawServer}
    />
  );
  function choose(chosen: Policy): void {
    const policies = [...tried.filter((other) => other !== chosen), chosen];
    setTried(policies);
    if (policies.length === POLICIES.length) onDone();
  }
  const controls = (
    <>
      <PercentSlider
        label="Partners who took $60"
        value={stalePercent}
        min={0}
        max={100}
        step={STEP_PERCENT}
        onChange={setStalePercent}
      />
      <div className={styles.choices}>
        {POLICIES.map((choice) => (
          <Button key={choice.id} pressed={choice.id === policy} onClick={() => choose(choice.id)}>
            {choice.label}
          </Button>
        ))}
      </div>
      {isDone ? next : <p className={styles.buttonRow}>{policy && 'Now try the other answer.'}</p>}
    </>
  );
  return (
    <StoryPanel
      title={title}
      stage={stage}
      feedback={<p className={styles.text}>{text}</p>}
      controls={controls}
    />
  );
}
