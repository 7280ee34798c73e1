/** A component as it appears in `lesson.mdx`. */
export interface ComponentUsage {
  readonly component: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** The component that it is directly inside, if any. */
  readonly parent?: string | undefined;
  readonly line: number;
  /** The text inside it, without markup. */
  readonly text?: string;
  /** True if a second-level heading is directly inside it. */
  readonly hasHeading?: boolean;
}
