/** A component as it appears in `lesson.mdx`. */
export interface ComponentUsage {
  readonly component: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** The component that it is directly inside, if any. */
  readonly parent?: string | undefined;
  readonly line: number;
  /** The text inside it, without markup. */
  readonly text?: string;
  /** The positions of second-level headings among its direct children, from 0. */
  readonly headingIndexes?: readonly number[];
}
