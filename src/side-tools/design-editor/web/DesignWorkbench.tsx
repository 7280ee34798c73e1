/** A design's cards beside its result, which follows every edit. */

import { useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { compileDesign } from '#/engine/designs/compile-design';
import { CardError } from '#/engine/designs/compile-flow';
import type { Program } from '#/engine/designs/program';
import { type Design, DesignError } from '#/engine/designs/schema';
import type { Story } from '#/engine/designs/verdict/problems';
import { ChevronDownIcon, cx, useToast } from '#/web/ui';
import { editDesign } from '../model/edit-design';
import styles from './DesignWorkbench.module.css';
import { type Editor, EditorContext } from './editor/editor-context';
import { FlowBoard } from './editor/FlowBoard';
import { Promises } from './editor/Promises';
import { Failures, Items, Users } from './editor/Setup';
import { createCardNotes } from './result/card-notes';
import { Headline, type HeadlineContent } from './result/Headline';
import { ResultPane } from './result/ResultPane';
import { StoryView } from './result/StoryView';
import { useVerdict, type VerdictState } from './result/use-verdict';

interface DesignWorkbenchProps {
  design: Design;
  name: string;
  /** Gets a design that `parseDesign` accepts, but that may not compile. */
  onChange: (design: Design) => void;
}

function attempt<Result>(action: () => Result): Result | DesignError {
  try {
    return action();
  } catch (error) {
    if (error instanceof DesignError) return error;
    throw error;
  }
}

const isBlank = ({ steps }: Program): boolean => steps.every(({ kind }) => kind === 'reply');

function describeState(compiled: Program | DesignError, state: VerdictState | null): HeadlineContent {
  if (compiled instanceof DesignError)
    return { headline: 'This can’t run yet.', caveats: [compiled.message] };
  if (isBlank(compiled))
    return {
      headline: 'What does your service do first?',
      caveats: [
        'Add a card for each step. The search then makes every part fail, and shows here what happens.',
      ],
    };
  if (state?.program !== compiled) return { headline: 'Trying every order of events…', caveats: [] };
  if (state.verdict instanceof Error)
    return {
      headline: 'The search didn’t finish.',
      caveats: ['Reload the page, or try fewer users or cards.'],
    };
  return state.isFinal ? state.verdict : { headline: 'Still trying 2 failures at once…', caveats: [] };
}

/** Selects a story of a program. An edit makes another program, and so ends it. */
function useStory(program: Program | null) {
  const [watched, setWatched] = useState<{ program: Program | null; story: Story | undefined }>();
  const opener = useRef<HTMLElement | null>(null);
  const story = watched?.program === program ? watched.story : undefined;
  function onWatch(next: Story | undefined): void {
    if (!story) opener.current = document.activeElement as HTMLElement;
    flushSync(() => setWatched({ program, story: next }));
    if (!next) opener.current?.focus();
  }
  return { story, onWatch };
}

export function DesignWorkbench({ design, name, onChange }: DesignWorkbenchProps) {
  const showToast = useToast();
  const result = useRef<HTMLElement>(null);
  // Saving may hand back an equal copy, which must not restart the search.
  const json = JSON.stringify(design);
  const compiled = useMemo(() => attempt(() => compileDesign(JSON.parse(json))), [json]);
  const program = compiled instanceof DesignError || isBlank(compiled) ? null : compiled;
  const state = useVerdict(program);
  const verdict = program && state && !(state.verdict instanceof Error) ? state.verdict : null;
  const isStale = state?.program !== program;
  const content = describeState(compiled, state);
  const { story, onWatch } = useStory(program);

  const editor: Editor = {
    design,
    edit(change) {
      const edited = attempt(() => editDesign(design, change));
      if (edited instanceof DesignError) {
        showToast({ text: `Not changed. ${edited.message}` });
        return false;
      }
      onChange(edited);
      return true;
    },
  };
  const getNotes = createCardNotes(design, {
    problem: verdict?.problems.find((problem) =>
      [problem, ...problem.otherStories, ...problem.siteStories].some((each) => each === story),
    ),
    error: compiled instanceof CardError ? compiled : undefined,
    onWatch,
  });

  return (
    <EditorContext value={editor}>
      <div className={styles.workbench}>
        <div className={styles.editor}>
          <FlowBoard getNotes={getNotes} />
          <Users />
          <Items />
          <Promises />
          <Failures />
          <button type="button" className={styles.jump} onClick={() => result.current?.scrollIntoView()}>
            {content.headline}
            <ChevronDownIcon size={18} />
          </button>
        </div>
        <section ref={result} tabIndex={-1} className={styles.result} aria-label="Result">
          {program && story && <StoryView program={program} story={story} onWatch={onWatch} />}
          <div hidden={story !== undefined}>
            <Headline content={content} />
            {state && verdict && (
              <div className={cx(isStale && styles.stale)} inert={isStale}>
                <ResultPane
                  name={name}
                  program={state.program}
                  verdict={verdict}
                  changes={state.changes}
                  onWatch={onWatch}
                />
              </div>
            )}
          </div>
        </section>
      </div>
    </EditorContext>
  );
}
