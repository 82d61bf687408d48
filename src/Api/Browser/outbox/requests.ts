// The requests that send an item, and what their answers mean.
import { language, translate } from '../page';
import { jsonOf, post, type Obstacle, type Problem, type Reply } from '../server';
import type { DraftAnswer, Entry, PressAnswer } from './items';

const DRAFT_TIMEOUT_SECONDS = 20;
const PRESS_TIMEOUT_SECONDS = 90;
const SLOWEST_BYTES_A_SECOND = 4000;
const NOT_A_CONFLICT = [400, 413, 422, 500];

export type FileAnswer = { id: string } | { reason: string };

function reasonOf(reply: Reply): string {
  const { status } = reply.response;
  return (
    jsonOf<Problem>(reply)?.detail ?? translate(`Máy chủ báo lỗi ${status}.`, `The server reported error ${status}.`)
  );
}

export async function postDraft(address: string, entries: Entry[]): Promise<DraftAnswer | Obstacle> {
  const reply = await post(address, new URLSearchParams(entries), {}, DRAFT_TIMEOUT_SECONDS);
  if (typeof reply === 'string') return reply;
  const { ok, status } = reply.response;
  const draft = jsonOf<{ version?: number; words: string }>(reply);
  const version = draft?.version?.toString();
  if (!ok) return { reason: reasonOf(reply), isConflict: !NOT_A_CONFLICT.includes(status), otherDraft: version };
  return draft && version ? { version, status: draft.words } : 'away';
}

export async function postPress(address: string, entries: Entry[], key: string): Promise<PressAnswer | Obstacle> {
  const reply = await post(address, new URLSearchParams(entries), { 'Outbox-Key': key }, PRESS_TIMEOUT_SECONDS);
  if (typeof reply === 'string') return reply;
  const { ok, status, headers } = reply.response;
  if (status === 409) {
    const reason = translate(
      'Chưa rõ đã ghi hay chưa. Đề nghị mở ra xem.',
      'This may not have been saved. Open it to check.',
    );
    return { result: 'refused', reason };
  }
  if (!ok) return { result: 'refused', reason: reasonOf(reply) };
  const result = headers.get('Form-Result') as PressAnswer['result'] | null;
  const next = headers.get('Location')?.replace(/^https?:\/\/[^/]+/, '');
  const missed = translate('Có dòng người khác đã ghi trước.', 'Someone else has already recorded some of these rows.');
  return result ? { result, next, reason: next?.includes('missed=') ? missed : undefined } : 'away';
}

export async function postFile(name: string, content: ArrayBuffer): Promise<FileAnswer | Obstacle> {
  // a file's name may hold a person's name, which does not belong in an address
  const headers = { 'Content-Type': 'application/octet-stream', 'X-File-Name': encodeURIComponent(name) };
  const seconds = DRAFT_TIMEOUT_SECONDS + content.byteLength / SLOWEST_BYTES_A_SECOND;
  return fileAnswerOf(await post(`/api/files?lang=${language}`, content, headers, seconds));
}

export async function postScan(address: string, fileId: string, key: string): Promise<FileAnswer | Obstacle> {
  const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': key };
  const reply = await post(address, JSON.stringify({ files: [fileId] }), headers, DRAFT_TIMEOUT_SECONDS);
  return fileAnswerOf(reply);
}

function fileAnswerOf(reply: Reply | Obstacle): FileAnswer | Obstacle {
  if (typeof reply === 'string') return reply;
  if (!reply.response.ok) return { reason: reasonOf(reply) };
  const stored = jsonOf<{ id: string }>(reply);
  return stored ? { id: stored.id } : 'away';
}
