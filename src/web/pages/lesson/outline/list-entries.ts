/** Reads a lesson's outline from its MDX page, so that it has the author's own titles. */

import { Children, type ReactNode } from 'react';
import {
  BUG_AND_FIX_HEADING,
  getExplanationAnchor,
  getHeadingId,
  getPuzzleAnchor,
  PLAYGROUND_ANCHOR,
  QUIZ_ANCHOR,
  TAKEAWAYS_HEADING,
} from '#/course/heading-id';
import { attachUnits } from '#/web/ui';
import { Explanation } from '../article/Explanation';
import { Playground } from '../article/Playground';
import { Opening, Puzzle } from '../article/Puzzle';
import { Recap } from '../article/Recap';
import { SetUp } from '../article/SetUp';
import { Pitfalls } from '../components/prose';
import { isElementOf } from '../is-element-of';
import { Quiz } from '../quiz/Quiz';
import type { OutlineEntry, OutlineLink } from './outline-entries';

export const createTextEntry = (title: string): OutlineEntry => ({
  kind: 'text',
  anchor: getHeadingId(title),
  title: attachUnits(title),
});

function findConclusion(nodes: readonly ReactNode[], id: string): OutlineLink | undefined {
  const explanation = nodes
    .filter((node) => isElementOf(node, Explanation))
    .find(({ props }) => props.of === id);
  const heading = Children.toArray(explanation?.props.children).find((node) => isElementOf(node, 'h2'));
  return heading && { anchor: getExplanationAnchor(id), title: heading.props.children };
}

/** @param nodes The main path, from the opening, which has the lesson's title, to the quiz. */
export function listEntries(nodes: readonly ReactNode[], lessonTitle: string): OutlineEntry[] {
  const entries: OutlineEntry[] = [createTextEntry(lessonTitle)];
  // A frame turns the entry of the title above it into a task.
  const takeTitle = () => entries.pop()?.title;
  function addPuzzle(id: string): void {
    const conclusion = findConclusion(nodes, id);
    entries.push({ kind: 'puzzle', id, anchor: getPuzzleAnchor(id), title: takeTitle(), conclusion });
  }
  function addTask(kind: 'playground' | 'quiz', anchor: string): void {
    entries.push({ kind, anchor, title: takeTitle() });
  }
  for (const node of nodes) {
    if (isElementOf(node, 'h2'))
      entries.push({ kind: 'text', anchor: node.props.id ?? '', title: node.props.children });
    else if (isElementOf(node, SetUp) || isElementOf(node, Pitfalls))
      entries.push(createTextEntry(node.props.title));
    else if (isElementOf(node, Recap))
      entries.push(createTextEntry(BUG_AND_FIX_HEADING), createTextEntry(TAKEAWAYS_HEADING));
    else if (isElementOf(node, Opening)) addPuzzle(node.props.puzzle);
    else if (isElementOf(node, Puzzle)) addPuzzle(node.props.id);
    else if (isElementOf(node, Playground)) addTask('playground', PLAYGROUND_ANCHOR);
    else if (isElementOf(node, Quiz)) addTask('quiz', QUIZ_ANCHOR);
  }
  return entries;
}
