/**
 * Toy cryptography: Diffie–Hellman key exchange, a stream cipher, a MAC and RSA signatures. The numbers are
 * tiny, so it shows what each part is for but protects nothing.
 */

const PRIME = 65_537;

/** All arguments must be below 2^17, so that products stay exact. */
function modPow(base: number, exponent: number, modulus: number): number {
  let [result, square] = [1, base % modulus];
  for (let remaining = exponent; remaining > 0; remaining = Math.floor(remaining / 2)) {
    if (remaining % 2 === 1) result = (result * square) % modulus;
    square = (square * square) % modulus;
  }
  return result;
}

const hash = (values: readonly number[], seed: number): number =>
  values.reduce((sum, value) => (sum * 75 + value + 74) % PRIME, seed);

export const toBytes = (text: string): readonly number[] => [...text].map((char) => char.charCodeAt(0));
export const toText = (bytes: readonly number[]): string => String.fromCharCode(...bytes);

/** Derived from the node's name instead of being random, so that every run has the same keys. */
export const getPrivateKey = (node: string): number => 2 + (hash(toBytes(node), 1) % (PRIME - 3));
export const getPublicKey = (privateKey: number): number => modPow(3, privateKey, PRIME);
export const getSharedKey = (privateKey: number, peerPublicKey: number): number =>
  modPow(peerPublicKey, privateKey, PRIME);

/** Encrypts or decrypts. Each message needs its own nonce. */
export function applyKeystream(bytes: readonly number[], key: number, nonce: number): readonly number[] {
  let stream = hash([nonce], key);
  return bytes.map((byte) => {
    stream = hash([key], stream);
    return byte ^ (stream & 255);
  });
}

export const computeMac = (bytes: readonly number[], key: number): number => hash([...bytes, key], key);

/** The certificate authority's key pair. */
const AUTHORITY = { modulus: 60_491, publicExponent: 17, privateExponent: 42_353 };

export const sign = (publicKey: number): number =>
  modPow(publicKey % AUTHORITY.modulus, AUTHORITY.privateExponent, AUTHORITY.modulus);
export const verifySignature = (publicKey: number, signature: number): boolean =>
  modPow(signature, AUTHORITY.publicExponent, AUTHORITY.modulus) === publicKey % AUTHORITY.modulus;
