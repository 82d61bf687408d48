// Every request of the outbox. Only an answer proves a connection, so navigator.onLine is never asked.
import { isCopy, person } from './page';

export const TOKEN_FIELD = '__RequestVerificationToken';

const SESSION_TIMEOUT_SECONDS = 10;
const TRY_AGAIN_LATER = [408, 429, 502, 503, 504];
const SIGN_IN_FIRST = ['form-expired', 'password-to-choose', 'second-factor-to-set-up', 'sign-in-again'];
const MAX_KEEPALIVE_BYTES = 30_000;

export interface Reply {
  response: Response;
  text: string;
}

/** Why nothing can be sent now. "away" means that the server cannot be reached. */
export type Obstacle = 'away' | 'signed-out';

export interface Session {
  person: string | null;
  token: string;
  mayStore: boolean;
  /** The status of the account that marked this device as its own. */
  owner: 'valid' | 'revoked' | 'closed' | null;
}

export interface Problem {
  code?: string;
  detail?: string;
}

const tokenOfPage = (): string | undefined => document.querySelector<HTMLInputElement>(`[name=${TOKEN_FIELD}]`)?.value;

/** The server accepts a token only from the person for whom it was made. An offline copy's token is too old. */
let token = isCopy ? undefined : tokenOfPage();

/** Returns undefined unless a whole answer comes in time. */
export async function request(address: string, init: RequestInit, seconds: number): Promise<Reply | undefined> {
  const abort = new AbortController();
  const timer = setTimeout(() => abort.abort(), seconds * 1000);
  try {
    const response = await fetch(address, { ...init, redirect: 'manual', signal: abort.signal });
    return TRY_AGAIN_LATER.includes(response.status) ? undefined : { response, text: await response.text() };
  } catch {
    return undefined;
  } finally {
    clearTimeout(timer);
  }
}

/** Returns undefined for anything but JSON, such as the page of a public Wi-Fi. */
export function jsonOf<T>(reply: Reply | undefined): T | undefined {
  try {
    return JSON.parse(reply?.text ?? '') as T;
  } catch {
    return undefined;
  }
}

export async function readSession(ticket = ''): Promise<Session | undefined> {
  const headers = { 'Device-Ticket': ticket, RequestVerificationToken: tokenOfPage() ?? '' };
  const reply = await request('/api/device/session', { headers }, SESSION_TIMEOUT_SECONDS);
  return reply?.response.ok ? jsonOf<Session>(reply) : undefined;
}

/** Makes sure that the server answers and that this page's person is still signed in. Gives all forms a valid token. */
export async function connect(): Promise<Obstacle | undefined> {
  const session = await readSession();
  if (!session) return 'away';
  if (session.person !== person) return 'signed-out';
  token = session.token;
  for (const field of document.querySelectorAll<HTMLInputElement>(`[name=${TOKEN_FIELD}]`)) field.value = token;
  return undefined;
}

const needsSignIn = (reply: Reply): boolean =>
  reply.response.type === 'opaqueredirect' ||
  reply.response.status === 401 ||
  SIGN_IN_FIRST.includes(jsonOf<Problem>(reply)?.code ?? '');

export async function post(
  address: string,
  body: URLSearchParams | ArrayBuffer | string,
  headers: Record<string, string>,
  seconds: number,
): Promise<Reply | Obstacle> {
  const needsToken = token === undefined;
  const obstacle = needsToken ? await connect() : undefined;
  if (obstacle) return obstacle;

  // a small draft still goes out if its page is closed
  const keepalive = body instanceof URLSearchParams && body.toString().length < MAX_KEEPALIVE_BYTES;
  const init = { method: 'POST', body, keepalive, headers: { ...headers, RequestVerificationToken: token ?? '' } };
  const reply = await request(address, init, seconds);
  if (reply && !needsSignIn(reply)) return reply;

  // the next attempt begins with the small request for a token, and so notices a lost connection soon
  token = undefined;
  if (!reply) return 'away';
  return needsToken ? 'signed-out' : post(address, body, headers, seconds);
}
