import { type Catalogue, scenarioNamed } from '#/course/catalogue/read';
import { type Opened, unknownScenario } from '#/scenario/link/open';
import { readLink } from '#/scenario/link/text';
import { loadProtocol } from '#/scenario/protocol';
import { createSimulationClient } from '#/workers/clients';
import { JobTimeoutError } from '#/workers/worker-client';

/** Even a slow machine replays an ordinary link in a second or two. */
const TIMEOUT_MS = 10_000;

const sharedClient = createSimulationClient();

/** Parses a share link and replays it in a worker, because a crafted link can be arbitrarily expensive. */
export async function openLinkInWorker(
  text: string,
  catalogue: Catalogue,
  client = sharedClient,
): Promise<Opened> {
  const parsed = readLink(text);
  if (!parsed.ok) return { ...parsed, nearest: null };
  const { payload } = parsed;
  const scenario = scenarioNamed(catalogue, payload.scenario);
  if (!scenario) return unknownScenario(payload.scenario, catalogue);
  const fallback = async () => (await import('#/workers/simulation-jobs')).replayLink;
  try {
    const result = await client.run('replayLink', { payload, scenario }, { timeoutMs: TIMEOUT_MS, fallback });
    return result.ok ? { ...result, module: await loadProtocol(scenario.protocol) } : result;
  } catch (error) {
    const reason =
      error instanceof JobTimeoutError
        ? 'This run takes too long to compute, so the lab does not open it.'
        : 'This run could not be loaded. Check your connection and reload the page.';
    return { ok: false, why: 'does not replay', reason, nearest: null };
  }
}
