/** The development server's half of `lesson/LiveProofs.tsx`: it runs the prover for the page that asks. */
import type { Plugin } from 'vite';
import { runProver } from './proofs';

export function liveProofs(): Plugin {
  let saved = () => {};
  return {
    name: 'faultline:live-proofs',
    apply: 'serve',
    watchChange: (file) => (/\.(?:ts|mdx)$/.test(file) ? saved() : undefined),
    configureServer({ ws, config }) {
      saved = () => ws.send('faultline:saved');
      const running = new Map<string, AbortController>();
      ws.on('faultline:prove', async (lesson: unknown) => {
        if (typeof lesson !== 'string' || !/^[a-z0-9][a-z0-9-]*$/.test(lesson)) return;
        // A proof of what was saved earlier would only take the processor, and might answer last.
        running.get(lesson)?.abort();
        const proof = new AbortController();
        running.set(lesson, proof);
        const verdicts = await runProver(config.root, [lesson], proof.signal).catch((error: Error) => [
          { lesson, kind: 'schema', id: 'lesson', verdict: 'failed', detail: error.message },
        ]);
        if (!proof.signal.aborted) ws.send('faultline:proved', verdicts);
      });
    },
  };
}
