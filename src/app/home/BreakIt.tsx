/** The figure of the front page: the system, three ways to silence it, and what A sees of each. */
import { Network, RunProvider, ToneSign } from '#/figure';
import { Button, CrashIcon, CutIcon, DelayIcon } from '#/ui';
import styles from './BreakIt.module.css';
import { type Breaking, type Fault, faults } from './breaking';
import { Strips } from './Strips';

const icons: Readonly<Record<Fault, typeof CutIcon>> = { cut: CutIcon, crash: CrashIcon, slow: DelayIcon };

export function BreakIt(breaking: Breaking) {
  const { player, world, playing, seen, all, result, press } = breaking;
  const { scenario } = player;
  const next = all ? undefined : faults.find((fault) => fault !== world && seen[fault] === undefined);
  /** The pressed button is named after what it does now. */
  const label = (fault: Fault): string => {
    const action = scenario.actions.find(({ id }) => id === fault);
    const back = scenario.actions.find(({ id }) => id === action?.undo);
    return (world === fault ? back : action)?.label ?? fault;
  };
  const same = all && !playing && world !== 'calm';
  return (
    <RunProvider value={player}>
      <figure className={styles.figure} aria-label={scenario.title}>
        <p className="visually-hidden">{scenario.summary}</p>
        <Network height={180} readOnly />
        <div className={styles.front}>
          <p className={styles.head}>
            <b>Make it fail</b>
            <span>{world === 'calm' ? 'Press one, and A asks again' : 'One fault at a time'}</span>
          </p>
          <div className={styles.faults}>
            {faults.map((fault) => {
              const Icon = icons[fault];
              return (
                <Button
                  key={fault}
                  variant={fault === next ? 'primary' : 'plain'}
                  icon={<Icon size={18} />}
                  onClick={() => press(fault)}
                >
                  {label(fault)}
                </Button>
              );
            })}
          </div>
        </div>
        <div className={styles.result}>
          <p role="status" className={styles.says}>
            <ToneSign tone={same ? 'apart' : (result?.tone ?? 'plain')} />
            <span>{same ? 'Three different faults look the same to A.' : result?.says}</span>
          </p>
          <p className={styles.head}>
            <b>What A sees</b>
            <span>A stops waiting after 300 ms</span>
          </p>
          <Strips {...breaking} />
        </div>
      </figure>
    </RunProvider>
  );
}
