/** The longest code that a progress file can hold as one draft, in UTF-16 code units. */
export const MAX_SOURCE_LENGTH = 50_000;
