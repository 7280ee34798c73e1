/**
 * Schemas of the commands' `--json` output. They give the commands their types, and tests validate real output against them.
 */

import { z } from 'zod';
import { question } from '#/course/schema/quiz';
import { itemKinds } from '#/course/verify/verification-result';
import { NODE_FAULTS } from '#/engine/scenario/faults';

const count = z.int().min(0);
const share = z.number().min(0).max(1);
const fraction = share.nullable();
const measurement = z.number().min(0).nullable();
const descriptions = z.record(z.string(), z.string());
const resultValues = z.record(z.string(), z.number());
const status = z
  .enum(['ok', 'degraded', 'violated', 'untested', 'running'])
  .describe(
    'violated: a safety property broke, or something is owed that no repair would bring. degraded: work was refused, late, unknown or is waiting. untested: there was nothing to check. A run that has ended is never running.',
  );
const harm = z
  .enum(['wrong', 'lost', 'stuck'])
  .nullable()
  .describe(
    'Null unless violated. wrong: a safety property broke. lost: acknowledged work is never done. stuck: service does not resume.',
  );
const resultText = z.string().describe('The headline and reason that the stage shows at the end of the run.');

const listOutput = z.strictObject({
  lessons: z.array(z.string()),
  scenarios: z.array(z.string()).describe('The names of all scenarios, including those of lessons.'),
});

const protocolOutput = z.strictObject({
  protocol: z.string(),
  roles: z.array(z.string()),
  title: z.string().describe('The protocol’s name in lists.'),
  scenarioModules: z.array(z.string()).describe('The import paths of the scenarios in its folder.'),
  params: z.array(
    z.strictObject({
      name: z.string(),
      default: z.union([z.string(), z.number(), z.boolean()]),
      choices: z.array(z.string()).describe('The allowed values of a string parameter; otherwise empty.'),
    }),
  ),
  invariants: descriptions.describe('The predicates over state that the model checker can check.'),
  scenes: z.array(z.string()),
  calls: z.array(z.string()).describe('The operations that can be invoked on its nodes.'),
  kinds: z.record(z.string(), z.strictObject({ label: z.string(), isReply: z.optional(z.boolean()) })),
  scenarios: z.array(z.string()),
  setups: z
    .record(z.string(), z.strictObject({ scene: z.nullable(z.string()), knobs: descriptions }))
    .describe('By scenario: its scene, and each knob’s label, values and default.'),
  specs: z.record(
    z.string(),
    z.strictObject({
      safety: z.array(z.string()),
      liveness: z.array(z.string()),
      numbers: resultValues.describe('Its numeric facts at the end of an example run.'),
    }),
  ),
});

const measures = z.strictObject({
  ratePerSecond: measurement.describe('Calls started. For a node, this includes requests received.'),
  errorShare: fraction.describe(
    'The fraction of completed calls (for a node, also of received requests) that failed, are unknown or were rejected.',
  ),
  saturationShare: fraction.describe('The fraction of a node’s worker time that was busy.'),
  p50Ms: measurement.describe('Latency of answered calls; exact, by nearest rank.'),
  p99Ms: measurement,
  p999Ms: measurement,
  queueDepthMean: measurement.describe('The time-weighted mean number of requests waiting for a worker.'),
  goodputPerSecond: measurement.describe(
    'Calls answered in time. For a node, work finished while the caller was still waiting.',
  ),
  wastedWorkShare: fraction.describe('The fraction of finished worker time whose caller had given up.'),
  triesPerCall: measurement.describe('Requests sent (for a node, received) per user call.'),
});

const totals = z.strictObject({
  calls: count,
  ok: count,
  failed: count,
  unknown: count,
  requestsSent: count,
  retriesSent: count,
  requestsArrived: count,
  rejected: count,
  started: count,
  finished: count,
  wasted: count,
  workedMs: z.number(),
  wastedMs: z.number(),
  busyMs: z.number(),
  capacityMs: z.number(),
  queueDepthMax: count,
  measured: measures,
});

const metrics = z
  .strictObject({
    bucketMs: z.number(),
    fromMs: z.number(),
    toMs: z.number().describe('The end of the last bucket. Totals cover whole buckets.'),
    users: totals.describe('Totals over all nodes.'),
    nodes: z.record(z.string(), totals),
    buckets: z.array(
      z.strictObject({
        fromMs: z.number(),
        toMs: z.number(),
        users: measures,
        nodes: z.record(
          z.string(),
          z.strictObject({
            measured: measures,
            queueDepthMax: count,
            breakers: descriptions.describe('Circuit breaker states at the end of the bucket, by callee.'),
          }),
        ),
      }),
    ),
  })
  .describe('Load and latency. A measure is null if there were no samples.');

const runOutput = z.strictObject({
  scenario: z.string(),
  seed: count,
  digest: z
    .string()
    .regex(/^[0-9a-f]{8}$/)
    .describe('A hash of the whole trace. It is the same on every machine.'),
  events: count,
  virtualMs: z.number().min(0).describe('The time of the last event, in virtual milliseconds.'),
  ledger: z
    .strictObject({
      sent: count,
      duplicated: count,
      delivered: count,
      inFlight: count,
      held: count,
      dropped: count,
    })
    .describe('Message counts. Invariant: sent + duplicated = delivered + inFlight + held + dropped.'),
  operations: z.array(
    z.strictObject({
      id: z.string(),
      call: z.string().nullable().describe('The call’s id in the scenario, if it has one.'),
      node: z.string(),
      f: z.string(),
      value: z.json(),
      invokedMs: z.number(),
      completedMs: z.number().nullable(),
      outcome: z.enum(['ok', 'failed', 'unknown', 'open']),
      response: z
        .strictObject({ as: z.enum(['value', 'error', 'timeout', 'crash']), value: z.json().optional() })
        .nullable()
        .describe('What the caller observed; null while the operation is open.'),
      late: count.describe('Replies that arrived after the operation completed.'),
    }),
  ),
  status,
  harm,
  result: resultText,
  afterRepair: z
    .strictObject({ status, harm, result: resultText })
    .nullable()
    .describe('The result once every fault has ended, if that brings out harm that this run doesn’t show.'),
  settled: z.boolean().describe('False if the run reached its time limit with work left.'),
  requests: z
    .strictObject({
      total: count,
      answered: count,
      failed: count,
      unanswered: count,
      abandoned: count,
      inProgress: count,
    })
    .describe('The users’ requests by how they ended. A valid refusal counts as answered.'),
  effects: count.nullable().describe('How often the requested work took effect, such as a charge.'),
  nodesDown: z.array(z.string()),
  numbers: resultValues.describe('The numeric facts that the scenario’s spec measures.'),
  checks: z.array(
    z.strictObject({
      property: z.string(),
      kind: z.enum(['safety', 'liveness']),
      holds: z.boolean().nullable().describe('Null if the run gave it nothing to check.'),
    }),
  ),
  metrics: metrics.nullable().describe('Null if the protocol has no workers and queues.'),
});

const repaired = z
  .boolean()
  .describe('True if the harm shows only once the faults end. The result is then that of the repaired run.');

const failuresOutput = z.strictObject({
  scenario: z.string(),
  atMs: z.number().describe('When each fault starts.'),
  downtimeMs: z.number().describe('How long a node is down before it restarts.'),
  delayMs: z.number().describe('The extra delay of a slow link.'),
  baseline: z
    .strictObject({ status, harm, result: resultText, repaired })
    .describe('The run without an extra fault.'),
  cells: z.array(
    z.strictObject({
      node: z.string(),
      fault: z.enum(NODE_FAULTS),
      status,
      harm,
      result: resultText,
      repaired,
      unchanged: z.boolean().describe('True if the baseline has the same result.'),
    }),
  ),
});

const computedPicture = z.strictObject({
  kind: z.string(),
  caption: z.string(),
  controls: z
    .array(
      z.strictObject({
        name: z.string(),
        type: z.enum(['slider', 'choice', 'switch', 'steps', 'handle']),
        label: z.string(),
        options: z.array(z.string()).readonly(),
        start: z.int(),
      }),
    )
    .readonly(),
  shared: z.unknown(),
  frames: z
    .array(
      z.strictObject({
        drawing: z.unknown(),
        verdict: z.strictObject({
          status: z.enum(['running', 'ok', 'degraded', 'violated', 'untested']),
          headline: z.string(),
          reason: z.string(),
        }),
        links: z.array(z.strictObject({ label: z.string(), hash: z.string() })).readonly(),
      }),
    )
    .readonly()
    .describe('One for each position of the controls. The last control changes fastest.'),
});

const verifyOutput = z.array(
  z.strictObject({
    lesson: z.string(),
    kind: z.enum(itemKinds),
    id: z.string(),
    verdict: z.enum(['passed', 'failed', 'unknown']),
    detail: z.string(),
    picture: computedPicture.optional(),
    question: z.optional(question),
    cpuSeconds: z
      .number()
      .optional()
      .describe('The cost of verifying the whole lesson. Set on its first verdict, unless it was cached.'),
  }),
);

const terminalStates = z.record(
  z.string(),
  z.strictObject({
    ends: count.describe('The number of terminal states of this kind.'),
    path: z.array(z.string()).describe('A shortest schedule that reaches one.'),
  }),
);

const exploreOutput = z.strictObject({
  scenario: z.string(),
  states: count.describe('The number of explored states.'),
  depth: count.describe('Edges from the initial state to the furthest state.'),
  complete: z.boolean().describe('False if a bound was reached.'),
  terminalStates: z.int().describe('The number of states in which a run has ended.'),
  outcomes: terminalStates,
  statesPerSecond: count,
  edges: count,
  violations: terminalStates.describe('By violated property.'),
});

const fuzzOutput = z.strictObject({
  scenario: z.string(),
  properties: z.array(z.string()).describe('The properties that were checked.'),
  found: z.boolean(),
  property: z.string().nullable().describe('The violated property.'),
  schedules: count.describe('Fault schedules that passed, including the fault-free run.'),
  requestedSchedules: count,
  events: count,
  steps: count.nullable().describe('Commands in the counterexample before shrinking.'),
  shrunkSteps: count
    .nullable()
    .describe('Commands after shrinking. Removing any of them makes the run pass.'),
  calls: count.nullable().describe('Client calls in the shrunk run.'),
  run: z
    .strictObject({
      seed: count,
      violatedAtMs: z.number().describe('When the violation begins, in virtual milliseconds.'),
      event: count.describe('The event index at that time.'),
      commands: z.array(z.string()),
    })
    .nullable(),
  link: z.string().nullable().describe('A URL fragment that opens the shrunk run.'),
  undecided: z.array(z.string()).describe('The reasons why runs could not be decided.'),
});

const fuzzReportOutput = z.array(
  z.strictObject({
    scenario: z.string(),
    properties: z.array(
      z.strictObject({
        property: z.string(),
        isGuaranteed: z.boolean().describe('False if the property was checked only for information.'),
        schedules: count.describe('Fault schedules that passed, including the fault-free run.'),
        violatedBy: count.nullable().describe('The violating schedule. Schedule 1 is the fault-free run.'),
        hasUndecided: z.boolean().describe('Whether some runs could not be decided.'),
        link: z.string().nullable().describe('A URL fragment that opens a violating run.'),
      }),
    ),
    events: count.describe('The total over all schedules.'),
    truncatedAtUs: count
      .nullable()
      .describe('Where runs were cut off, in virtual microseconds, if they were.'),
    exploration: z
      .strictObject({
        maxLost: count,
        maxDuplicated: count,
        maxCrashes: count,
        redelivers: z.boolean(),
        states: count,
        complete: z.boolean().describe('False if a bound was reached.'),
        properties: z.array(z.string()).describe('The properties checked in every state or terminal state.'),
        violated: z.array(z.string()),
      })
      .nullable(),
  }),
);

const systemOutput = z.strictObject({
  system: z.string(),
  assumptions: z.array(z.string()).describe('What the model assumes in every row.'),
  rows: z
    .array(
      z.strictObject({
        fault: z
          .string()
          .describe('The type of fault and the id of its part, such as "hangs db", or "none".'),
        title: z.string(),
        tone: z.enum(['fine', 'warning', 'harm', 'unknown']),
        verdict: z.string(),
        requests: z
          .array(
            z.strictObject({
              name: z.string(),
              count,
              served: share,
              slow: share,
              failed: share,
              incomplete: share.describe('The share that was answered without an optional call.'),
            }),
          )
          .describe('One for each kind of request. Empty if the row was not simulated.'),
        loads: z
          .array(
            z.strictObject({
              name: z.string(),
              perSecond: z.number(),
              capacity: z
                .number()
                .nullable()
                .describe('Null if the part is down, gets no requests, or has no limit.'),
              text: z.string(),
            }),
          )
          .describe('One for each part, by arithmetic, also if the row was not simulated.'),
        recovery: z.string().nullable(),
        reasons: z.array(z.string()),
        findings: z
          .array(z.string())
          .describe('Wrong data, backlogs, overloads, and doubts about the verdict.'),
        checks: z.array(z.string()).describe('What the row was checked for, and passed.'),
        assumptions: z.array(z.string()).describe('The settings and assumptions that decide this row.'),
      }),
    )
    .describe('The row without a fault, and then the others, worst first.'),
});

export const outputSchemas = {
  list: listOutput,
  protocol: protocolOutput,
  run: runOutput,
  failures: failuresOutput,
  system: systemOutput,
  verify: verifyOutput,
  pictures: verifyOutput,
  puzzles: z.array(
    z.strictObject({ id: z.string(), lines: z.array(z.string()), problems: z.array(z.string()) }),
  ),
  explore: exploreOutput,
  fuzz: fuzzOutput,
  'fuzz-report': fuzzReportOutput,
} as const;

/** The type of a command's `--json` output. */
export type JsonOutput<Name extends keyof typeof outputSchemas> = z.infer<(typeof outputSchemas)[Name]>;
