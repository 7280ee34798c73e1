/** Things to try in the figure, numbered, and ticked once they are done. What a line asks for is what it says in bold. */

import { Children, isValidElement, type ReactNode, useEffect, useState } from 'react';
import type { Player } from '#/player';
import { cx } from '#/ui';
import styles from './Hook.module.css';

export function Try({ player, children }: { player: Player; children: ReactNode }) {
  const tried = useTried(player);
  return (
    <ol className={styles.try}>
      {Children.toArray(children)
        .filter(isValidElement<{ children: ReactNode }>)
        .map((line, i) => {
          const asked = boldIn(line.props.children);
          const done = asked.length > 0 && asked.every((words) => tried.has(words));
          return (
            <li key={line.key} className={cx(done && styles.done)} data-number={i + 1}>
              <span>
                {done && <span className="visually-hidden">Done: </span>}
                {line.props.children}
              </span>
            </li>
          );
        })}
    </ol>
  );
}

const textOf = (node: ReactNode): string =>
  Children.toArray(node)
    .map((part) =>
      isValidElement<{ children: ReactNode }>(part) ? textOf(part.props.children) : String(part),
    )
    .join('');

function boldIn(node: ReactNode): readonly string[] {
  return Children.toArray(node).flatMap((part) => {
    if (!isValidElement<{ children: ReactNode }>(part)) return [];
    return part.type === 'strong' ? [textOf(part.props.children)] : boldIn(part.props.children);
  });
}

/** What a menu of the picture calls a command: "Crash", "Restart". */
const chosen = ({ verb }: { readonly verb: string }): string =>
  `${verb.charAt(0).toUpperCase()}${verb.slice(1)}`;

/**
 * The words of what has been done and seen to its end: "Play", the names of knobs that were moved, buttons pressed, and
 * what was chosen in the picture.
 */
function useTried(player: Player): ReadonlySet<string> {
  const [tried, setTried] = useState<ReadonlySet<string>>(new Set());
  useEffect(
    () =>
      player.store.subscribe(({ ended, begun, branch }) => {
        if (!ended || !begun) return;
        const { knobs, actions } = player.scenario;
        const taken = player.recording.branch(branch).steps;
        const steps = JSON.stringify(taken);
        const done = [
          'Play',
          ...knobs.filter((knob) => player.knob(knob.id) !== knob.default).map(({ label }) => label),
          ...actions
            .filter(({ command }) => command && steps.includes(JSON.stringify(command)))
            .map(({ label }) => label),
          ...taken.flatMap((step) => ('command' in step ? [chosen(step.command)] : [])),
        ];
        setTried((before) =>
          done.every((words) => before.has(words)) ? before : new Set([...before, ...done]),
        );
      }),
    [player],
  );
  return tried;
}
