import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type Experiment, waitFor } from '#/tooling/real/testbed';

const formatMetrics = (missing: number, hoursAgo: number) =>
  `missing_parcels ${missing}\nlast_check_seconds ${Math.round(Date.now() / 1000) - hoursAgo * 3600}\n`;

export default {
  snippets: ['broken.yaml', 'fixed.yaml'],
  fault:
    'We made the check’s last success 27 hours old, and then removed its metrics. We didn’t wait for the 10 minutes of `for`.',
  harm: 'failures of the check started no alert',
  async run(testbed, side) {
    let metrics = '';
    let step = 0;
    const job = createServer((_, response) =>
      response.setHeader('Content-Type', 'text/plain; version=0.0.4').end(`${metrics}step ${step}\n`),
    ).listen(0, '127.0.0.1');
    testbed.defer(() => job.close());
    await once(job, 'listening');
    const rules = readFileSync(
      new URL(side === 'bug' ? 'broken.yaml' : 'fixed.yaml', import.meta.url),
      'utf8',
    );
    // A group's rules run in order, so this last one shows which data the alerts have seen.
    const marker = '  - record: evaluated_step\n    expr: step\n';
    const prometheus = await testbed.startPrometheus(rules + marker, (job.address() as AddressInfo).port);

    /** Exports the metrics, and returns the pending and firing alerts once the rules have seen them. */
    async function listAlerts(text: string) {
      metrics = text;
      // Twice, because the new data can arrive between an alert's evaluation and the marker's.
      for (let i = 0; i < 2; i++) {
        const seen = `evaluated_step == ${++step}`;
        await waitFor('the rules to run', async () => (await prometheus.query(seen)).length);
      }
      return (await prometheus.query('ALERTS')).map(({ alertname }) => alertname);
    }

    assert.deepEqual(await listAlerts(formatMetrics(1, 0)), ['ParcelsMissing']);
    assert.deepEqual(await listAlerts(formatMetrics(0, 25)), []);
    const alerts = [await listAlerts(formatMetrics(0, 27)), await listAlerts('')];
    return { harmed: alerts.filter((names) => names.length === 0).length, total: alerts.length };
  },
} satisfies Experiment;
