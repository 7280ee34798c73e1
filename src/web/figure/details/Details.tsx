/** The Details drawer: a list of sections and the selected one. Loaded when it is first opened. */

import { type KeyboardEvent, useEffect, useId, useRef } from 'react';
import { PropertyBadges } from '../panels/PropertyBadges';
import { useRun } from '../run';
import styles from './Details.module.css';
import { getSections, type SectionOptions } from './sections';
import type { SectionId } from './use-details';

export type DetailsProps = SectionOptions;

const TAB_OFFSETS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowRight: 1,
  ArrowUp: -1,
  ArrowLeft: -1,
};

export function Details(options: DetailsProps) {
  const { details } = options;
  const id = useId();
  const tabsRef = useRef<HTMLDivElement>(null);
  const sections = getSections(useRun(), options);
  const current = sections.find((section) => section.id === details.section) ?? sections[0];
  // The drawer is far from the menu that opens it.
  useEffect(() => {
    if (!document.activeElement?.closest('[data-menu], [role=menu]')) return;
    tabsRef.current?.querySelector<HTMLElement>('[aria-selected=true]')?.focus();
  }, []);
  if (!current) return null;

  const select = (section: SectionId) => details.update({ section });
  const onTabKeyDown = (event: KeyboardEvent) => {
    const offset = TAB_OFFSETS[event.key];
    const next = offset && sections.at((sections.indexOf(current) + offset) % sections.length);
    if (!next) return;
    event.preventDefault();
    select(next.id);
    document.getElementById(`${id}${next.id}`)?.focus();
  };

  return (
    <div className={styles.details}>
      <div ref={tabsRef} role="tablist" aria-label="Details" className={styles.tabs} onKeyDown={onTabKeyDown}>
        {sections.map((section) => (
          <button
            key={section.id}
            id={`${id}${section.id}`}
            type="button"
            role="tab"
            className={styles.tab}
            aria-selected={section === current}
            aria-controls={section === current ? `${id}panel` : undefined}
            tabIndex={section === current ? 0 : -1}
            onClick={() => select(section.id)}
          >
            {section.label}
          </button>
        ))}
      </div>
      <section
        key={current.id}
        id={`${id}panel`}
        role="tabpanel"
        className={styles.panel}
        aria-labelledby={`${id}${current.id}`}
        data-drawer={current.id}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
        tabIndex={0}
      >
        {current.controls && <div className={styles.header}>{current.controls}</div>}
        <div className={styles.content}>{current.content}</div>
      </section>
      <div className={styles.phoneBadges}>
        <PropertyBadges />
      </div>
    </div>
  );
}
