/** A row of servers, with one group drawn above them and one below. Buttons add and remove members. */

import { useState } from 'react';
import type { QuorumsPicture } from '#/course/pictures/quorums';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { PictureFrame } from '../PictureFrame';
import { Icon } from '../primitives/Card';
import { usePicture } from '../use-picture';
import styles from './Quorums.module.css';
import { isMember, type Slot, toggleMember } from './toggle-member';

export function Quorums({ picture }: { readonly picture: QuorumsPicture }) {
  const state = usePicture(picture);
  const { groups, memberships, hasPartition } = picture.shared;
  const { drawing } = state.frame;
  const control = state.getControl('groups');
  // Each side stays together, so that a partition is always one line.
  const getSide = (server: string) => Number(isMember(memberships[control.index], { group: 1, server }));
  const servers = hasPartition
    ? drawing.servers.toSorted((a, b) => getSide(a.name) - getSide(b.name))
    : drawing.servers;
  const has = (group: number, i: number) =>
    isMember(memberships[control.index], { group, server: servers[i]?.name ?? '' });

  // A group of fixed size keeps the learner's latest choices, and gives up the oldest.
  const [pressed, setPressed] = useState<readonly Slot[]>([]);
  const getRecency = (slot: Slot) =>
    pressed.findLastIndex(({ group, server }) => group === slot.group && server === slot.server);
  const slots = groups
    .flatMap((_, group) => servers.map(({ name }) => ({ group, server: name })))
    .sort((a, b) => getRecency(a) - getRecency(b));

  const renderSlot = (group: number, i: number) => {
    const slot = { group, server: servers[i]?.name ?? '' };
    const next = toggleMember(memberships, control.index, slot, slots);
    const isIn = has(group, i);
    return (
      <div className={cx(styles.slot, toneClass(groups[group]?.tone))} data-group={group}>
        {isIn && (
          <div className={styles.region} data-first={!has(group, i - 1)} data-last={!has(group, i + 1)} />
        )}
        {(isIn || next !== null) && (
          <button
            type="button"
            aria-label={`${slot.server}: ${groups[group]?.chip}. ${groups[group]?.label}`}
            aria-pressed={isIn}
            disabled={next === null}
            onClick={() => {
              setPressed([...pressed, slot]);
              control.select(next ?? control.index);
            }}
          >
            <span>{isIn ? groups[group]?.chip : '+'}</span>
          </button>
        )}
      </div>
    );
  };

  return (
    <PictureFrame state={state}>
      <div className={styles.layout}>
        {groups.map(({ label, tone }, group) => (
          <p key={label} className={cx(styles.label, toneClass(tone))} data-group={group}>
            <b>{label}</b> {drawing.sizes[group]}
          </p>
        ))}
        <div className={styles.servers}>
          {servers.map(({ name, text, icon, tone }, i) => (
            <div
              key={name}
              className={styles.column}
              data-cut={hasPartition && i > 0 && has(0, i) !== has(0, i - 1)}
            >
              {renderSlot(0, i)}
              <p className={cx(styles.server, toneClass(tone))} data-shared={has(0, i) && has(1, i)}>
                <Icon name={icon} size={22} />
                <b>{name}</b>
                <span className={styles.note}>{text}</span>
              </p>
              {renderSlot(1, i)}
            </div>
          ))}
        </div>
      </div>
    </PictureFrame>
  );
}
