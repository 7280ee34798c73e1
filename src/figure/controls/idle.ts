/** What a figure may be told of its settings: which change nothing as the run is set now. Whoever offers many of them knows. */

import { createContext, useContext, useEffect, useState } from 'react';
import type { Knob } from '#/scenario/schema/scenario';
import { useRunState } from '../run';

export interface IdleWord {
  /** Of a knob. */
  readonly id: string;
  readonly idle: boolean;
  /** What to do first so that it matters: "raise “Requests lost”". Absent while it is looked for, null if nothing helps. */
  readonly first?: string | null;
}

export interface IdleSource {
  /** Whether the scenario itself has this knob, which then is always shown. */
  readonly isOwn: (knob: Knob) => boolean;
  /** Tells of each knob, then that this was all. Returns how to stop. */
  readonly ask: (hear: (word: IdleWord | 'all') => void) => () => void;
}

const IdleContext = createContext<IdleSource | null>(null);
export const IdleProvider = IdleContext.Provider;

export interface KnownIdle {
  readonly isOwn: IdleSource['isOwn'];
  readonly words: ReadonlyMap<string, IdleWord>;
  /** Whether more is to be heard. */
  readonly looking: boolean;
}

/** Null where nobody knows. What was true before a setting changed stands until it is heard anew. */
export function useIdle(): KnownIdle | null {
  const source = useContext(IdleContext);
  const made = useRunState((s) => s.run);
  const [words, setWords] = useState<ReadonlyMap<string, IdleWord>>(new Map());
  const [looking, setLooking] = useState(true);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new number is a run with other settings.
  useEffect(() => {
    if (!source) return;
    setLooking(true);
    return source.ask((word) => {
      if (word === 'all') setLooking(false);
      else setWords((known) => new Map(known).set(word.id, word));
    });
  }, [source, made]);
  return source && { isOwn: source.isOwn, words, looking };
}

/** "Changes nothing yet. First raise “Requests lost”." */
export function idleText(word: IdleWord | undefined): string | null {
  if (!word?.idle || word.first === undefined) return null;
  return word.first === null ? 'Changes nothing in this run.' : `Changes nothing yet. First ${word.first}.`;
}
