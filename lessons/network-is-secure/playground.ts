import { definePlayground } from '#/course/author';
import { cafeOrders } from '#/protocols/orders/running/secure/cafe-orders';
import curves from './curves.json' with { type: 'json' };

const forged = {
  type: 'gauge',
  gauge: 'forged',
  label: 'forged orders baked',
  singular: 'forged order baked',
} as const;
const read = {
  type: 'gauge',
  gauge: 'read',
  label: 'orders read by the router',
  singular: 'order read by the router',
} as const;
const failed = {
  type: 'gauge',
  gauge: 'failed',
  label: 'errors on the phone',
  singular: 'error on the phone',
} as const;

export default definePlayground({
  system: cafeOrders,
  intro: 'Nora keeps ordering one pizza from Sam, with her card number, through a hostile router.',
  rows: [
    { id: 'plain', label: 'Plain text', rule: 'Orders travel as readable text.', params: {} },
    {
      id: 'encrypted',
      label: 'Encryption',
      rule: 'Orders are encrypted with a stream cipher, and have no MAC.',
      params: { encrypts: true },
    },
    {
      id: 'mac',
      label: '+ MAC',
      rule: 'Orders are encrypted, and Sam checks their MAC. The phone accepts any public key.',
      params: { encrypts: true, usesMac: true },
    },
    {
      id: 'certificate',
      label: '+ certificate check',
      rule: 'Orders are encrypted and have a MAC. The phone checks Sam’s certificate first.',
      params: { encrypts: true, usesMac: true, checksCertificate: true },
    },
  ],
  sliders: ['flip', 'fake', 'hold'],
  meters: [read, forged, failed],
  curves,
  steps: [
    {
      id: 'flip-any-bit',
      guess: {
        facts:
          'The router flips one bit of the amount “1” (00110001), and tries all 8 bits equally often. Sam accepts only “1” to “9”: 00110001 to 00111001.',
        question: 'With “Encryption”, how many of the changed orders does Sam bake?',
        options: ['1 in 8', '3 in 8', '4 in 8', 'All'],
        answer: 1,
      },
      rows: ['encrypted', 'mac'],
      meters: [
        forged,
        { type: 'gauge', gauge: 'rejected', label: 'orders rejected', singular: 'order rejected' },
      ],
      controls: [{ type: 'slider', slider: 'flip' }],
      curve: { slider: 'flip', unit: 'per 100 orders, in the long run' },
      text: 'Flip a bit in every order.',
      hint: 'Set “Orders with a flipped bit” to 100 %, and wait for two forged orders.',
      range: { slider: 'flip', min: 100 },
      needs: [
        { row: 'encrypted', tag: 'forged' },
        { row: 'mac', tag: 'rejected', isSameRequest: true },
      ],
      count: 2,
      solution: [{ type: 'set', slider: 'flip', value: 100 }],
      conclusion:
        'Three flips give a valid amount: “3”, “5” or “9”. A format check misses them, and a real attacker picks one every time. With a MAC, Sam rejects all 8, because he notices any change.',
    },
    {
      id: 'count-the-errors',
      guess: {
        facts:
          'For half of the orders, the router fakes Sam’s key and orders 9 pizzas. It passes confirmations on. A rejected key or a missing confirmation shows an error.',
        question: 'Which design shows Nora more errors?',
        options: ['+ MAC', 'Both the same', '+ certificate check'],
        answer: 2,
      },
      rows: ['mac', 'certificate'],
      meters: [forged, failed],
      controls: [{ type: 'slider', slider: 'fake' }],
      curve: { slider: 'fake', unit: 'per 100 orders, in the long run' },
      text: 'Fake the key for half of the orders, and compare the errors.',
      hint: 'Set “Orders with a fake key” to 50 % or more.',
      range: { slider: 'fake', min: 50 },
      needs: [
        { row: 'mac', tag: 'forged' },
        { row: 'certificate', tag: 'refused', isSameRequest: true },
      ],
      count: 2,
      solution: [{ type: 'set', slider: 'fake', value: 50 }],
      conclusion:
        'Without the check, the phone shows no error while Sam bakes forged orders. With it, each fake key causes an error, and the attack fails. In real systems, an expired certificate causes an error too.',
    },
    {
      id: 'bake-too-late',
      rows: ['plain', 'certificate'],
      meters: [
        read,
        { type: 'gauge', gauge: 'late', label: 'orders baked too late', singular: 'order baked too late' },
      ],
      controls: [
        { type: 'slider', slider: 'flip' },
        { type: 'slider', slider: 'fake' },
        { type: 'slider', slider: 'hold' },
      ],
      text: 'Under “+ certificate check”, make Sam bake a pizza after Nora’s phone has given up on it.',
      hint: 'Flip no bit, and fake no key. Hold orders for 400 ms or more.',
      needs: [{ row: 'certificate', tag: 'late' }],
      misses: [
        {
          row: 'certificate',
          tag: 'baked-in-time',
          text: 'The order reached Sam while the phone still waited. Hold it longer.',
        },
        {
          row: 'certificate',
          tag: 'rejected',
          text: 'Sam rejects an order with a flipped bit. You need one that he accepts.',
        },
        {
          row: 'certificate',
          tag: 'refused',
          text: 'After a fake key, the phone sends no order. You need one that reaches Sam.',
        },
      ],
      solution: [{ type: 'set', slider: 'hold', value: 400 }],
      conclusion:
        'A delay doesn’t break the MAC, so Sam baked the order. The three protections can’t stop a delay, but they keep the order secret. In “Plain text”, the router reads the card number.',
    },
  ],
});
