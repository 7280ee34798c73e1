import type { ProtocolModule } from '#/engine/contracts';
import { protocolLoaders } from '.';

const cache = new Map<string, Promise<ProtocolModule>>();

/**
 * Loads and caches a protocol, adding the linearizability checker if it has a history and no checker. That code is
 * only fetched in that case. Rejects if the protocol is unknown.
 */
export function loadProtocol(name: string): Promise<ProtocolModule> {
  const cached = cache.get(name);
  if (cached) return cached;
  const load = Object.hasOwn(protocolLoaders, name) ? protocolLoaders[name] : undefined;
  if (!load)
    return Promise.reject(
      new Error(`There is no protocol called ${name}. Register it in src/protocols/index.ts.`),
    );
  const loading = load().then(async (module) =>
    module.history && !module.checkConsistency
      ? (await import('#/engine/results/consistency-checker')).withConsistencyChecker(module)
      : module,
  );
  cache.set(name, loading);
  // Don't cache failures, so that a later call can retry.
  loading.catch(() => cache.delete(name));
  return loading;
}
