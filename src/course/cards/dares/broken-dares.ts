/** The prepared dares that break. Their stories are made up, and each names its model in `engine/cards/cases`. */

import { inTheEnd, when } from '../../author/briefs';
import { BEGIN, COMMIT } from '../briefs/arrangement';
import { acknowledge, card, confirm, defineDare, refuse } from './define-dare';

const MEMBERSHIP = 'the membership';

/** After `new-key.false-fix`. */
export const gym = defineDare({
  id: 'gym-membership',
  briefId: 'pay-after-a-reload',
  title: 'The gym membership',
  situation:
    'Nora joins a gym for $30. Each load of the page makes a payment key, and the bank charges each key only once. If Nora isn’t welcomed, she may reload and try again.',
  system: {
    parts: { Gym: 'service', Database: 'database', Bank: 'outside' },
    items: { [MEMBERSHIP]: { in: 'Database' } },
    users: [{ name: 'Nora', asks: 'join', retries: 'new key' }],
  },
  looks: {
    [MEMBERSHIP]: { glyph: 'ticket', values: { 1: 'member' } },
    charge: { glyph: 'banknote', values: { 2: 'paid twice' } },
  },
  flows: [
    {
      name: 'join',
      service: 'Gym',
      trigger: 'When Nora presses Join',
      cards: [
        card(
          'If she is a member already, welcome her and stop',
          'SELECT 1 FROM members WHERE id = :user;',
          { read: MEMBERSHIP },
          when(MEMBERSHIP, 'present', { reply: 'ok', stop: true }),
        ),
        card('Charge $30, with the page’s key', 'bank.charge(30, { key: page.key })', {
          call: 'charge',
          at: 'Bank',
          key: 'request',
        }),
        card('Save her membership', 'INSERT INTO members VALUES (:user)\nON CONFLICT DO NOTHING;', {
          write: MEMBERSHIP,
        }),
        confirm('Welcome her'),
      ],
    },
  ],
  promises: {
    'Nora pays twice': { effect: 'charge', atMost: 1 },
    'Nora joins without paying': inTheEnd([{ item: MEMBERSHIP, is: 'present' }], { effect: 'charge' }),
  },
  reaction: { says: 'I joined only once!' },
  hint: 'What does a second try find if the first has got only halfway?',
  explanation:
    'The retry found no membership yet, and the reload gave it a new key. An idempotency key must outlive a reload, as an order’s ID does.',
});

const SESSION = 'the session';
const readSession = (text: string) =>
  card(text, 'if (!sessions.get(id)) return refuse()', { read: SESSION }, when(SESSION, 'missing', refuse));

/** After `logout-undone.false-fix`. */
export const laptop = defineDare({
  id: 'borrowed-laptop',
  briefId: 'count-every-press',
  title: 'The borrowed laptop',
  situation:
    'Ann is still logged in on Bob’s laptop, so she ends that session from her phone. She retries until it is confirmed. Meanwhile Bob opens a page, and every page renews its session.',
  system: {
    parts: { Site: 'service', Sessions: 'database' },
    items: { [SESSION]: { in: 'Sessions', start: 1 } },
    users: [
      { name: 'Ann', asks: 'log out', retries: 'same key', insists: true },
      { name: 'Bob', asks: 'open page' },
    ],
  },
  looks: { [SESSION]: { glyph: 'key', values: { 1: 'logged in' } } },
  flows: [
    {
      name: 'log out',
      service: 'Site',
      trigger: 'When Ann logs the laptop out',
      cards: [card('Delete the session', 'sessions.delete(id)', { delete: SESSION }), confirm('Confirm it')],
    },
    {
      name: 'open page',
      service: 'Site',
      trigger: 'When Bob opens a page',
      cards: [
        readSession('Read the session. If it is gone, refuse'),
        readSession('Just before saving, check that again'),
        card('Save the whole session, with today’s date', 'sessions.set(id, { ...session, seen: today })', {
          write: SESSION,
        }),
        confirm('Show the page'),
      ],
    },
  ],
  promises: {
    'The laptop stays logged in': inTheEnd([{ told: 'ok', user: 'Ann' }], { item: SESSION, is: 'missing' }),
  },
  reaction: { says: 'But I logged out!' },
  hint: 'Try Ann’s delete in each gap between the page’s cards.',
  explanation:
    'The delete came between the last check and the save, which brought the session back. A second check only narrows that gap. Use a conditional write: save only if the session still exists.',
});

const BOOKING = 'the booking';

/** After `probe-transaction.lock-on-missing-row`. */
export const hotel = defineDare({
  id: 'room-12',
  briefId: 'last-pizza',
  title: 'Room 12',
  situation:
    'Kim and Leo both want room 12, which has no booking yet. A booking is a row in PostgreSQL, with its default settings. A row’s lock makes other locks and writes wait until the commit.',
  system: {
    parts: { Hotel: 'service', Database: 'database' },
    items: { [BOOKING]: { in: 'Database' } },
    users: ['Kim', 'Leo'].map((name) => ({ name, asks: 'book', value: name })),
  },
  looks: { [BOOKING]: { glyph: 'bed' } },
  flows: [
    {
      name: 'book',
      service: 'Hotel',
      trigger: 'When a guest presses Book',
      cards: [
        BEGIN,
        card(
          'Read and lock the booking. If there is one, refuse',
          'SELECT 1 FROM bookings WHERE room = 12\nFOR UPDATE;',
          { read: BOOKING, lock: true },
          when(BOOKING, 'present', refuse),
        ),
        card(
          'Set the booking to this guest',
          'INSERT INTO bookings VALUES (12, :guest)\nON CONFLICT (room) DO UPDATE SET guest = :guest;',
          { write: BOOKING, value: { request: true } },
        ),
        COMMIT,
        confirm('Confirm the room'),
      ],
    },
  ],
  promises: {
    'Confirmed, but the room stays free': inTheEnd([{ told: 'ok' }], { item: BOOKING, is: 'present' }),
    'Both guests are given the room': { never: ['Kim', 'Leo'].map((user) => ({ told: 'ok', user })) },
  },
  reaction: { says: 'Hey, that’s my room!', about: BOOKING },
  hint: 'Let both guests start. At which card does the second guest have to wait?',
  explanation:
    'Locking a missing row locks nothing, so both guests passed the check. Lock a row that exists, such as the room’s, or let a unique constraint refuse the second insert.',
});

const TIME = 'the departure';
const COPY = 'the cached time';
const timeLook = { glyph: 'ferry', values: { 8: '8:00', 9: '9:00' } } as const;

/** After `cache-before-commit.fix`. */
export const ferry = defineDare({
  id: 'morning-ferry',
  briefId: 'two-readers',
  title: 'The morning ferry',
  situation:
    'Ben moves the ferry from 9:00 to 8:00, and retries until that is confirmed. Ivy looks up the time. The cache holds 9:00 now. Its entries never expire, but it may evict them to make room.',
  system: {
    parts: { Timetable: 'service', Database: 'database', Cache: 'cache' },
    items: { [TIME]: { in: 'Database', start: 9 }, [COPY]: { in: 'Cache', start: 9 } },
    users: [
      { name: 'Ben', asks: 'change', retries: 'same key', insists: true },
      { name: 'Ivy', asks: 'look up' },
    ],
  },
  looks: { [TIME]: timeLook, [COPY]: timeLook },
  flows: [
    {
      name: 'change',
      service: 'Timetable',
      trigger: 'When Ben changes the time',
      cards: [
        card('Save 8:00 in the database', "UPDATE ferries SET departs = '8:00'\nWHERE id = :ferry;", {
          write: TIME,
          value: 8,
        }),
        card('Delete the cached time', 'cache.delete(ferry)', { delete: COPY }),
        confirm('Confirm it'),
      ],
    },
    {
      name: 'look up',
      service: 'Timetable',
      trigger: 'When Ivy looks it up',
      cards: [
        card(
          'If a time is cached, show it and stop',
          'cache.get(ferry)',
          { read: COPY },
          when(COPY, 'present', { reply: 'ok', stop: true }),
        ),
        card('Read the time from the database', 'SELECT departs FROM ferries WHERE id = :ferry;', {
          read: TIME,
        }),
        card('Cache that time', 'cache.set(ferry, departs)', { write: COPY, value: { read: TIME } }),
        confirm('Show it'),
      ],
    },
  ],
  promises: {
    'Ben’s change is never saved': inTheEnd([], { item: TIME, is: 8 }),
    'The cache keeps 9:00 for ever': inTheEnd([], { item: COPY, isNot: 9 }),
  },
  reaction: { says: 'I’ll miss the ferry!' },
  hint: 'Can Ivy miss the cache while the database still says 9:00?',
  explanation:
    'After an eviction, Ivy read 9:00, and cached it after Ben’s delete. This is a stale set. An expiry limits how long it lasts, and a lease that the delete cancels prevents it.',
});

const ORDER = 'the order';

/** After `job-before-commit.bug`. */
export const bakery = defineDare({
  id: 'birthday-cake',
  briefId: 'ship-every-order',
  title: 'The birthday cake',
  situation:
    'Cleo orders a cake. The shop’s transaction saves all its database writes or none. A separate queue offers each job until it is acknowledged. The bakery bakes only once for each order number.',
  system: {
    parts: { Shop: 'service', Worker: 'service', Database: 'database', Queue: 'queue', Bakery: 'outside' },
    items: { [ORDER]: { in: 'Database' } },
    users: [{ name: 'Cleo', asks: 'order' }],
  },
  looks: {
    [ORDER]: { glyph: 'receipt', values: { 1: 'order' } },
    bake: { glyph: 'dish', values: { 0: 'no cake' } },
  },
  flows: [
    {
      name: 'order',
      service: 'Shop',
      trigger: 'When Cleo orders',
      cards: [
        BEGIN,
        card('Save the order', 'INSERT INTO orders VALUES (:order);', { write: ORDER }),
        card('Queue a job', 'queue.publish({ order })', { publish: 'Queue' }),
        COMMIT,
        confirm('Thank her'),
      ],
    },
    {
      name: 'work',
      service: 'Worker',
      on: 'Queue',
      trigger: 'When a job arrives',
      cards: [
        card(
          'If there is no such order, acknowledge and stop',
          'SELECT 1 FROM orders WHERE id = :order;',
          { read: ORDER },
          when(ORDER, 'missing', { ack: true, stop: true }),
        ),
        card('Ask for the cake, with the order number', 'bakery.bake({ key: order })', {
          call: 'bake',
          at: 'Bakery',
          key: 'user',
        }),
        acknowledge,
      ],
    },
  ],
  promises: {
    'Two cakes are baked': { effect: 'bake', atMost: 1 },
    'An order gets no cake': inTheEnd([{ item: ORDER, is: 'present' }], { effect: 'bake' }),
    'A cake has no order': inTheEnd([{ effect: 'bake' }], { item: ORDER, is: 'present' }),
  },
  reaction: { says: 'Where is my cake?' },
  hint: 'What is the earliest moment at which the worker can start, and what does it see then?',
  explanation:
    'The queue isn’t part of the transaction. The worker looked before the commit, found no order, and dropped the job. Use an outbox: save the job with the order, and queue it from there.',
});

const ALBUM = 'the album';
const FILE = 'the file';
const ENTRY = 'the entry';
const lockAlbum = card('Lock the album', 'SELECT 1 FROM albums WHERE id = :album\nFOR UPDATE;', {
  read: ALBUM,
  lock: true,
});

/** After `blob-cleanup.fix-two-stores`. */
export const photo = defineDare({
  id: 'wedding-photo',
  briefId: 'build-the-fence',
  title: 'The wedding photo',
  situation:
    'Alice uploads a photo: a file in a file store, and an entry in her album’s database. A cleaner deletes files that have no entry. Both lock the album first, and keep the lock until their transaction ends.',
  system: {
    parts: { App: 'service', Cleaner: 'service', Database: 'database', Files: 'database' },
    items: { [ALBUM]: { in: 'Database', start: 1 }, [ENTRY]: { in: 'Database' }, [FILE]: { in: 'Files' } },
    users: [{ name: 'Alice', asks: 'upload' }],
  },
  looks: {
    [ALBUM]: { glyph: 'book', values: { 1: 'album' } },
    [ENTRY]: { glyph: 'document', values: { 1: 'entry' } },
    [FILE]: { glyph: 'photo', values: { 1: 'photo' } },
  },
  flows: [
    {
      name: 'upload',
      service: 'App',
      trigger: 'When Alice uploads',
      cards: [
        BEGIN,
        lockAlbum,
        card(
          'Save the file, and then its entry',
          '-- files.put(name, photo)\nINSERT INTO entries VALUES (:album, :name);',
          { write: FILE },
          { write: ENTRY },
        ),
        COMMIT,
        confirm('Confirm it'),
      ],
    },
    {
      name: 'clean',
      service: 'Cleaner',
      on: 'timer',
      trigger: 'Again and again',
      cards: [
        BEGIN,
        lockAlbum,
        card(
          'If there is no entry, delete the file',
          'SELECT 1 FROM entries WHERE name = :name;\n-- If none: files.delete(name)',
          { read: ENTRY },
          when(ENTRY, 'missing', { delete: FILE }),
        ),
        COMMIT,
      ],
    },
  ],
  promises: {
    'An unused file stays for ever': inTheEnd([{ item: FILE, is: 'present' }], {
      item: ENTRY,
      is: 'present',
    }),
    'A confirmed photo is lost': inTheEnd([{ told: 'ok' }], { item: FILE, is: 'present' }),
  },
  reaction: { says: 'Where is my photo?' },
  hint: 'A timeout ends a transaction, and frees its lock. What becomes of the request that timed out?',
  explanation:
    'The cleaner’s delete timed out, which freed the lock, and arrived after the upload. A lock can’t stop a late request to another store. Delete only the version of the file that you checked.',
});
