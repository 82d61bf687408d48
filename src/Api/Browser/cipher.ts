// Encrypts what the browser stores of a person's work. Only that person's pages carry the key, and it is never stored apart from them.
import { draftKey } from './page';

export interface Sealed {
  iv: Uint8Array<ArrayBuffer>;
  data: ArrayBuffer;
}

const ALGORITHM = 'AES-GCM';
const IV_BYTES = 12;

let importing: Promise<CryptoKey> | undefined;

function key(): Promise<CryptoKey> {
  const bytes = (): Uint8Array<ArrayBuffer> => Uint8Array.from(draftKey.match(/../g) ?? [], (hex) => parseInt(hex, 16));
  return (importing ??= crypto.subtle.importKey('raw', bytes(), ALGORITHM, false, ['encrypt', 'decrypt']));
}

/** Returns undefined if the page has no key, or the browser does not encrypt, as over plain HTTP. */
export async function seal(plain: BufferSource): Promise<Sealed | undefined> {
  try {
    const iv = crypto.getRandomValues(new Uint8Array(IV_BYTES));
    return { iv, data: await crypto.subtle.encrypt({ name: ALGORITHM, iv }, await key(), plain) };
  } catch {
    return undefined;
  }
}

/** Returns undefined unless it was encrypted with this page's key. */
export async function unseal({ iv, data }: Sealed): Promise<ArrayBuffer | undefined> {
  try {
    return await crypto.subtle.decrypt({ name: ALGORITHM, iv }, await key(), data);
  } catch {
    return undefined;
  }
}

export const sealJson = (value: unknown): Promise<Sealed | undefined> =>
  seal(new TextEncoder().encode(JSON.stringify(value)));

export async function unsealJson<T>(sealed: Sealed): Promise<T | undefined> {
  const plain = await unseal(sealed);
  return plain && (JSON.parse(new TextDecoder().decode(plain)) as T);
}
