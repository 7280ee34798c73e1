/**
 * What the parts of a lesson share: its data, its lab, its two lasting players, where the learner stands, and the
 * figures that are on the page.
 */

import { createContext, type ReactNode, useContext, useEffect, useState } from 'react';
import { type Actor, createActor } from 'xstate';
import type { LessonData } from '#/course/schema/lesson';
import type { Player } from '#/player';
import { Figures } from '../players/figures';
import { createPlayer, createTeller } from '../players/use-player';
import type { LessonProgress } from '../progress/progress';
import { learnersProgress, useLessonProgress } from '../progress/use-progress';
import type { LoadedKinds } from '../questions/kinds/load';
import { Desk } from './desk';
import { type FlowEvent, flow } from './flow';
import { createLab, type Lab } from './lab';
import type { PreparedLesson } from './prepare';
import { reachedIn } from './reached';
import { waitsFor } from './waits';

/** What the prover found out about one claim, as its stamp says. */
export interface Proof {
  readonly verdict: string;
  readonly detail: string;
}

export interface Lesson {
  readonly slug: string;
  readonly data: LessonData;
  readonly lab: Lab;
  /** The lab of a stage; the lesson's own where none is named. */
  labOn(stage: string | undefined): Lab;
  /** The kinds of questions that were loaded for this lesson. */
  readonly kinds: LoadedKinds;
  /** The run of the opening figure: the learner's own. */
  readonly main: Player;
  /** The run that the beats tell. */
  readonly story: Player;
  /** The lesson's one figure, and whose turn it is in it. */
  readonly desk: Desk;
  readonly flow: Actor<typeof flow>;
  /** The players whose figures are on the page; the prose points at them. */
  readonly figures: Figures;
  /** From this page to the top of the lab: `../../`. */
  readonly base: string;
  /** Something was done: the flow goes on, and what it left behind is kept. */
  did(event: FlowEvent, change?: (lesson: LessonProgress) => LessonProgress): void;
  keep(change: (lesson: LessonProgress) => LessonProgress): void;
  /** What has been kept of this lesson, now. */
  keptLesson(): LessonProgress;
}

const LessonContext = createContext<Lesson | null>(null);

/** By claim; empty where nothing was proved. Apart from the lesson, because they change while its author writes. */
export const Proofs = createContext<Readonly<Record<string, Proof>>>({});

export function useLesson(): Lesson {
  const lesson = useContext(LessonContext);
  if (!lesson) throw new Error('This part stands outside a lesson: wrap the page in a LessonProvider.');
  return lesson;
}

export interface LessonProviderProps {
  lesson: PreparedLesson;
  slug: string;
  proofs?: Readonly<Record<string, Proof>> | undefined;
  /** Whether the page begins with the prediction: then Play waits for it from the first moment. */
  asks?: boolean | undefined;
  /** From this page to the top of the lab. A lesson lies two folders deep. */
  base?: string | undefined;
  children: ReactNode;
}

export function LessonProvider({
  lesson,
  slug,
  proofs = {},
  asks = false,
  base = '../../',
  children,
}: LessonProviderProps) {
  const [shared] = useState(() => createLesson(lesson, slug, base, asks));
  const progress = useLessonProgress(slug);
  const { flow: actor, data } = shared;

  useEffect(() => {
    actor.send({ type: 'RESTORE', reached: reachedIn(progress, data) });
  }, [actor, data, progress]);

  useEffect(() => {
    const watching = actor.subscribe(({ value }) => {
      if (value === 'done') shared.keep((kept) => (kept.done ? kept : { ...kept, done: true }));
    });
    return () => {
      watching.unsubscribe();
      shared.main.pause();
      shared.story.pause();
    };
  }, [actor, shared]);

  return (
    <LessonContext value={shared}>
      <Proofs value={proofs}>{children}</Proofs>
    </LessonContext>
  );
}

function createLesson(
  { data, module, stages, kinds }: PreparedLesson,
  slug: string,
  base: string,
  asks: boolean,
): Lesson {
  const { scenario } = data;
  const actor = createActor(flow).start();
  const keep: Lesson['keep'] = (change) => learnersProgress().update(slug, change);
  const lab = createLab(scenario, module);
  const labs = new Map<string, Lab>();
  const main = createPlayer({ scenario, module });
  let told: Player | undefined;
  return {
    main,
    desk: new Desk({ player: main, waits: asks ? waitsFor('answer') : undefined }),
    slug,
    data,
    lab,
    labOn(stage) {
      if (stage === undefined) return lab;
      const known = labs.get(stage);
      if (known) return known;
      const there = stages[stage];
      if (!there) throw new Error(`This lesson has no stage called ${stage}.`);
      const made = createLab(there, module);
      labs.set(stage, made);
      return made;
    },
    kinds,
    get story() {
      told ??= createTeller(data, module);
      return told;
    },
    flow: actor,
    figures: new Figures(),
    base,
    did(event, change) {
      actor.send(event);
      if (change) keep(change);
    },
    keep,
    keptLesson: () => learnersProgress().lesson(slug),
  };
}
