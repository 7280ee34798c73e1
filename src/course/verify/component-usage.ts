/** A component as it appears in `lesson.mdx`. */
export interface ComponentUsage {
  readonly component: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly line: number;
}
