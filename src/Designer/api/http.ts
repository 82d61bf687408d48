import type { Json } from '../model/json';
import { isObject, listOf, objectOf, stringOf, stringsOf } from '../model/json';

/**
 * Why a call failed. `offline`: no connection, a timeout or a busy server, so a retry may help. `stale`: somebody
 * else has saved the draft. `refused`: any other 4xx status. `broken`: a server error or an unreadable response.
 */
type FailureKind = 'offline' | 'signed-out' | 'no-right' | 'missing' | 'stale' | 'refused' | 'broken';

export class ApiFailure extends Error {
  constructor(
    readonly kind: FailureKind,
    readonly code: string,
    readonly sentences: readonly string[],
    readonly errors: ReadonlyMap<string, readonly string[]> = new Map(),
  ) {
    super(sentences[0] ?? code);
  }
}

interface ApiResponse<T> {
  readonly body: T;
  readonly etag: string | undefined;
}

interface RequestOptions {
  readonly method?: 'GET' | 'POST' | 'PUT' | 'DELETE';
  readonly body?: unknown;
  readonly ifMatch?: string | undefined;
  readonly signal?: AbortSignal;
  readonly keepalive?: boolean;
}

const csrfElement = () => document.querySelector<HTMLMetaElement>('meta[name=csrf]');

/** Calls the host in the portal's session. A call that changes data carries the page's anti-forgery token. */
export async function call<T>(address: string, options: RequestOptions = {}): Promise<ApiResponse<T>> {
  const response = await send(address, options);
  if (response.ok) return read(response);
  const failure = await failureOf(response);
  if (failure.code !== 'form-expired' || !(await renewToken())) throw failure;
  const retried = await send(address, options);
  if (!retried.ok) throw await failureOf(retried);
  return read(retried);
}

const read = async <T>(response: Response): Promise<ApiResponse<T>> => ({
  body: (response.status === 204 ? undefined : await json(response)) as T,
  etag: response.headers.get('ETag') ?? undefined,
});

export const get = async <T>(address: string, signal?: AbortSignal): Promise<T> =>
  (await call<T>(address, signal === undefined ? {} : { signal })).body;
export const post = async <T>(address: string, body: unknown): Promise<T> =>
  (await call<T>(address, { method: 'POST', body })).body;
export const put = async <T>(address: string, body: unknown): Promise<T> =>
  (await call<T>(address, { method: 'PUT', body })).body;
export const remove = async (address: string): Promise<void> => {
  await call(address, { method: 'DELETE' });
};

async function send(
  address: string,
  { method = 'GET', body, ifMatch, signal, keepalive }: RequestOptions,
): Promise<Response> {
  const headers = new Headers({ Accept: 'application/json', 'Accept-Language': document.documentElement.lang });
  if (body !== undefined) headers.set('Content-Type', 'application/json');
  if (ifMatch !== undefined) headers.set('If-Match', ifMatch);
  if (method !== 'GET') headers.set('RequestVerificationToken', csrfElement()?.content ?? '');
  try {
    return await fetch(address, {
      method,
      headers,
      credentials: 'same-origin',
      redirect: 'error',
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      ...(signal === undefined ? {} : { signal }),
      ...(keepalive ? { keepalive } : {}),
    });
  } catch (error) {
    if (error instanceof DOMException && error.name === 'AbortError') throw error;
    throw new ApiFailure('offline', 'offline', []);
  }
}

async function json(response: Response): Promise<unknown> {
  const text = await response.text();
  if (text === '') return undefined;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    throw new ApiFailure('broken', 'not-json', []);
  }
}

async function failureOf(response: Response): Promise<ApiFailure> {
  let body: Json;
  try {
    body = JSON.parse(await response.text()) as Json;
  } catch {
    body = {};
  }
  const { code, detail, title, errors } = objectOf(body);
  const byPath = new Map(
    isObject(errors)
      ? Object.entries(errors).map(([path, sentences]) => [
          path,
          stringsOf(sentences).length > 0 ? stringsOf(sentences) : listOf(sentences).map(String),
        ])
      : [],
  );
  const sentences = [...byPath.values()].flat();
  const all =
    sentences.length > 0 ? sentences : [stringOf(detail) || stringOf(title)].filter((sentence) => sentence !== '');
  const errorCode = stringOf(code) || (byPath.has('stale-draft') ? 'stale-draft' : '');
  return new ApiFailure(kindOf(response.status, errorCode), errorCode || `${response.status}`, all, byPath);
}

function kindOf(status: number, code: string): FailureKind {
  if (code === 'stale-draft' || status === 412) return 'stale';
  switch (status) {
    case 401:
      return 'signed-out';
    case 403:
      return 'no-right';
    case 404:
    case 410:
      return 'missing';
    case 502:
    case 503:
    case 504:
    case 408:
      return 'offline';
    default:
      return status < 500 ? 'refused' : 'broken';
  }
}

/** A new sign-in in another tab makes this page's token invalid. This fetches the page again to get a new token. */
export async function renewToken(): Promise<boolean> {
  try {
    const page = new DOMParser().parseFromString(
      await (await fetch('/designer', { credentials: 'same-origin' })).text(),
      'text/html',
    );
    const token = page.querySelector<HTMLMetaElement>('meta[name=csrf]')?.content;
    const tokenElement = csrfElement();
    if (!token || !tokenElement) return false;
    tokenElement.content = token;
    return true;
  } catch {
    return false;
  }
}
