// Starts Swagger UI on the API's reference page.

/**
 * @typedef {{ credentials?: RequestCredentials }} Call
 * @typedef {{ ok: boolean, body?: { accessToken?: string } }} Answer
 * @typedef {{ preauthorizeApiKey: (scheme: string, token: string) => void }} SwaggerUi
 */

/** @type {(options: object) => SwaggerUi} */
const startSwaggerUi = Reflect.get(window, 'SwaggerUIBundle');

const page = startSwaggerUi({
  url: '/openapi/v1.json',
  dom_id: '#reference',
  deepLinking: true,
  docExpansion: 'none',
  defaultModelsExpandDepth: 0,
  tryItOutEnabled: true,
  // the default is a service on the internet
  validatorUrl: null,
  requestInterceptor: leaveOutCookies,
  responseInterceptor: keepToken,
});

/**
 * A call acts as the owner of the token, and never as whoever is signed in to the portal in this browser.
 * @param {Call} call
 */
function leaveOutCookies(call) {
  call.credentials = 'omit';
  return call;
}

/**
 * Signing in on this page authorises the calls that follow.
 * @param {Answer} answer
 */
function keepToken(answer) {
  const token = answer.body?.accessToken;
  if (answer.ok && token) page.preauthorizeApiKey('bearer', token);
  return answer;
}
