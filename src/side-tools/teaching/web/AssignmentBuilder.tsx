/** Lets a teacher choose lessons, puzzles and drills, and gives the link for them. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons, parts } from 'virtual:lessons';
import { hex } from '@scure/base';
import { useEffect, useState } from 'react';
import { LEVELS, type Level } from '#/course/drills/case-code';
import { DRILLS, type Drill } from '#/course/drills/drills';
import { hrefTo, Link, useRouteContext } from '#/web/router';
import {
  Checkbox,
  CopyButton,
  Disclosure,
  NumberField,
  Select,
  Status,
  TextField,
  useEntrySnapshot,
} from '#/web/ui';
import {
  type AssignedDrill,
  type Assignment,
  type CourseItems,
  encodeAssignment,
  ITEM_KINDS,
  type ItemKind,
  MAX_CASES,
  MAX_TITLE_LENGTH,
} from '../model/assignment';
import { courseItems, formatItemCounts } from './course-items';
import styles from './Teach.module.css';
import { useAssignedLessons } from './use-assigned-lessons';

/** What the teacher has chosen. Its lessons are slugs, because their questions have to be loaded. */
type Draft = Omit<Assignment, 'lessons'> & CourseItems;

const emptyDraft: Draft = { title: '', lessons: [], puzzles: [] };

/** Returns the lists with an item added or removed, in the course's order. A lesson takes its required puzzles with it. */
function choose(draft: Draft, kind: ItemKind, slug: string, isChosen: boolean): Partial<Draft> {
  const update = (list: ItemKind, changed: readonly string[]) =>
    courseItems[list].filter((item) => (changed.includes(item) ? isChosen : draft[list].includes(item)));
  const puzzleIds =
    kind === 'lessons'
      ? puzzles.filter(({ lesson, isOptional }) => lesson === slug && !isOptional).map(({ id }) => id)
      : [];
  return { puzzles: update('puzzles', puzzleIds), [kind]: update(kind, [slug]) };
}

const LEVEL_OPTIONS = LEVELS.map((level) => ({ value: String(level), label: `Level ${level}` }));

interface DrillChoiceProps {
  drill: Drill;
  /** Undefined if it isn't chosen. */
  assigned: AssignedDrill | undefined;
  onChange: (assigned: AssignedDrill | undefined) => void;
}

function DrillChoice({ drill: { id, version, title }, assigned, onChange }: DrillChoiceProps) {
  return (
    <div>
      <Checkbox
        label={title}
        checked={assigned !== undefined}
        onChange={(isChecked) => onChange(isChecked ? { id, version, level: 2, count: 5 } : undefined)}
      />
      {assigned && (
        <fieldset className={styles.drillFields} aria-label={title}>
          <NumberField
            label="Cases"
            min={1}
            max={MAX_CASES}
            step={1}
            value={assigned.count}
            onCommit={(count) => onChange({ ...assigned, count })}
          />
          <Select
            label="Level"
            value={String(assigned.level)}
            options={LEVEL_OPTIONS}
            onChange={(level) => onChange({ ...assigned, level: Number(level) as Level })}
          />
        </fieldset>
      )}
    </div>
  );
}

/** @param onLinkChange Gets the link, or an empty string while nothing is chosen, or questions are loading. */
export function AssignmentBuilder({ onLinkChange }: { onLinkChange: (link: string) => void }) {
  const { path } = useRouteContext();
  const [draft, setDraft] = useState(emptyDraft);
  const restored = useEntrySnapshot(() => draft);
  useEffect(() => {
    if (restored) setDraft(restored);
  }, [restored]);
  /** Each change makes another assignment, because the teacher may have handed out the link from before it. */
  function edit(change: Partial<Draft>): void {
    const id = hex.encode(crypto.getRandomValues(new Uint8Array(6)));
    setDraft((latest) => ({ ...latest, ...change, id }));
  }
  const { lessons: assignedLessons, hasFailed } = useAssignedLessons(draft.lessons);
  const { drills = [] } = draft;
  const isEmpty = drills.length === 0 && ITEM_KINDS.every((kind) => draft[kind].length === 0);
  const assignment = isEmpty || !assignedLessons ? null : { ...draft, lessons: assignedLessons };
  const to = assignment ? `/assignment/${encodeAssignment(assignment)}` : '';
  const link = to && new URL(hrefTo(path, to), location.href).href;
  useEffect(() => onLinkChange(link), [link, onLinkChange]);

  const findChosen = (id: string) => drills.find((drill) => drill.id === id);
  const chooseDrill = (changedId: string, assigned: AssignedDrill | undefined) =>
    edit({
      drills: DRILLS.flatMap(({ id }) => (id === changedId ? assigned : findChosen(id)) ?? []),
    });

  function describeMissingLink(): string {
    if (isEmpty) return 'The link appears here when you have chosen a lesson, a puzzle or an exercise.';
    return hasFailed
      ? 'The questions didn’t load. Check your connection, and reload the page.'
      : 'Loading the questions…';
  }

  const renderChoice = (kind: ItemKind, slug: string, label: string) => (
    <Checkbox
      key={`${kind} ${slug}`}
      label={label}
      checked={draft[kind].includes(slug)}
      onChange={(isChecked) => edit(choose(draft, kind, slug, isChecked))}
    />
  );

  return (
    <div className={styles.panel}>
      <TextField
        label="Title"
        placeholder="Week 3: replication"
        maxLength={MAX_TITLE_LENGTH}
        value={draft.title}
        onChange={(title) => edit({ title })}
      />
      <Disclosure summary={`Choose lessons (${draft.lessons.length} chosen)`}>
        <div className={styles.choices}>
          {parts.map((part) => (
            <fieldset key={part.title}>
              <legend>{part.title}</legend>
              {part.lessons.map(({ slug, term }) => renderChoice('lessons', slug, term))}
            </fieldset>
          ))}
        </div>
      </Disclosure>
      <Disclosure summary={`Choose puzzles (${draft.puzzles.length} chosen)`}>
        <div className={styles.choices}>
          {puzzles.map(({ id, lesson, title, concept, difficulty }) =>
            renderChoice(
              'puzzles',
              id,
              `${title} (${lessons.find(({ slug }) => slug === lesson)?.term}). ${concept}. ${difficulty}.`,
            ),
          )}
        </div>
      </Disclosure>
      <Disclosure summary={`Choose exercises (${drills.length} chosen)`}>
        {DRILLS.map((drill) => (
          <DrillChoice
            key={drill.id}
            drill={drill}
            assigned={findChosen(drill.id)}
            onChange={(assigned) => chooseDrill(drill.id, assigned)}
          />
        ))}
      </Disclosure>
      {!assignment ? (
        <Status>{describeMissingLink()}</Status>
      ) : (
        <>
          <TextField label={`The link, with ${formatItemCounts(assignment)}`} value={link} readOnly mono />
          <div className={styles.actions}>
            <CopyButton text={() => link} successMessage="Copied.">
              Copy the link
            </CopyButton>
            <Link to={to}>See it as a student</Link>
          </div>
        </>
      )}
    </div>
  );
}
