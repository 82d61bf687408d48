// A real SMTP server for the tests: node smtp.mjs MODE PORT KEY CERTIFICATE
// MODE: starttls | implicit | plain-only (AUTH PLAIN alone) | login-only | no-tls | no-utf8 | no-pipelining | tokens (XOAUTH2 alone, with the
// provider that gives the tokens out); "starttls open" and "implicit open" ask for no password. PORT 0 takes any free one.
// Says one JSON line per happening: {"ready":port,"tokens":address}, {"connect":n,"open":n}, {"mail":{…}}.
// A JSON line on its input changes it, and is answered with {"heard":true}. {"pass":ms} moves its clock.
// {"limit":{mails,ms,at,reply}} makes it take so many mails in any such time, and refuse more at "sender", "recipient" or "content".
import fs from 'node:fs';
import { createInterface } from 'node:readline';
import { simpleParser } from 'mailparser';
import { SMTPServer } from 'smtp-server';

const [[mode, open], port, keyFile, certificateFile] = process.argv.slice(2).map((argument, i) => (i === 0 ? argument.split(' ') : argument));
const say = (happening) => console.log(JSON.stringify(happening));
const refuse = (responseCode, message) => Object.assign(new Error(message), { responseCode });
const tokens = mode === 'tokens' ? await import('./tokens.mjs') : null;
let connections = 0;
let now = 0;
let limit = null;
let takenAt = [];

function overLimit(stage) {
  if (limit?.at !== stage) return null;
  if (takenAt.filter((at) => now - at < limit.ms).length >= limit.mails) return refuse(Number(limit.reply.slice(0, 3)), limit.reply.slice(4));
  takenAt.push(now);
  return null;
}

function hear(line) {
  const told = JSON.parse(line);
  now += told.pass ?? 0;
  if ('limit' in told) {
    limit = told.limit;
    takenAt = [];
  }
  say({ heard: true });
}

const server = new SMTPServer({
  secure: mode === 'implicit',
  key: fs.readFileSync(keyFile),
  cert: fs.readFileSync(certificateFile),
  authMethods: mode === 'plain-only' ? ['PLAIN'] : mode === 'login-only' ? ['LOGIN'] : tokens ? ['XOAUTH2'] : ['PLAIN', 'LOGIN'],
  authOptional: mode === 'no-tls' || open === 'open',
  hideSMTPUTF8: mode === 'no-utf8',
  hidePIPELINING: mode === 'no-pipelining',
  disabledCommands: mode === 'no-tls' ? ['STARTTLS'] : [],
  size: 20_000_000,
  onConnect(session, done) { say({ connect: ++connections, open: [...server.connections].filter((one) => !one._closing).length }); done(); },
  onMailFrom(address, session, done) { done(overLimit('sender')); },
  async onAuth(auth, session, done) {
    if (tokens) done(null, (await tokens.isGood(auth.accessToken)) ? { user: auth.username } : { data: { status: '401', schemes: 'bearer' } });
    else if (auth.username === 'procedures' && auth.password === 'mật khẩu') done(null, { user: auth.username });
    else done(refuse(535, 'Invalid username or password'));
  },
  onRcptTo(address, session, done) {
    if (address.address.startsWith('unknown')) done(refuse(550, 'No such user'));
    else if (address.address.startsWith('busy')) done(refuse(451, 'Try again later'));
    else if (address.address.startsWith('odd')) done(refuse(554, '5.2.0 Cannot submit message'));
    else done(overLimit('recipient'));
  },
  async onData(stream, session, done) {
    const chunks = [];
    for await (const chunk of stream) chunks.push(chunk);
    const raw = Buffer.concat(chunks);
    const mail = await simpleParser(raw);
    const hangsUp = session.envelope.rcptTo.some((r) => r.address.startsWith('lost')); // it has the mail, and nobody is told
    if (mail.subject?.startsWith('greylisted')) { done(refuse(450, 'Greylisted')); return; }
    const refusal = overLimit('content');
    if (refusal) { done(refusal); return; }
    say({ mail: {
      secure: session.secure, user: session.user || null,
      envelopeFrom: session.envelope.mailFrom.address, envelopeTo: session.envelope.rcptTo.map((r) => r.address), smtpUtf8: session.envelope.smtpUtf8 === true,
      messageId: mail.messageId, references: [mail.references ?? []].flat(), inReplyTo: mail.inReplyTo ?? null, date: mail.date,
      from: mail.from?.value ?? [], to: [mail.to ?? []].flat().flatMap((t) => t.value), subject: mail.subject, text: mail.text ?? '', html: mail.html || null,
      autoSubmitted: mail.headers.get('auto-submitted') ?? null, headers: [...mail.headers.keys()],
      parts: mail.attachments.map((a) => ({ type: a.contentType, content: a.content.toString('utf8') })),
      raw: raw.toString('latin1'),
    } });
    if (connections === 1 && session.envelope.rcptTo.some((r) => r.address.startsWith('slow'))) await new Promise((done) => { setTimeout(done, 500); });
    if (hangsUp) for (const connection of server.connections) connection._socket.destroy();
    else done();
  },
});
server.on('error', (error) => console.error(error.message));
server.listen(Number(port), '127.0.0.1', () => say({ ready: server.server.address().port, tokens: tokens?.endpoint }));
createInterface({ input: process.stdin }).on('line', hear).on('close', () => process.exit()); // the test program has gone: so do we
