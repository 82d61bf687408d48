// A certified OpenID provider for the tests: node oidc.mjs REDIRECT_URI [client_secret_basic | client_secret_post]
// Says {"ready":port} when it listens. People sign in on its own page with any password.
// A line on its input changes it: "keys" gives it new ones; "repeat", "unsign" and "honest" say what its token endpoint answers. It repeats the line when that is done.
// "refuse" lets the token endpoint refuse with words that name a person. "sign [HEADER, CLAIMS]" says {"signed":token}.
// A host inside a test program has no port. So the provider sends no back-channel logout: it says {"logout":token}, and the test delivers that.
import http from 'node:http';
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { createInterface } from 'node:readline';
import * as oidc from 'oidc-provider';

const [redirect, method = 'client_secret_basic'] = process.argv.slice(2);
const people = {
  'dang-vien-0123': { name: 'Đảng viên 0123', email: 'chung@example.test' },
  'dang-vien-0456': { name: 'Đảng viên 0456', email: 'chung@example.test' }, // the same address on purpose: nobody is identified by email
  'dang-vien-0789': { name: 'Đảng viên 0789', groups: Array.from({ length: 60 }, () => randomUUID()) }, // this id_token has more than 3,000 characters
};
const refusal = {
  error: 'invalid_client',
  error_description: 'AADSTS7000222: The secret has expired for chung@example.test.',
};
let tokens = 'honest',
  earlier,
  key;

const unsigned = (token) => [Buffer.from('{"alg":"none"}').toString('base64url'), token.split('.')[1], ''].join('.');

function signed(header, claims) {
  const content = [header, claims].map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  return `${content}.${sign('sha256', Buffer.from(content), key).toString('base64url')}`;
}

function providerAt(port) {
  key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey;
  const provider = new oidc.Provider(`http://127.0.0.1:${port}`, {
    clients: [
      {
        client_id: 'procedures',
        client_secret: 'a-secret-for-tests-0123456789-0123456789',
        redirect_uris: [redirect],
        post_logout_redirect_uris: [new URL('/signed-out', redirect).href],
        grant_types: ['authorization_code'],
        response_types: ['code'],
        token_endpoint_auth_method: method,
        backchannel_logout_uri: new URL('/sign-out/back-channel', redirect).href,
        backchannel_logout_session_required: true,
      },
    ],
    clientAuthMethods: [method],
    jwks: { keys: [key.export({ format: 'jwk' })] },
    cookies: { keys: ['a-key-for-tests'] },
    claims: { openid: ['sub'], profile: ['name', 'groups'], email: ['email'] },
    scopes: ['openid', 'profile', 'email'],
    conformIdTokenClaims: false, // the claims go into the id_token too
    pkce: { required: () => true },
    features: {
      devInteractions: { enabled: true },
      rpInitiatedLogout: { enabled: true },
      backchannelLogout: { enabled: true },
    },
    async fetch(address, request) {
      console.log(JSON.stringify({ logout: request.body.get('logout_token') }));
      return new Response();
    },
    async findAccount(context, id) {
      return people[id] && { accountId: id, claims: async () => ({ sub: id, ...people[id] }) };
    },
    async loadExistingGrant(context) {
      // no page of consent
      const grant = new context.oidc.provider.Grant({
        clientId: context.oidc.client.clientId,
        accountId: context.oidc.session.accountId,
      });
      grant.addOIDCScope('openid profile email');
      await grant.save();
      return grant;
    },
  });
  provider.on('server_error', (context, error) => console.error('server_error', error));
  provider.on('grant.error', (context, error) => console.error('grant.error', error.message, error.error_detail));
  provider.use(async (context, next) => {
    await next();
    if (context.path !== '/token' || !context.body?.id_token) return;
    if (tokens === 'repeat') context.body = earlier;
    else if (tokens === 'unsign') context.body = { ...context.body, id_token: unsigned(context.body.id_token) };
    else if (tokens === 'refuse') Object.assign(context, { status: 401, body: refusal });
    else earlier = context.body;
  });
  return provider.callback();
}

const server = http.createServer();
server.listen(0, '127.0.0.1', () => {
  const { port } = server.address();
  server.on('request', providerAt(port));
  createInterface({ input: process.stdin })
    .on('line', (line) => {
      if (line === 'keys') server.removeAllListeners('request').on('request', providerAt(port));
      else if (line.startsWith('sign ')) console.log(JSON.stringify({ signed: signed(...JSON.parse(line.slice(5))) }));
      else tokens = line;
      console.log(line);
    })
    .on('close', () => process.exit()); // the test program has gone: so do we
  console.log(JSON.stringify({ ready: port }));
});
