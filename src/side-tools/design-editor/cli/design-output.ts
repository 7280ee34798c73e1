import { z } from 'zod';
import { FAILURE_KINDS } from '#/engine/designs/schema';
import { SEVERITIES } from '#/engine/designs/verdict/ending-classifier';
import { DESIGN_STATUSES } from '#/engine/designs/verdict/judge-design';

const count = z.int().min(0);
const descriptions = z.record(z.string(), z.string());
const story = z.array(z.strictObject({ text: z.string(), failure: z.enum(FAILURE_KINDS).nullable() }));

const designProblem = z.strictObject({
  title: z.string(),
  severity: z
    .enum(SEVERITIES)
    .describe('broken: it breaks a promise. minor: it doesn’t affect the exit code.'),
  failures: count.describe('The fewest that lead to it, unless it was sampled.'),
  details: descriptions.describe('The lines below its title on the page, by their labels.'),
  story,
  otherCauses: z
    .array(z.strictObject({ reason: z.string(), story }))
    .describe('Other ways to the same problem, which may need a fix of their own.'),
  sites: z
    .array(z.strictObject({ place: z.string(), failure: z.enum(FAILURE_KINDS) }))
    .describe('Each single failure that is enough. A crash comes just before its card.'),
});

/** What `lab design --json` prints. */
export const designOutput = z.strictObject({
  verdict: z.enum(DESIGN_STATUSES),
  headline: z.string(),
  caveats: z.array(z.string()).describe('The sentences that narrow the headline.'),
  promises: z.array(z.string()),
  goodDays: z.array(z.string()),
  problems: z.array(designProblem).describe('The worst first.'),
  table: z
    .array(z.strictObject({ part: z.string(), cells: descriptions }))
    .describe('For each part and kind of failure, the problems that it causes alone.'),
  maxFailures: count,
  searchedFailures: z.int().min(-1).describe('The most failures with which every run was explored, or -1.'),
  states: count,
  sampledRuns: count.describe('The random runs that were tried beyond `searchedFailures`.'),
  coverage: z.array(z.string()),
});

export type DesignOutput = z.infer<typeof designOutput>;
