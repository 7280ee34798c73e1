/** The home page's figure: two nodes, three faults, and what A observes under each. */
import type { ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { PlayerProvider } from '#/web/stage/player-context';
import { Stage } from '#/web/stage/Stage';
import { Button, CrashIcon, CutIcon, DelayIcon, Status } from '#/web/ui';
import styles from './FaultDemo.module.css';
import { ObservationTimeline } from './ObservationTimeline';
import { StatusIcon } from './StatusIcon';
import { type Fault, faults, useFaultDemo } from './use-fault-demo';

const icons: Readonly<Record<Fault, typeof CutIcon>> = { cut: CutIcon, crash: CrashIcon, slow: DelayIcon };

export function FaultDemo({ scenario, module }: { scenario: Scenario; module: ProtocolModule }) {
  const demo = useFaultDemo(scenario, module);
  const { player, condition, isPlaying, isComplete, result, toggleFault } = demo;
  /** The active fault's button shows its undo action. */
  const getButtonLabel = (fault: Fault): string => {
    const action = scenario.actions.find(({ id }) => id === fault);
    const undoAction = scenario.actions.find(({ id }) => id === action?.undo);
    return (condition === fault ? undoAction : action)?.label ?? fault;
  };
  const showsConclusion = isComplete && !isPlaying && condition !== 'healthy';
  return (
    <PlayerProvider value={player}>
      <figure className={styles.figure} aria-label={scenario.title}>
        <p className="visually-hidden">{scenario.summary}</p>
        <div className={styles.controls}>
          <p>Make it fail</p>
          <div className={styles.faults}>
            {faults.map((fault) => {
              const Icon = icons[fault];
              return (
                <Button
                  key={fault}
                  data-active={fault === condition || undefined}
                  icon={<Icon size={18} />}
                  onClick={() => toggleFault(fault)}
                >
                  {getButtonLabel(fault)}
                </Button>
              );
            })}
          </div>
        </div>
        <div className={styles.stage}>
          <Stage />
        </div>
        <p className={styles.header}>
          <span>What A sees</span>
          <span>A stops waiting after 300 ms</span>
        </p>
        <ObservationTimeline {...demo} />
        <Status className={styles.result}>
          <StatusIcon status={showsConclusion ? 'degraded' : result.status} />
          <span>
            {showsConclusion ? 'Server A can’t tell: all three faults look the same.' : result.text}
          </span>
        </Status>
      </figure>
    </PlayerProvider>
  );
}
