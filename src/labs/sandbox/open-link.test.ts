import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { parseCatalogue } from '#/course/parse-catalogue';
import { nullTicker, Player } from '#/player';
import { encodeLink } from '#/scenario/link/codec';
import { createPayload } from '#/scenario/link/payload';
import { loadProtocol } from '#/scenario/protocol';
import * as jobs from '#/workers/simulation-jobs';
import { createTestClient } from '#/workers/test-client.fixture';
import { openLinkInWorker } from './open-link';

const { catalogue } = parseCatalogue({
  lessons: [],
  scenarios: [{ source: 'home', data: await scenarioLoaders.home() }],
});
const scenario = catalogue.scenarios.home as NonNullable<typeof catalogue.scenarios.home>;
const module = await loadProtocol('ask');
const { recording } = new Player({ scenario, module, ticker: nullTicker });
recording.advance(0, 500_000);
const index = recording.frontier(0);
const link = encodeLink(
  createPayload({ scenario, module, recording, branch: 0, index, at: 500_000 }),
) as string;

it('opens a link with or without a worker', async () => {
  for (const client of [createTestClient(jobs).client, undefined]) {
    const result = await openLinkInWorker(link, catalogue, client);
    expect(result).toMatchObject({ ok: true, isFullyReplayed: true, payload: { cursor: { index } } });
    expect(result.ok && result.module).toBe(module);
  }
});

it('rejects a damaged link without starting a worker', async () => {
  const { client, workers } = createTestClient(jobs);
  expect(await openLinkInWorker('#s=v1.AAAA', catalogue, client)).toMatchObject({
    ok: false,
    code: 'damaged',
  });
  expect(workers).toEqual([]);
});
