// Audits a page with Lighthouse's mobile preset, without network access to other hosts.
import { createServer } from 'node:net';
import { chromium } from '@playwright/test';
import lighthouse from 'lighthouse';
import { ensureBrowser } from '../scripts/browsers.mjs';

export const categories = ['accessibility', 'best-practices', 'seo'] as const;

export interface AuditResult {
  /** Largest Contentful Paint on the simulated phone. */
  readonly lcpMs: number;
  /** Out of 100. */
  readonly scores: Readonly<Record<(typeof categories)[number], number>>;
  readonly failedAudits: readonly string[];
}

function findFreePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', reject);
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      server.close(() => resolve(typeof address === 'object' && address ? address.port : 0));
    });
  });
}

export async function audit(url: string): Promise<AuditResult> {
  const port = await findFreePort();
  const browser = await chromium.launch({
    executablePath: (await ensureBrowser('chromium')).path,
    args: [
      `--remote-debugging-port=${port}`,
      '--disable-gpu',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--no-first-run',
      '--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1 , EXCLUDE localhost',
    ],
  });
  try {
    const result = await lighthouse(url, {
      port,
      logLevel: 'silent',
      onlyCategories: ['performance', ...categories],
    });
    if (!result || result.lhr.runtimeError)
      throw new Error(`Lighthouse could not audit ${url}: ${result?.lhr.runtimeError?.message}`);
    const { audits, categories: categoryResults } = result.lhr;
    const scores = Object.fromEntries(
      categories.map((name) => [name, Math.round((categoryResults[name]?.score ?? 0) * 100)]),
    ) as AuditResult['scores'];
    const failedAudits = categories
      .flatMap((name) => categoryResults[name]?.auditRefs ?? [])
      .filter(({ id, weight }) => weight > 0 && (audits[id]?.score ?? 1) < 1)
      .map(({ id }) => id);
    return { lcpMs: audits['largest-contentful-paint']?.numericValue ?? Number.NaN, scores, failedAudits };
  } finally {
    await browser.close();
  }
}
