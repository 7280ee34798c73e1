import { type Content, findScenario } from '#/course/parse-content';
import { createStartFallback } from '#/engine/share-links/adapt-run';
import { decodeLink } from '#/engine/share-links/codec';
import { type OpenLinkResult, rejectUnknownScenario } from '#/engine/share-links/open';
import { loadProtocol } from '#/protocols/load-protocol';
import { createSimulationClient } from '#/web/workers/clients';
import { JobTimeoutError } from '#/web/workers/worker-client';
import { loadPuzzleScenario } from './puzzle-scenarios';

/** Even a slow machine replays an ordinary link in a second or two. */
const TIMEOUT_MS = 10_000;

const sharedClient = createSimulationClient();

/** Parses a share link and replays it in a worker, because a crafted link can be arbitrarily expensive. */
export async function openLinkInWorker(
  text: string,
  content: Content,
  client = sharedClient,
): Promise<OpenLinkResult> {
  const parsed = decodeLink(text);
  if (!parsed.ok && !parsed.payload) return { ...parsed, fallback: null };
  const name = parsed.payload?.scenario ?? '';
  const scenario = findScenario(content, name) ?? (await loadPuzzleScenario(name));
  if (!scenario) return rejectUnknownScenario(name);
  const fallback = async () => (await import('#/web/workers/simulation-jobs')).replayLink;
  try {
    const result = await client.run(
      'replayLink',
      { link: text, scenario },
      { timeoutMs: TIMEOUT_MS, fallback },
    );
    return result.ok ? { ...result, module: await loadProtocol(scenario.protocol) } : result;
  } catch (error) {
    const failure = { ok: false, code: 'does not replay' } as const;
    if (error instanceof JobTimeoutError)
      return {
        ...failure,
        reason: 'This run takes too long to compute.',
        fallback: createStartFallback(scenario),
      };
    return {
      ...failure,
      reason: 'This run could not be loaded. Check your connection and reload the page.',
      fallback: null,
    };
  }
}
