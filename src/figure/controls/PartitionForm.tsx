/** A form to partition the network: choose one side and a direction, or repair the links that are cut. */

import { useId, useState } from 'react';
import type { NodeId, View } from '#/sim';
import { Button, Checkbox, HealIcon, PartitionIcon, Select } from '#/ui';
import { formatLinks } from '../format/links';
import { formatNode } from '../format/names';
import { useRun, useView } from '../run';
import styles from './PartitionForm.module.css';

interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
}

const DIRECTIONS = [
  { value: 'both', label: 'Both ways' },
  { value: 'out', label: 'Only from the ticked side' },
  { value: 'in', label: 'Only towards the ticked side' },
] as const;
type Direction = (typeof DIRECTIONS)[number]['value'];

/** Returns the uncut links that cross between `side` and the other nodes. */
function findCrossingLinks(view: View, side: ReadonlySet<NodeId>, direction: Direction): readonly Link[] {
  return view.links
    .filter(({ from, to, cut }) => {
      if (cut || side.has(from) === side.has(to)) return false;
      return direction === 'both' || (direction === 'out') === side.has(from);
    })
    .map(({ from, to }) => ({ from, to }));
}

/** Returns the cut links, with the two directions of a link grouped together. */
function groupCutLinks(view: View): readonly (readonly Link[])[] {
  const groups: Link[][] = [];
  for (const { from, to, cut } of view.links) {
    if (!cut) continue;
    const reverseGroup = groups.find((g) => g.some((l) => l.from === to && l.to === from));
    if (reverseGroup) reverseGroup.push({ from, to });
    else groups.push([{ from, to }]);
  }
  return groups;
}

function SidePicker({ side, setSide }: { side: ReadonlySet<NodeId>; setSide: (next: Set<NodeId>) => void }) {
  const { scenario } = useRun();
  const others = scenario.nodes.filter((n) => !side.has(n.id as NodeId));
  const titleId = useId();
  return (
    <div className={styles.sides}>
      <fieldset>
        <legend className={styles.legend}>One side</legend>
        {scenario.nodes.map((node) => {
          const id = node.id as NodeId;
          return (
            <Checkbox
              key={id}
              label={formatNode(scenario, id)}
              checked={side.has(id)}
              onChange={(isChecked) => {
                const next = new Set(side);
                if (isChecked) next.add(id);
                else next.delete(id);
                setSide(next);
              }}
            />
          );
        })}
      </fieldset>
      <section aria-labelledby={titleId}>
        <p id={titleId} className={styles.legend}>
          The other side
        </p>
        <ul className={styles.otherSide}>
          {others.map((node) => (
            <li key={node.id} translate="no">
              {formatNode(scenario, node.id)}
            </li>
          ))}
          {others.length === 0 && <li>nobody</li>}
        </ul>
      </section>
    </div>
  );
}

export function PartitionForm() {
  const run = useRun();
  const view = useView();
  const { scenario } = run;
  const [side, setSide] = useState<ReadonlySet<NodeId>>(new Set());
  const [direction, setDirection] = useState<Direction>('both');
  const links = findCrossingLinks(view, side, direction);
  const cuts = groupCutLinks(view);
  return (
    <div className={styles.form}>
      <SidePicker side={side} setSide={setSide} />
      <Select label="What is cut" value={direction} options={DIRECTIONS} onChange={setDirection} />
      <Button
        icon={<PartitionIcon />}
        unavailable={links.length === 0}
        onClick={() => run.dispatch({ verb: 'cut', links })}
      >
        {links.length === 0 ? 'Cut between them' : `Cut ${formatLinks(scenario, links)}`}
      </Button>
      <p className={styles.legend}>Cut now</p>
      {cuts.length === 0 ? (
        <p className={styles.empty}>Every link is whole.</p>
      ) : (
        <ul className={styles.cuts}>
          {cuts.map((group) => {
            const name = formatLinks(scenario, group);
            return (
              <li key={name} className={styles.cut}>
                <span>{name}</span>
                <Button
                  icon={<HealIcon />}
                  aria-label={`Repair ${name}`}
                  onClick={() => run.dispatch({ verb: 'heal', links: group })}
                >
                  Repair
                </Button>
              </li>
            );
          })}
        </ul>
      )}
      {cuts.length > 1 && (
        <Button icon={<HealIcon />} onClick={() => run.dispatch({ verb: 'heal', links: cuts.flat() })}>
          Repair all
        </Button>
      )}
    </div>
  );
}
