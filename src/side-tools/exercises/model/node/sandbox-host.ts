/** Runs the exercises' sandbox in Node. */

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createContext, Script } from 'node:vm';
import { CodeError, WATCHDOG_MESSAGE, WATCHDOG_MS } from '../code-error';
import type { SandboxHost } from '../sandbox/sandbox';

// `node:vm` is used only for its timeout, which can terminate WebAssembly. Learners' code runs in QuickJS.
const context = createContext({});
const script = new Script('work()');

/** Returns null if the work was terminated. Each call starts a thread, which costs more than a typical event. */
export function runWithTimeout<T>(work: () => T, timeoutMs: number): { value: T } | null {
  context.work = work;
  try {
    return { value: script.runInContext(context, { timeout: timeoutMs }) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return null;
    throw error;
  } finally {
    context.work = null;
  }
}

/** Returns a host that arms the watchdog for each event. The CLI's `runWatched` is faster for many events. */
export async function createSandboxHost(): Promise<SandboxHost> {
  const wasmPath = createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
  return {
    wasm: await WebAssembly.compile(readFileSync(wasmPath)),
    runtimeSource: readFileSync(new URL('../sandbox/runtime.js', import.meta.url), 'utf8'),
    inspectorSource: readFileSync(new URL('../sandbox/inspector.js', import.meta.url), 'utf8'),
    watch(work) {
      const result = runWithTimeout(work, WATCHDOG_MS);
      if (!result) throw new CodeError(WATCHDOG_MESSAGE);
      return result.value;
    },
  };
}
