// Runs the browser's WebAuthn call for a passkey button, and posts the answer with the button's form.
import { startAuthentication, startRegistration } from '@simplewebauthn/browser';
import type {
  PublicKeyCredentialCreationOptionsJSON,
  PublicKeyCredentialRequestOptionsJSON,
} from '@simplewebauthn/browser';

/** The server's options. Only those for a new passkey name a user. */
type Options = PublicKeyCredentialCreationOptionsJSON | PublicKeyCredentialRequestOptionsJSON;

async function callDevice(optionsJSON: Options): Promise<object> {
  if (!('user' in optionsJSON)) return startAuthentication({ optionsJSON });
  const created = await startRegistration({ optionsJSON });
  // the server needs no transports, and refuses names that it does not know
  return { ...created, response: { ...created.response, transports: [] } };
}

async function answer(options: Options, form: HTMLFormElement): Promise<void> {
  // the server would refuse the new passkey without the password, and the device would keep it
  const password = form.querySelector<HTMLInputElement>('[data-before-passkey]');
  if (password) password.required = true;
  if (password?.reportValidity() === false) return;
  // the call fails if the owner cancels it, or the device has no passkey for this site
  const credential = await callDevice(options).catch(() => null);
  const input = form.querySelector<HTMLInputElement>('[name=passkey]');
  if (!credential || !input) {
    form.querySelector('[data-passkey-error]')?.removeAttribute('hidden');
    return;
  }
  input.value = JSON.stringify(credential);
  form.submit();
}

export function offerPasskey(): void {
  const button = document.querySelector<HTMLButtonElement>('[data-passkey]');
  const form = button?.form;
  if (!button || !form || !window.PublicKeyCredential) return;
  const options = JSON.parse(button.dataset['passkey'] ?? '') as Options;
  // a passkey belongs to the installation's domain name, so it cannot be used at another name or at an IP address
  const domain = 'user' in options ? options.rp.id : options.rpId;
  if (location.hostname !== domain || /^[\d.]+$|:/.test(domain)) return;
  button.hidden = false;
  form.querySelector('[data-without-passkey]')?.remove();
  button.addEventListener('click', () => void answer(options, form));
}
