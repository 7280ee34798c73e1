/** The things that the protocols' stories can draw. The engine only passes these names on. */

/** The keys of `GLYPHS` in `web/drawing/glyphs.ts`. */
type Glyph =
  | ('pizza' | 'raw-pizza' | 'burnt-pizza' | 'sushi' | 'taco' | 'dish' | 'parcel' | 'lamp-on' | 'lamp-off')
  | ('scissors' | 'router' | 'book' | 'office' | 'train' | 'ferry')
  | ('awning' | 'bin' | 'mask' | 'server')
  | ('price-tag' | 'gear' | 'printer' | 'video')
  | ('cheese' | 'ham' | 'flour' | 'tombstone' | 'disk')
  | ('coin' | 'banknote' | 'card' | 'receipt' | 'ticket' | 'seat' | 'bed' | 'plane' | 'car')
  | ('document' | 'table' | 'dining-table' | 'mail' | 'photo' | 'chat' | 'lock' | 'key' | 'phone' | 'user')
  | ('crown' | 'star' | 'heart' | 'door' | 'browser' | 'ball' | 'plate')
  | ('request' | 'retry' | 'tick' | 'cross' | 'no-entry' | 'hourglass' | 'bolt');

/** The keys of `CARD_ICONS` in `web/ui/card-icons.ts`. */
type Icon =
  | ('user' | 'users' | 'phone' | 'browser' | 'server' | 'database' | 'router' | 'globe' | 'monitor')
  | ('lock' | 'clock' | 'card' | 'banknote' | 'receipt' | 'pizza' | 'kitchen' | 'dish' | 'camera' | 'mail')
  | ('store' | 'parcel' | 'warehouse' | 'plane' | 'hotel' | 'car' | 'star' | 'address-book');

declare module '#/engine/contracts/scene' {
  interface Glyphs extends Record<Glyph, true> {}
}

declare module '#/engine/contracts/labels' {
  interface Icons extends Record<Icon, true> {}
}

export {};
