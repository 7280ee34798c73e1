/** For a choice whose values are their own labels. */
export const labelled = (values: readonly string[]) =>
  Object.fromEntries(values.map((value) => [value, value]));
