/** The output of `lab exercise --json`. */

import { z } from 'zod';

const count = z.int().min(0);
const measurement = z.number().min(0).nullable();

const cost = z.strictObject({
  messagesPerCall: measurement.describe(
    'Periodic messages count only while a call’s work is unfinished. Null without calls.',
  ),
  idleMessagesPerSecond: z.number().min(0).describe('The periodic traffic after all work is done.'),
  latencyMs: measurement.describe(
    'The mean time from a call until it has returned and its work is done. Without calls, the time to the first output.',
  ),
});

export const exerciseOutput = z.union([
  z
    .strictObject({
      exercises: z.array(
        z.strictObject({
          name: z.string(),
          level: z.string().describe('A difficulty, or a stage of the project.'),
          title: z.string(),
          summary: z.string(),
        }),
      ),
    })
    .describe('From `list`.'),
  z.strictObject({ files: z.array(z.string()) }).describe('From `init`: the files that were created.'),
  z
    .strictObject({
      exercise: z.string(),
      results: z.array(
        z.strictObject({
          file: z.string(),
          verdict: z
            .enum(['passed', 'failed', 'error', 'unknown', 'unreadable'])
            .describe(
              'passed: no failure was found. error: the code does not compile or stopped its sandbox. unknown: a limit on events or time was reached before there was a verdict.',
            ),
          result: z.string(),
          line: count.optional().describe('The line of an error in the code.'),
          schedules: count.optional().describe('The number of fault schedules that passed.'),
          cost: z
            .strictObject({ own: cost, reference: cost.nullable() })
            .optional()
            .describe('Of a passing file and of the reference solution, in the same runs without faults.'),
          property: z.string().optional(),
          foundWith: z.string().optional(),
          steps: z
            .array(z.strictObject({ atMs: z.number(), type: z.string(), text: z.string() }))
            .optional()
            .describe(
              'The calls, answers, outputs and faults of the shrunk run, and its violation. At most 60.',
            ),
          console: z
            .array(
              z.strictObject({
                atMs: z.number(),
                node: z.string(),
                line: count.optional(),
                text: z.string(),
              }),
            )
            .optional()
            .describe('What the code logged in that run: at most 60 lines, from around the violation.'),
          tables: z
            .array(z.array(z.array(z.string())))
            .optional()
            .describe(
              'In the Raft project: who led which term, and what each server applied. Each table is a list of rows, and the first has the headings.',
            ),
          explanation: z
            .string()
            .optional()
            .describe(
              'In the Raft project: why the servers applied different entries, if their logs show it.',
            ),
          isAbridged: z.boolean().optional().describe('True if steps or console lines were left out.'),
          link: z.string().optional().describe('Opens the code with its shrunk failing run.'),
        }),
      ),
    })
    .describe('From `test`.'),
]);

export type ExerciseOutput = z.infer<typeof exerciseOutput>;
