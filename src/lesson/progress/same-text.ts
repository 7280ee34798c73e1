/** A value as a text that is the same for equal values, in whatever order their members were written. */

const known = new WeakMap<object, string>();

export function sameText(value: object): string {
  const before = known.get(value);
  if (before !== undefined) return before;
  const text = JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );
  known.set(value, text);
  return text;
}
