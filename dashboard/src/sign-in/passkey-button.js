// The passkey button of the sign-in page. It belongs in the password form, whose "Stay signed in" box it shares.

import { html, nothing } from '../lib/lit-html.js';
import { callJson } from '../api/client.js';
import { redraw } from '../ui/redraw.js';
import { SignInForm } from './form.js';
import { t } from '../texts.js';
import { completeSignIn } from '../api/session.js';

const state = new SignInForm();

/**
 * Returns whether browsers allow passkeys at a URL. They need HTTPS or localhost, and never work with an IP address.
 */
export const allowsPasskeys = (/** @type {URL | Location} */ { protocol, hostname }) =>
  /(^|\.)localhost$/.test(hostname) || (protocol === 'https:' && !/^\[|^[\d.]+$/.test(hostname));

async function signInWithPasskey(/** @type {MouseEvent} */ event) {
  const { form } = /** @type {HTMLButtonElement} */ (event.currentTarget);
  const remember = !!form && new FormData(form).has('remember');
  state.isBusy = true;
  state.error = '';
  redraw();
  try {
    const [{ getCredential }, { publicKey }] = await Promise.all([
      import('./webauthn.js'),
      callJson('POST', 'session/passkey-options'),
    ]);
    await state.attempt({ passkey: await getCredential(publicKey), remember }, t.passkeys.refused);
  } catch (error) {
    state.error = /** @type {Error} */ (error).message;
    state.isBusy = false;
    redraw();
  }
  if (!state.error) {
    await completeSignIn();
  }
}

export const passkeyButton = () =>
  'PublicKeyCredential' in window && allowsPasskeys(location)
    ? html`<div class="field">
        <button type="button" class="quiet" ?disabled=${state.isBusy} @click=${signInWithPasskey}>${t.passkeys.signIn}</button>
        <p class="error" role="alert">${state.error || nothing}</p>
      </div>`
    : nothing;
