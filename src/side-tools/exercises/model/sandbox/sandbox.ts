/** One QuickJS instance, in its own WebAssembly memory, that runs a learner's program as one node. */

import quickJsVariant from '@jitl/quickjs-wasmfile-release-sync';
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSHandle,
  type QuickJSWASMModule,
} from 'quickjs-emscripten-core';
import { CodeError } from '../code-error';
import { WORK } from '../work-budget';
import { isEffect, isProbeReport, type ProbeReport, type SandboxEffect } from './effects';

/** What the browser and Node provide in different ways. */
export interface SandboxHost {
  /** QuickJS, compiled. */
  readonly wasm: WebAssembly.Module;
  /** The text of `runtime.js`. */
  readonly runtimeSource: string;
  /** The text of `inspector.js`. */
  readonly inspectorSource: string;
  /**
   * Runs work that may never end: a slow built-in function can't be interrupted by a counted budget.
   * The host must terminate it after `WATCHDOG_MS`.
   */
  readonly watch: <T>(work: () => T) => T;
}

export interface StepResult {
  /** False if the code read neither a clock nor its seed, so that it would act the same at any time. */
  readonly usesEnvironment: boolean;
  /** An `error` ends the process. Reset the sandbox before the next step. */
  readonly effects: readonly SandboxEffect[];
  /** The length of the effects as JSON. */
  readonly size: number;
}

/** 16 MiB. */
const MEMORY_PAGES = 256;
const MAX_STACK_BYTES = 96 << 10;
/** Per step. QuickJS polls once per 10,000 calls and loop iterations. */
const MAX_POLLS = 100;
/** The probe's own work counts too. */
const MAX_PROBED_POLLS = 4 * MAX_POLLS;
const WORK_PER_PROBED_VALUE = 0.1;
const MAX_REPORT_LENGTH = 1_000_000;
const MAX_JOBS = 10_000;
const JOBS_PER_BATCH = 50;
const MAX_OUTPUT_LENGTH = 200_000;
/** Deeper data would overflow the stack of the code that copies, compares or draws it. */
const MAX_DEPTH = 100;

/**
 * This build's memory holds static data, 5 MiB of stack and then the heap. A snapshot omits the stack.
 * `sandbox.test.ts` checks these bounds against the pinned version.
 */
const STATIC_DATA_END = 128 << 10;
const HEAP_START = 5 << 20;

const ENDLESS_LOOP =
  'This loop doesn’t end, or it runs inside a loop that doesn’t. To wait, a loop needs an `await`, such as `await sleep(100)`.';
const ENDLESS_PROMISES = 'A loop awaits again and again, but no time passes. Add `await sleep(100)` to it.';
const OUT_OF_MEMORY =
  'The node ran out of memory. It has 16 MiB. Look for an array or object that keeps growing.';
const TOO_MUCH_OUTPUT = 'One event sent or saved more than 200 kB. Send less.';
const TOO_DEEP = `One event sent or saved data that is nested more than ${MAX_DEPTH} levels deep. Use a flat list.`;
const INVALID_OUTPUT = 'The code has changed a built-in object that Faultline needs. Remove that change.';

export class Sandbox {
  /** The cost of the last step, in the units of `WORK`. */
  lastWork = 0;
  private readonly runtime;
  private readonly context;
  private readonly put: QuickJSHandle;
  private readonly take: QuickJSHandle;
  private readonly setProbe: QuickJSHandle;
  private readonly takeReport: QuickJSHandle;
  private readonly snapshot: { readonly staticData: Uint8Array; readonly heap: Uint8Array };
  private pollsLeft = MAX_POLLS;
  private isOutOfMemory = false;

  /**
   * @param program The result of `compile`. It starts with the first `boot` input.
   * @throws {CodeError} If QuickJS rejects the program.
   */
  static async create(host: SandboxHost, program: string): Promise<Sandbox> {
    const wasmMemory = new WebAssembly.Memory({ initial: MEMORY_PAGES, maximum: MEMORY_PAGES });
    const variant = newVariant(quickJsVariant, { wasmModule: host.wasm, wasmMemory });
    const engine = await newQuickJSWASMModuleFromVariant(variant);
    return host.watch(() => new Sandbox(host, engine, wasmMemory, program));
  }

  private constructor(
    private readonly host: SandboxHost,
    engine: QuickJSWASMModule,
    private readonly memory: WebAssembly.Memory,
    program: string,
  ) {
    // The allocator asks for more memory before it fails. Code could catch and hide the failure itself.
    memory.grow = () => {
      this.isOutOfMemory = true;
      throw new RangeError(OUT_OF_MEMORY);
    };
    this.runtime = engine.newRuntime();
    this.runtime.setMaxStackSize(MAX_STACK_BYTES);
    this.runtime.setInterruptHandler(() => --this.pollsLeft < 0 || this.isOutOfMemory);
    const context = this.runtime.newContext();
    this.context = context;
    const evaluate = (source: string, file: string) => context.unwrapResult(context.evalCode(source, file));
    const createApi = evaluate(host.runtimeSource, 'runtime.js');
    const inspector = evaluate(host.inspectorSource, 'inspector.js');
    const api = context.unwrapResult(context.callFunction(createApi, context.undefined, inspector));
    this.put = context.getProp(api, 'put');
    this.take = context.getProp(api, 'take');
    this.setProbe = context.getProp(api, 'setProbe');
    this.takeReport = context.getProp(api, 'takeReport');
    const main = context.evalCode(program, 'solution.js', { type: 'global' });
    if (main.error) {
      const { message, lineNumber } = context.dump(main.error);
      throw new CodeError(`Syntax error: ${message}.`, lineNumber);
    }
    context.callFunction(context.getProp(api, 'load'), context.undefined, main.value);

    const words = new Int32Array(memory.buffer);
    let end = words.length;
    while (words[end - 1] === 0) end--;
    const bytes = new Uint8Array(memory.buffer);
    this.snapshot = {
      staticData: bytes.slice(0, STATIC_DATA_END),
      heap: bytes.slice(HEAP_START, end * 4 + 4096),
    };
  }

  /** Restores the state from before the program ran. Much faster than creating a context. */
  reset(): void {
    const bytes = new Uint8Array(this.memory.buffer);
    bytes.set(this.snapshot.staticData);
    bytes.set(this.snapshot.heap, HEAP_START);
    this.isOutOfMemory = false;
  }

  /**
   * Handles one input, and runs promise jobs until none is left.
   * @param environment JSON: `[wallUs, monotonicUs, seed]`.
   * @param input An `Input` as JSON.
   * @throws {CodeError} If the engine itself failed or was terminated. The sandbox is then unusable.
   */
  step(environment: string, input: string): StepResult {
    try {
      return this.host.watch(() => this.runInput(`${environment}\n${input}`));
    } catch (error) {
      if (error instanceof CodeError) throw error;
      if (this.isOutOfMemory) throw new CodeError(OUT_OF_MEMORY);
      throw new CodeError('The sandbox stopped. Look for endless recursion or very deeply nested data.');
    }
  }

  /**
   * Like `step`, for a program that was compiled with the probe.
   * @returns Null if the probe failed. The sandbox must then be reset.
   * @throws If the engine itself failed or was terminated. The sandbox is then unusable.
   */
  probe(environment: string, input: string, readsVariables: boolean): (StepResult & ProbeReport) | null {
    const { context } = this;
    return this.host.watch(() => {
      context
        .callFunction(this.setProbe, context.undefined, readsVariables ? context.true : context.false)
        .dispose();
      const result = this.runInput(`${environment}\n${input}`, MAX_PROBED_POLLS);
      this.pollsLeft = MAX_POLLS;
      const taken = context.callFunction(this.takeReport, context.undefined);
      const text = taken.error ? '' : context.getString(taken.value);
      taken.dispose();
      this.lastWork += (MAX_POLLS - this.pollsLeft) * WORK.poll + text.length * WORK.character;
      try {
        const report = text.length <= MAX_REPORT_LENGTH && JSON.parse(text);
        this.lastWork += Math.max(0, Number(report.values) || 0) * WORK_PER_PROBED_VALUE;
        return isProbeReport(report)
          ? { ...result, inputLines: report.inputLines, notes: report.notes }
          : null;
      } catch {
        return null;
      }
    });
  }

  private runInput(text: string, maxPolls = MAX_POLLS): StepResult {
    const { context, runtime } = this;
    this.pollsLeft = maxPolls;
    const argument = context.newString(text);
    context.callFunction(this.put, context.undefined, argument).dispose();
    argument.dispose();
    let jobs = 0;
    for (; jobs < MAX_JOBS && this.pollsLeft >= 0 && runtime.hasPendingJob(); jobs += JOBS_PER_BATCH)
      runtime.executePendingJobs(JOBS_PER_BATCH).dispose();

    const isInterrupted = this.pollsLeft < 0;
    const pollsInHandler = maxPolls - this.pollsLeft;
    this.pollsLeft = MAX_POLLS;
    const { loopLine = null, ...result } = this.takeEffects();
    this.lastWork =
      WORK.step +
      Math.max(0, pollsInHandler + MAX_POLLS - this.pollsLeft - 1) * WORK.poll +
      (jobs / JOBS_PER_BATCH) * WORK.jobs +
      // Without the environment, because a cached step stands for the same input at other times.
      (text.length - text.indexOf('\n') + result.size) * WORK.character;
    const last = result.effects.at(-1);
    const error = last?.[0] === 'error' && !last[1].includes('InternalError: interrupted') ? last : null;
    if (this.isOutOfMemory) return createFailure(OUT_OF_MEMORY, loopLine ?? error?.[2]);
    if (error) return result;
    if (isInterrupted) return createFailure(ENDLESS_LOOP, loopLine);
    return runtime.hasPendingJob() ? createFailure(ENDLESS_PROMISES, loopLine) : result;
  }

  /** `loopLine` is the line of the loop that ran last. */
  private takeEffects(): StepResult & { readonly loopLine?: number | null } {
    const { context } = this;
    const taken = context.callFunction(this.take, context.undefined);
    const text = taken.error ? '' : context.getString(taken.value);
    taken.dispose();
    if (text.length > MAX_OUTPUT_LENGTH) return createFailure(TOO_MUCH_OUTPUT);
    try {
      const [usesEnvironment, effects, line] = JSON.parse(text);
      if (isDeeperThan(effects, MAX_DEPTH)) return createFailure(TOO_DEEP);
      if (effects.every(isEffect))
        return { usesEnvironment, effects, size: text.length, loopLine: Number(line) || null };
    } catch {
      // Reported below.
    }
    return createFailure(INVALID_OUTPUT);
  }
}

const isDeeperThan = (value: unknown, depth: number): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (depth === 0 || Object.values(value).some((item) => isDeeperThan(item, depth - 1)));

const createFailure = (message: string, line: number | null = null): StepResult => ({
  usesEnvironment: true,
  effects: [['error', message, line]],
  size: 0,
});
