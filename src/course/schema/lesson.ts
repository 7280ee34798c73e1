/** The schema of a lesson's data, as exported by its `scenario.ts` and `lesson.ts`. */

import { scenario } from '#/engine/scenario/schema/scenario';
import { z } from '#/engine/scenario/schema/zod';
import { claims } from './claim';
import { question, quiz } from './quiz';

/** The combined exports of a lesson's data files. */
export const lessonData = z.strictObject({
  scenario,
  claims,
  quiz,
  /** The lesson's question in the final test, which nothing else asks before. Every essential lesson has one. */
  finalQuestion: z.optional(question),
  /** Other scenarios with the same protocol, which the lesson's pictures and claims use by name. */
  extraScenarios: z.optional(z.array(scenario).check(z.maxLength(3))),
});
export type LessonData = z.infer<typeof lessonData>;
