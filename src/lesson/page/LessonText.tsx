/**
 * An author's page: the lesson's figure, and the text in sections, from one heading to the next. On a wide screen the
 * figure stands beside them; a comparison is as wide as the page and passes over it.
 */

import {
  Children,
  type ComponentType,
  Fragment,
  isValidElement,
  type ReactElement,
  type ReactNode,
} from 'react';
import { cx } from '#/ui';
import { LessonFigure } from './LessonFigure';
import styles from './LessonText.module.css';
import { sections } from './sections';

export interface LessonTextProps {
  /** The compiled page. */
  Body: ComponentType<{ components: Record<string, unknown> }>;
  /** The vocabulary, and what the shell adds for links. */
  components: Record<string, unknown>;
}

/**
 * The page is mounted as any component is, so that it can be replaced while its author writes; what it consists of goes
 * through `Sections`.
 */
export function LessonText({ Body, components }: LessonTextProps) {
  return (
    <>
      <LessonFigure />
      <Body components={{ ...components, wrapper: Sections }} />
    </>
  );
}

/** What a compiled page hands to its wrapper: one element, and a function that gives all the others. */
type Page = ReactElement<object, (props: object) => ReactNode>;

function Sections({ children }: { readonly children: Page }) {
  return sections(topLevel(children.type(children.props))).map((nodes, i) => (
    <section
      // biome-ignore lint/suspicious/noArrayIndexKey: the sections of a page never change places.
      key={i}
      className={cx('prose', styles.section)}
    >
      {Children.toArray(nodes)}
    </section>
  ));
}

/** The elements a page consists of, in order. */
function topLevel(tree: ReactNode): ReactNode[] {
  const isFragment = isValidElement(tree) && tree.type === Fragment;
  const children = isFragment ? (tree as ReactElement<{ children: ReactNode }>).props.children : tree;
  return (Array.isArray(children) ? children : [children]).filter((node) => node !== '\n');
}
