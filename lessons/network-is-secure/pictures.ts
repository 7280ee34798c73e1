import { numbers, run } from '#/course/author';
import {
  control,
  findCalls,
  type LogEntry,
  type LogRow,
  type PictureRun,
  picture,
} from '#/course/author/pictures';
import { AMOUNT_OFFSET } from '#/protocols/orders/secure-channel';
import type { SecureOrder } from '#/protocols/orders/types';
import * as variants from './scenario';

const toByte = (amount: number) => String(amount).charCodeAt(0);

/** Returns a byte's bits. Those that differ from `original` stand out. */
const toBits = (byte: number, tone: NonNullable<LogEntry['tone']>, original = byte) =>
  [7, 6, 5, 4, 3, 2, 1, 0].map((bit): LogEntry => {
    const text = String((byte >> bit) & 1);
    return ((byte ^ original) >> bit) & 1 ? { text, tone: 'harm', look: 'solid' } : { text, tone };
  });

const getOrder = (facts: PictureRun, from: string) =>
  findCalls(facts, { type: 'sent', kind: 'order', from })[0]?.body as SecureOrder;

/** Follows the digit that holds the number of pizzas from the phone to the kitchen. */
function getRows(facts: PictureRun) {
  const [sent = 0, forwarded = 0] = ['phone', 'router'].map(
    (from) => getOrder(facts, from).bytes[AMOUNT_OFFSET],
  );
  const [written, pizzas] = [toByte(facts.number('ordered')), facts.number('pizzas')];
  return {
    written: { label: 'Nora orders', icon: 'phone', note: 'the digit “1”', entries: toBits(written, 'ok') },
    keystream: { label: 'Keystream', icon: 'lock', note: 'secret', entries: toBits(written ^ sent, 'plain') },
    sent: { label: 'Phone sends', icon: 'mail', note: 'encrypted', entries: toBits(sent, 'stored') },
    forwarded: {
      label: 'You pass on',
      icon: 'router',
      note: sent === forwarded ? 'unchanged' : 'one bit flipped',
      entries: toBits(forwarded, 'stored', sent),
    },
    read: {
      label: 'Sam decrypts',
      icon: 'kitchen',
      note: `the digit “${pizzas}”`,
      entries: toBits(toByte(pizzas), 'ok', written),
    },
  } satisfies Record<string, LogRow>;
}

export const flip = picture.logs({
  controls: { flips: control.toggle('Flip one bit', true) },
  variant: ({ flips }) => (flips ? variants.bitFlipped : variants.noAttack),
  rows: (_, facts) => Object.values(getRows(facts)),
  verdict: (facts) =>
    facts.number('extra') > 0
      ? [
          `Sam bakes ${facts.number('pizzas')} pizzas.`,
          'Decrypting undoes the keystream’s flips, but not yours.',
        ]
      : ['Sam bakes 1 pizza.', 'Decrypting flips the same bits back.'],
  caption: 'One byte of the order. The digits “1” and “9” differ in a single bit.',
  checks: [
    { at: { flips: true }, expect: numbers({ pizzas: 9, cards: 0 }) },
    { at: { flips: false }, expect: numbers({ pizzas: 1, cards: 0 }) },
  ],
});

const keyArrives = { type: 'delivered', kind: 'certificate', to: 'phone' } as const;

export const impostor = picture.timeline({
  controls: { checks: control.toggle('Check certificate') },
  variant: ({ checks }) => (checks ? variants.impersonatedWithCertificate : variants.impersonated),
  lanes: ['phone', { node: 'router', label: 'Router' }, 'kitchen'],
  messages: {
    certificate: ({ from }) => (from === 'kitchen' ? 'Sam’s public key' : 'router’s public key'),
    order: ({ from }) => (from === 'phone' ? '1 pizza' : '9 pizzas'),
  },
  marks: [{ at: { type: 'persisted', key: 'ledger' }, icon: 'pizza', tone: 'harm' }],
  notes: (facts) =>
    facts.number('cards') > 0
      ? [
          { at: keyArrives, title: 'The phone trusts this key.', text: 'It encrypts for the router.' },
          {
            at: { type: 'sent', kind: 'order', from: 'router' },
            title: 'The router rewrites the order.',
            text: 'Then it adds a valid MAC.',
            tone: 'harm',
          },
        ]
      : [
          {
            at: keyArrives,
            title: 'The phone stops.',
            text: 'The certificate names another key.',
            tone: 'ok',
          },
        ],
  verdict: (facts) =>
    facts.number('cards') > 0
      ? [
          'The router has Nora’s card number, and Sam bakes 9 pizzas.',
          'Each of them shares a secret key with the router.',
        ]
      : ['Nora’s card number is safe.', 'She gets an error, and her order never leaves the phone.'],
  caption: 'Encryption and the MAC are on in both cases. Only the certificate check differs.',
  checks: [
    { at: { checks: false }, expect: numbers({ protections: 2, cards: 1, pizzas: 9 }) },
    { at: { checks: true }, expect: [run.counts('cards', 0), run.has({ type: 'sent', kind: 'order' }, 0)] },
  ],
});

const DESIGNS = {
  none: [],
  encryption: ['encrypt'],
  mac: ['encrypt', 'mac'],
  tls: ['encrypt', 'mac', 'certificate'],
} satisfies Record<string, variants.Protection[]>;

const OUTCOMES = {
  read: {
    kept: ['You see only noise.', 'The order is encrypted.'],
    broken: ['You read Nora’s card number.', 'The order is plain text.'],
  },
  flip: {
    kept: ['Sam rejects the changed order.', 'Its MAC doesn’t match.'],
    broken: ['One pizza becomes nine.', 'Nothing shows Sam that the order was changed.'],
  },
  impersonate: {
    kept: ['The phone refuses to order.', 'Your key isn’t the one in Sam’s certificate.'],
    broken: ['You read Nora’s card number.', 'Her phone accepts any key, including yours.'],
  },
} as const;

export const protections = picture.grid({
  rows: { none: 'Plain text', encryption: 'Encryption', mac: '+ MAC', tls: '+ certificate check' },
  columns: {
    read: { label: 'Stops reading', property: 'the card number stays secret' },
    flip: { label: 'Stops a flipped bit', property: 'every pizza was ordered' },
    impersonate: { label: 'Stops a man in the middle', property: 'the card number stays secret' },
  },
  start: ['mac', 'impersonate'],
  variant: ({ row, column }) =>
    column === 'flip'
      ? variants.secondOrderFlipped(...DESIGNS[row])
      : variants.withAttack(column, ...DESIGNS[row]),
  verdict: (_, { column, isKept }) => OUTCOMES[column][isKept ? 'kept' : 'broken'],
  caption: 'Each row adds one protection to the row above, and stops one more attack.',
  checks: [
    { at: { row: 'tls' }, expect: [run.hasStatus('ok')] },
    { at: { row: 'mac' }, expect: [run.hasStatus('ok')], count: 2 },
    { at: { row: 'encryption' }, expect: [run.hasStatus('ok')], count: 1 },
    { at: { row: 'none' }, expect: [run.hasStatus('violated')] },
  ],
});
