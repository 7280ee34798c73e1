import { fileURLToPath } from 'node:url';
import { build } from 'vite';

/** Bundles the simulator's golden runs as a classic script that defines the variable `golden`. */
export async function bundleGoldenRuns(): Promise<string> {
  const output = await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      minify: false,
      lib: {
        entry: fileURLToPath(new URL('../../src/engine/sim/testing/golden.fixture.ts', import.meta.url)),
        formats: ['iife'],
        name: 'golden',
      },
    },
  });
  const [result] = Array.isArray(output) ? output : [output];
  if (!result || !('output' in result)) throw new Error('The golden runs were not bundled.');
  return result.output[0].code;
}
