// Runs the browser's WebAuthn call for a passkey button, and posts the answer with the button's form.

/** The server's options. Binary values are in base64url. Only the options for a new passkey name a user. */
interface Options extends Omit<PublicKeyCredentialCreationOptions, 'challenge' | 'user' | 'excludeCredentials'> {
  challenge: string;
  rpId?: string;
  user?: { id: string; name: string; displayName: string };
  excludeCredentials?: { id: string; type: PublicKeyCredentialType }[];
}

const decode = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (letter) => letter.charCodeAt(0));

function encode(bytes: ArrayBuffer): string {
  const base64 = btoa(String.fromCharCode(...new Uint8Array(bytes)));
  return base64.replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '');
}

function callDevice(options: Options): Promise<Credential | null> {
  const challenge = decode(options.challenge);
  if (!options.user) return navigator.credentials.get({ publicKey: { ...options, challenge } });
  const user = { ...options.user, id: decode(options.user.id) };
  const excludeCredentials = (options.excludeCredentials ?? []).map((known) => ({ ...known, id: decode(known.id) }));
  const publicKey = { ...options, challenge, user, excludeCredentials };
  return navigator.credentials.create({ publicKey });
}

function responseOf(response: AuthenticatorResponse): object {
  const clientDataJSON = encode(response.clientDataJSON);
  if (response instanceof AuthenticatorAttestationResponse)
    return { clientDataJSON, attestationObject: encode(response.attestationObject), transports: [] };
  const { authenticatorData, signature, userHandle } = response as AuthenticatorAssertionResponse;
  return {
    clientDataJSON,
    authenticatorData: encode(authenticatorData),
    signature: encode(signature),
    userHandle: userHandle && encode(userHandle),
  };
}

async function answer(options: Options, form: HTMLFormElement): Promise<void> {
  // the server would refuse the new passkey without the password, and the device would keep it
  const password = form.querySelector<HTMLInputElement>('[data-before-passkey]');
  if (password) password.required = true;
  if (password?.reportValidity() === false) return;
  // the call fails if the owner cancels it, or the device has no passkey for this site
  const credential = await callDevice(options).catch(() => null);
  const input = form.querySelector<HTMLInputElement>('[name=passkey]');
  if (!(credential instanceof PublicKeyCredential) || !input) {
    form.querySelector('[data-passkey-error]')?.removeAttribute('hidden');
    return;
  }
  const { id, type } = credential;
  const response = responseOf(credential.response);
  input.value = JSON.stringify({ id, rawId: id, type, response, clientExtensionResults: {} });
  form.submit();
}

export function offerPasskey(): void {
  const button = document.querySelector<HTMLButtonElement>('[data-passkey]');
  const form = button?.form;
  if (!button || !form || !('PublicKeyCredential' in window)) return;
  const options = JSON.parse(button.dataset['passkey'] ?? '') as Options;
  // a passkey belongs to the installation's domain name, so it cannot be used at another name or at an IP address
  const domain = options.user ? options.rp.id : options.rpId;
  if (location.hostname !== domain || /^[\d.]+$|:/.test(domain)) return;
  button.hidden = false;
  form.querySelector('[data-without-passkey]')?.remove();
  button.addEventListener('click', () => void answer(options, form));
}
