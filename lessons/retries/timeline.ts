import { ms, second } from '#/course/author';

/** Shows whether the calls reach the service in waves, of which most find no room, or spread out over time. */
export const chart = {
  // A call that is lost on its way, or at a crashed service, isn't counted.
  title: 'Arrivals',
  // A quarter of the time between two waves, so that their bars are evenly spaced.
  stepUs: 550 * ms,
  max: 100,
  series: [
    { effect: 'accepted', label: 'got in', tone: 'ok' },
    { effect: 'no room', label: 'rejected', tone: 'failed' },
    { effect: 'down', label: 'no service', tone: 'fault' },
  ],
  band: { param: 'rejectsAll', label: 'down' },
} as const;

export const phonesOnline = { label: 'online', node: 'phones', clients: 100 };

/** For long outages, in which calls with jitter are few per second. */
export const longChart = { ...chart, stepUs: 2 * second };

/** Counts the calls of the quiz's phones, which retry every 3.2 s. A bar is a quarter of that. */
export const waveChart = {
  title: 'Calls',
  stepUs: 800 * ms,
  max: 100,
  series: [{ effect: 'burst attempt', label: 'sent', tone: 'stored' }],
} as const;

/** Shows the pauses between the calls of the quiz's 25 phones, beside the outage. */
export const outageChart = { ...waveChart, stepUs: second, max: 40, band: chart.band };
