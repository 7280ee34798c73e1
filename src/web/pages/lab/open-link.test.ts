import { expect, it } from 'vitest';
import { parseContent } from '#/course/parse-content';
import { encodeLink } from '#/engine/share-links/codec';
import { createPayload } from '#/engine/share-links/payload';
import homeData from '#/protocols/failure-detector/scenarios/home';
import { loadProtocol } from '#/protocols/load-protocol';
import { nullTicker, Player } from '#/web/player';
import * as jobs from '#/web/workers/simulation-jobs';
import { createTestClient } from '#/web/workers/test-client.fixture';
import { openLinkInWorker } from './open-link';

const { content } = parseContent({
  lessons: [],
  scenarios: [{ source: 'home', data: homeData }],
});
const scenario = content.scenarios.home as NonNullable<typeof content.scenarios.home>;
const module = await loadProtocol('failure-detector');
const { recording } = new Player({ scenario, module, ticker: nullTicker });
const index = recording.indexAt(500_000);
const link = encodeLink(createPayload({ scenario, module, recording, index, at: 500_000 })) as string;

it('opens a link with or without a worker', async () => {
  for (const client of [createTestClient(jobs).client, undefined]) {
    const result = await openLinkInWorker(link, content, client);
    expect(result).toMatchObject({ ok: true, payload: { cursor: { index } } });
    expect(result.ok && result.module).toBe(module);
  }
});

it('rejects a damaged link without starting a worker', async () => {
  const { client, workers } = createTestClient(jobs);
  expect(await openLinkInWorker('#s=v2.AAAA', content, client)).toMatchObject({
    ok: false,
    code: 'damaged',
  });
  expect(workers).toEqual([]);
});
