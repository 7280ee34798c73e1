import { definePlayground } from '#/course/author';
import { createPrices } from '#/protocols/register/running/prices';

const ONE_COPY = {
  id: 'one',
  label: 'W 1, R 1',
  rule: 'A write waits for no other city, and a read uses only its own city’s copy.',
  params: { writeQuorum: 1, readQuorum: 1 },
};
const YOURS = {
  id: 'yours',
  label: 'Your W {w}, R {r}',
  rule: 'A write waits for W copies, and a read for R. Its own city’s copy counts.',
  params: {},
  ownSliders: ['w', 'r'],
};

export default definePlayground({
  system: createPrices(3),
  rows: [
    ONE_COPY,
    {
      id: 'two',
      label: 'W 2, R 2',
      rule: 'A write and a read each wait for one more city.',
      params: { writeQuorum: 2, readQuorum: 2 },
    },
    YOURS,
  ],
  sizes: {
    label: 'Replicas',
    own: 3,
    larger: [
      {
        size: 5,
        system: createPrices(5),
        rows: [
          ONE_COPY,
          {
            id: 'three',
            label: 'W 3, R 3',
            rule: 'A write and a read each wait for two more cities: a majority of the five.',
            params: { writeQuorum: 3, readQuorum: 3 },
          },
          YOURS,
        ],
      },
    ],
  },
  sliders: ['delay', 'w', 'r'],
  meters: [
    { type: 'count', status: 'wrong', label: 'stale' },
    { type: 'wait', label: 'write', clients: 'Writes' },
    { type: 'wait', label: 'read', clients: 'Reads' },
  ],
  steps: [
    {
      id: 'too-far',
      text: 'Make Leo’s write time out in “W 2, R 2”, with no cut, crash or loss.',
      hint: 'Set “Delay to Singapore” to 420 ms. A round trip then takes longer than the timeout.',
      conclusion: 'A city that waits for a reply can’t tell a slow link from a cut one.',
      needs: [{ row: 'two', node: 'leo', tag: 'late' }],
      solution: [{ type: 'set', slider: 'delay', value: 420 }],
    },
    {
      id: 'stale-despite-overlap',
      text: 'Get a stale read in your own design, while its R + W is more than 3.',
      hint: 'Cut the link Singapore–New York, and keep W 3 and R 1. R + W protects only confirmed prices.',
      conclusion: 'One reader can see an unconfirmed price, and a later reader can miss it.',
      needs: [{ row: 'yours', tag: 'stale despite overlap' }],
      solution: [{ type: 'cut', link: 'york-singapore' }],
    },
    {
      id: 'fresh-from-afar',
      text: 'In “W 2, R 2”, show Ann a confirmed price that New York doesn’t have.',
      hint: 'Cut the link between Singapore and New York. Ann’s read still reaches Dublin.',
      conclusion: 'Any two pairs of cities share one. Ann waited, and got the fresh price.',
      needs: [{ row: 'two', node: 'ann', tag: 'fresh from afar' }],
      solution: [{ type: 'cut', link: 'york-singapore' }],
    },
  ],
});
