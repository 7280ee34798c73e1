import { z } from 'zod';
import { modelNames } from '#/engine/checkers';

/** What `lab check --json` prints. */
export const checkOutput = z
  .array(
    z.strictObject({
      name: z.string(),
      results: z
        .partialRecord(
          z.enum(modelNames),
          z.strictObject({
            verdict: z.enum(['ok', 'violated', 'unknown', 'not-applicable']),
            reason: z.string(),
            operations: z
              .array(z.int().min(0))
              .describe('The 0-based indices of the operations that cause a violation.'),
            lines: z.array(z.int().min(1)).describe('Their line numbers, if the format is line-based.'),
            warnings: z
              .array(z.string())
              .optional()
              .describe('The remarks that the verdict may depend on, such as ignored operations.'),
          }),
        )
        .describe('By model. Without --models, only the applicable ones.'),
      remarks: z.array(z.string()).optional().describe('What the parser assumed or skipped.'),
      error: z.string().optional().describe('Why the file could not be read or parsed.'),
      notChecked: z.string().optional().describe('Why a recognized kind of input cannot be checked.'),
    }),
  )
  .describe('One element per history or unreadable file, in input order.');

export type CheckOutput = z.infer<typeof checkOutput>;
