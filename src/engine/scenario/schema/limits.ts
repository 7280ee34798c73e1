/** Limits that a lesson checks too. They are apart from the schemas, so that it needn't load Zod. */

/** Two hours. */
export const MAX_MICROS = 7_200_000_000;
export const MAX_MESSAGE_NUMBER = 1_000_000;
