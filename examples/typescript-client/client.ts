// Opens a case in the demo, completes its first step, and reads a refusal. Run it with `npm start`.
import { randomUUID } from 'node:crypto';
import createClient from 'openapi-fetch';
import type { components, paths } from './generated/api.js';

type Problem = components['schemas']['Problem'];

const baseUrl = process.env.base ?? 'http://localhost:5080';

/** The body of a successful answer. A refusal ends the program. */
function bodyOf<Body>({ data, error }: { data?: Body; error?: Problem }): Body {
  if (data === undefined) throw new Error(error ? `${error.code}: ${error.detail}` : 'The answer has no body.');
  return data;
}

async function signIn(userName: string) {
  const anonymous = createClient<paths>({ baseUrl });
  const { accessToken } = bodyOf(await anonymous.POST('/api/sign-in', { body: { userName, password: 'demo' } }));
  const headers = { Authorization: `Bearer ${accessToken}`, 'Accept-Language': 'en' };
  return createClient<paths>({ baseUrl, headers });
}

// A cell secretary opens an admission in their cell.
const api = await signIn('bithu.thon1');
const [post] = bodyOf(await api.GET('/api/me')).posts;
if (!post) throw new Error('The account holds no post.');

const opened = bodyOf(
  await api.POST('/api/cases', {
    params: { header: { 'Idempotency-Key': randomUUID() } },
    body: {
      procedure: 'admission',
      organisation: post.organisation.id,
      subject: { name: 'Trần Thị Ví Dụ', birthDate: '1996-03-10' },
      // an earlier run has entered somebody with this name
      samePerson: false,
    },
  }),
);
console.log(`Opened ${opened.number}`);

// The secretary completes the first step. In the demo, the fields have examples.
const [waiting] = opened.openWorkItems;
if (!waiting) throw new Error('The case waits for nobody.');

const params = { path: { id: waiting.id } };
const item = bodyOf(await api.GET('/api/work-items/{id}', { params }));
const body = {
  version: item.version,
  outcome: item.outcomes[0]?.id,
  data: Object.fromEntries(item.form.fields.map((field) => [field.id, field.example])),
  dossier: Object.fromEntries(item.dossier.map((line) => [line.code, { state: 'checked' }])),
};
const completed = bodyOf(await api.POST('/api/work-items/{id}/complete', { params, body }));
console.log(`Completed "${item.step.name}". Next: "${completed.case.openWorkItems[0]?.step.name}"`);

// The same step again is refused. The compiler knows the codes, so it would report a misspelt one.
const { error } = await api.POST('/api/work-items/{id}/complete', { params, body });
if (error?.code !== 'already-done') throw new Error('The step was not refused as done.');
console.log(`Refused with ${error.status} ${error.code}: ${error.detail}`);
