/**
 * Publishes the fuzz reports that the test runner has just written. Without them it publishes `null`, and
 * figures show "Not run".
 */
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { z } from 'zod';

const count = z.int().check(z.gte(0));

const reportsSchema = z.strictObject({
  /** The tested commit, or null if unknown. */
  commit: z.nullable(z.string().check(z.minLength(7), z.maxLength(60))),
  scenarios: z
    .array(
      z.looseObject({
        scenario: z.string(),
        properties: z.array(
          z.looseObject({
            property: z.string(),
            isGuaranteed: z.boolean(),
            schedules: count,
            violatedBy: z.nullable(count),
          }),
        ),
        exploration: z.nullable(z.looseObject({ states: count, complete: z.boolean() })),
      }),
    )
    .check(z.minLength(1)),
});

/** Validates the reports and returns them as compact JSON. Throws if they are invalid. */
export function validateReports(text: string): string {
  const result = reportsSchema.safeParse(JSON.parse(text));
  if (result.success) return JSON.stringify(result.data);
  const [issue] = result.error.issues;
  throw new Error(`Invalid fuzz reports: ${issue?.path.join('.')}: ${issue?.message}.`);
}

const NOT_RUN = 'null';

export function fuzzReports(): Plugin {
  return {
    name: 'faultline:fuzz-reports',
    sharedDuringBuild: true,
    configureServer({ middlewares }) {
      middlewares.use((request, response, next) => {
        if (!request.url?.endsWith('/fuzz-reports.json')) return next();
        response.setHeader('Content-Type', 'application/json').end(NOT_RUN);
      });
    },
    generateBundle() {
      if (this.environment.name !== 'client') return;
      const { FAULTLINE_FUZZ_REPORT: file } = process.env;
      const source = file ? validateReports(readFileSync(file, 'utf8')) : NOT_RUN;
      this.emitFile({ type: 'asset', fileName: 'fuzz-reports.json', source });
    },
  };
}
