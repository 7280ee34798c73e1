import { deflateSync, strToU8 } from 'fflate';
import { toBase64 } from '#/engine/share-links/base64';
import { getChecksum, type NamedDesign } from './design-link';

/** Encodes a design as the retired editor did. */
export function encodeDesign({ name, design }: NamedDesign): string {
  const packed = toBase64(deflateSync(strToU8(`${name}\n${JSON.stringify(design)}`)));
  return `${getChecksum(packed)}.${packed}`;
}
