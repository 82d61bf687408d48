// A real SMTP server for the tests. One process serves one test after the other.
// A JSON line on its input changes it, and is answered with {"heard":true}:
// {"start":{mode,port,keyFile,certificateFile}} starts a new server, and {"stop":true} ends it. Port 0 takes any free one.
//   mode: starttls | implicit | plain-only (AUTH PLAIN alone) | login-only | no-tls | no-utf8 | no-pipelining | tokens (XOAUTH2 alone, with the
//   provider that gives the tokens out); "starttls open" and "implicit open" ask for no password.
// {"pass":ms} moves its clock.
// {"limit":{mails,ms,at,reply}} makes it take so many mails in any such time, and refuse more at "sender", "recipient" or "content".
// It says one JSON line per happening: {"ready":port,"tokens":address}, {"connect":n,"open":n}, {"mail":{…}}.
import { once } from 'node:events';
import fs from 'node:fs';
import { createInterface } from 'node:readline';
import { simpleParser } from 'mailparser';
import { SMTPServer } from 'smtp-server';

const print = (happening) => console.log(JSON.stringify(happening));
const refuse = (responseCode, message) => Object.assign(new Error(message), { responseCode });

// Returns the function that hears the further lines.
async function start({ mode: modeWords, port, keyFile, certificateFile }) {
  const [mode, open] = modeWords.split(' ');
  const tokens = mode === 'tokens' ? await import('./tokens.mjs') : null;
  let connections = 0;
  let now = 0;
  let limit = null;
  let takenAt = [];
  let isStopped = false;

  // the next test must not hear of a mail that was still on its way
  function say(happening) {
    if (!isStopped) print(happening);
  }

  function overLimit(stage) {
    if (limit?.at !== stage) return null;
    if (takenAt.filter((at) => now - at < limit.ms).length >= limit.mails) return refuse(Number(limit.reply.slice(0, 3)), limit.reply.slice(4));
    takenAt.push(now);
    return null;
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
    onConnect(session, done) { say({ connect: ++connections, open: [...server.connections].filter((connection) => !connection._closing).length }); done(); },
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
      try {
        for await (const chunk of stream) chunks.push(chunk);
      } catch {
        return; // the sender was stopped halfway through a mail
      }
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
  server.listen(port, '127.0.0.1');
  await once(server.server, 'listening');
  say({ ready: server.server.address().port, tokens: tokens?.endpoint });

  return (told) => {
    now += told.pass ?? 0;
    if ('limit' in told) {
      limit = told.limit;
      takenAt = [];
    }
    if (told.stop) {
      isStopped = true;
      server.server.close();
      for (const connection of server.connections) connection._socket.destroy();
    }
  };
}

let hear;
for await (const line of createInterface({ input: process.stdin })) {
  const told = JSON.parse(line);
  if (told.start) hear = await start(told.start);
  else hear(told);
  print({ heard: true });
}
process.exit(); // the test program has gone: so do we
