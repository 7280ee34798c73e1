import { claim, numbers, run } from '#/author';
import * as world from './worlds';

const extra = (is: number) => run.counts('extra', is);
const cards = (is: number) => run.counts('cards', is);

export default [
  claim.run('one-bit', world.flipped, {
    text: 'One flipped bit turns an encrypted order for 1 pizza into 9 pizzas, and Nora’s phone says “confirmed”.',
    checks: [run.counts('pizzas', 9), cards(0), run.ends('nora-orders', 'ok')],
  }),
  claim.run('one-byte-changes', world.flipped, {
    text: 'On its way, the encrypted byte 44 (68) becomes 4c (76).',
    checks: [
      run.has({ type: 'sent', kind: 'order', from: 'phone', holding: 0x44 }, 1),
      run.has({ type: 'sent', kind: 'order', from: 'phone', holding: 0x4c }, 0),
      run.has({ type: 'sent', kind: 'order', from: 'router', holding: 0x4c }, 1),
    ],
  }),
  claim.run('seal-shows-changes', world.flippedAndSealed, {
    text: 'If the order is sealed, the kitchen throws the changed order away.',
    checks: numbers({ pizzas: 0 }),
  }),
  claim.run('posing-beats-both', world.posed, {
    text: 'Encrypt and Seal are on. If your router poses as the shop, it still learns the card number.',
    checks: [cards(1), extra(8), run.ends('nora-orders', 'ok')],
  }),
  claim.sweep('all-three-protect', {
    text: 'With all three switches on, your router tries each attack of this lesson. It learns nothing and adds no pizza.',
    variant: world.allOn,
    knobs: { attack: ['none', 'read', 'flip', 'pose', 'copy', 'copy with another number'] },
    checks: [extra(0), cards(0)],
  }),
  claim.run('not-without-encryption', world.threeOrders('seal', 'certificate'), {
    text: 'Without Encrypt, your router reads the card number.',
    checks: [cards(1)],
  }),
  claim.run('not-without-a-seal', world.threeOrders('encrypt', 'certificate'), {
    text: 'Without Seal, one flipped bit adds 8 pizzas.',
    checks: [extra(8)],
  }),
];
