// An SMS gateway, or another system, that verifies every webhook with the package standardwebhooks.
// node gateway.mjs PORT SECRET. Each line of its input sets the next answers: an HTTP status, or "slow".
// The value of Retry-After may follow the status, after a space.
// A line {id, at, body} asks for a signature.
import { createServer } from 'node:http';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { Webhook } from 'standardwebhooks';

const [port, secret] = process.argv.slice(2);
const say = (line) => process.stdout.write(`${line}\n`);
let answer = '204';

function verified(body, headers) {
  try {
    return new Webhook(secret).verify(body, headers);
  } catch {
    return null;
  }
}

const server = createServer(async (request, response) => {
  const payload = verified(await text(request), request.headers);
  say(JSON.stringify({ id: request.headers['webhook-id'], payload }));
  if (answer === 'slow') return;
  const [status, ...retryAfter] = answer.split(' ');
  if (retryAfter.length > 0) response.setHeader('retry-after', retryAfter.join(' '));
  response.writeHead(payload ? Number(status) : 401, { location: '/elsewhere' }).end();
});
server.listen(Number(port), '127.0.0.1', () => say('ready'));

createInterface({ input: process.stdin })
  .on('line', (line) => {
    if (line.startsWith('{')) {
      const { id, at, body } = JSON.parse(line);
      say(new Webhook(secret).sign(id, new Date(at), body));
    } else if (line !== '') answer = line;
    say('heard');
  })
  .on('close', () => process.exit());
