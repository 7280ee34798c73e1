/**
 * Loads question components lazily, one chunk per kind. On a prerendered page they load when the reader gets
 * close; otherwise before the first render.
 */

import type { ComponentType } from 'react';
import type { QuestionOf } from '#/course/grading/answer-key';
import type { Question } from '#/course/schema/quiz';
import type { LazyQuestionComponent, QuestionComponent, QuestionComponents } from '../../LessonContext';

/** The excluded kinds are bundled with every lesson. */
type LazyKind = Exclude<Question['kind'], 'predict' | 'transfer' | 'diagnose' | 'order'>;
type Loaders = { readonly [K in LazyKind]: () => Promise<ComponentType<{ question: QuestionOf<K> }>> };

const loaders: Loaders = {
  adversary: () => import('./Adversary').then((m) => m.Adversary),
  'strongest-model': () => import('./StrongestModel').then((m) => m.StrongestModel),
  'linearization-points': () => import('./LinearizationPoints').then((m) => m.LinearizationPoints),
  'place-partition': () => import('./PlacePartition').then((m) => m.PlacePartition),
  'fill-clocks': () => import('./FillClocks').then((m) => m.FillClocks),
  tune: () => import('./Tune').then((m) => m.Tune),
};

const getLazyKinds = (questions: readonly Question[]): readonly LazyKind[] =>
  [...new Set(questions.map((question) => question.kind))].filter((kind) => kind in loaders) as LazyKind[];

/** Returns true if prerendered questions are on the page and not yet hydrated. */
const isAwaitingHydration = (): boolean =>
  typeof document !== 'undefined' &&
  !('hydrated' in document.documentElement.dataset) &&
  document.querySelector('[data-lazy-question]') !== null;

export async function loadQuestionComponents(questions: readonly Question[]): Promise<QuestionComponents> {
  const entries = getLazyKinds(questions).map(
    (kind) => [kind, createLazyComponent(loaders[kind] as () => Promise<QuestionComponent>)] as const,
  );
  if (!isAwaitingHydration()) {
    for (const [, component] of entries) component.load();
    await Promise.all(entries.map(([, component]) => component.promise));
  }
  return Object.fromEntries(entries);
}

export function createLazyComponent(
  importComponent: () => Promise<QuestionComponent>,
): LazyQuestionComponent {
  let current: QuestionComponent | null = null;
  let isRequested = false;
  let resolvePromise: (component: QuestionComponent) => void = () => {};
  const promise = new Promise<QuestionComponent>((resolve) => {
    resolvePromise = resolve;
  });
  return {
    get current() {
      return current;
    },
    promise,
    load() {
      if (isRequested) return;
      isRequested = true;
      importComponent().then(
        (component) => {
          current = component;
          resolvePromise(component);
        },
        () => {
          isRequested = false;
        },
      );
    },
  };
}
