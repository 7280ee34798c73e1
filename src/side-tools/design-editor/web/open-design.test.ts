import { expect, it } from 'vitest';
import { encodeDesign } from '#/course/designs/design-link';
import { BLANK_DESIGN } from '../model/templates';
import { readDesignFile, readDesignLink } from './open-design';

const cards = encodeDesign({ name: 'Blank', design: BLANK_DESIGN });

it.each([
  ['a changed key', `#cardz=${cards}`],
  ['no equals sign', `#cards${cards}`],
  ['no cards', '#cards='],
  ['a card that its retired brief never had', '#brief=last-seat&design=pizza+ticket+thank'],
  ['an unknown brief', '#brief=last-seap&design=take'],
  ['a changed key for its brief’s cards', '#brief=last-seat&desiqn=take'],
])('calls a link with %s damaged', async (_, hash) => {
  await expect(readDesignLink(hash)).rejects.toThrow('damaged');
});

it('opens a retired brief with the cards that it had', async () => {
  const opened = await readDesignLink('#brief=survive-the-worker&design=refund-job+ack');
  expect(opened?.design.flows[0]?.steps).toEqual([
    { call: 'refund', at: 'Bank', key: 'request' },
    { ack: true },
  ]);
});

it('ignores an anchor, and what was appended to a link', async () => {
  expect(await readDesignLink('#main')).toBeNull();
  expect(await readDesignLink(`#cards=${cards}&from=chat`)).toMatchObject({ name: 'Blank' });
});

it.each(['', '{"parts":', '<html>'])(
  'explains the file “%s” without the JSON parser’s words',
  async (text) => {
    await expect(readDesignFile(new File([text], 'shop.json'))).rejects.toThrow(
      /damaged or not JSON. Ask for it again.$/,
    );
  },
);
