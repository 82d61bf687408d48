// Encrypts what a browser stores of a person's work. The portal uses this file too, so it imports nothing.

export interface Sealed {
  iv: Uint8Array<ArrayBuffer>;
  data: ArrayBuffer;
}

export interface Cipher {
  /** Returns undefined if there is no key, or the browser does not encrypt, as over plain HTTP. */
  readonly seal: (plain: BufferSource) => Promise<Sealed | undefined>;
  /** Returns undefined unless it was encrypted with this key. */
  readonly unseal: (sealed: { iv: Sealed['iv']; data: BufferSource }) => Promise<ArrayBuffer | undefined>;
}

const ALGORITHM = 'AES-GCM';
const IV_BYTES = 12;

/** @param hexKey the key in hex. Only this person's pages contain it, and the browser never stores it separately. */
export function cipherOf(hexKey: string): Cipher {
  let importing: Promise<CryptoKey> | undefined;
  const bytes = (): Uint8Array<ArrayBuffer> => Uint8Array.from(hexKey.match(/../g) ?? [], (hex) => parseInt(hex, 16));
  const key = (): Promise<CryptoKey> =>
    (importing ??= crypto.subtle.importKey('raw', bytes(), ALGORITHM, false, ['encrypt', 'decrypt']));
  return {
    seal: async (plain) => {
      try {
        const iv = crypto.getRandomValues(new Uint8Array(IV_BYTES));
        return { iv, data: await crypto.subtle.encrypt({ name: ALGORITHM, iv }, await key(), plain) };
      } catch {
        return undefined;
      }
    },
    unseal: async ({ iv, data }) => {
      try {
        return await crypto.subtle.decrypt({ name: ALGORITHM, iv }, await key(), data);
      } catch {
        return undefined;
      }
    },
  };
}
