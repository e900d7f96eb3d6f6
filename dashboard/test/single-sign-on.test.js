// Tests single sign-on with the oidc-provider library as the identity provider. That library leaves a user's name,
// email address and groups out of the ID token, so Goto has to get them from the UserInfo endpoint.

import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import Provider from 'oidc-provider';
import { CLIENT, signOnTests, USERS } from './support/single-sign-on.js';

/** The sign-in form, which accepts any password. The library's own form would load a font from another site. */
const FORM = `<!doctype html><title>Provider</title>
  <form method="post"><input name="username"><input name="password" type="password"><button>Sign In</button></form>`;

/** Returns the provider's logout page. Like Keycloak's, it asks for confirmation unless the request has an ID token. */
const logoutPage = (
  /** @type {string} */ form,
  /** @type {boolean} */ hasHint,
) => `<!doctype html><title>Provider</title>
  ${form}<button form="op.logoutForm" name="logout" value="yes">Logout</button>
  ${hasHint ? '<script>document.querySelector("button").click()</script>' : ''}`;

function claimsOf(/** @type {string} */ sub) {
  const user = USERS.find(({ username }) => username === sub);
  return {
    sub,
    name: `${user?.firstName} ${user?.lastName}`,
    email: `${sub}@example.org`,
    email_verified: true,
    groups: user?.groups,
  };
}

await signOnTests('', async (port, uris) => {
  const provider = new Provider(`http://127.0.0.1:${port}`, {
    // By default, the library refuses to send a back-channel logout to a loopback address.
    fetch: (url, options) => fetch(url, Object.assign({}, options, { dispatcher: undefined })),
    clients: [
      {
        client_id: CLIENT.id,
        client_secret: CLIENT.secret,
        redirect_uris: [uris.redirect],
        post_logout_redirect_uris: [uris.postLogoutRedirect],
        backchannel_logout_uri: uris.backChannelLogout,
        backchannel_logout_session_required: true,
      },
    ],
    claims: { profile: ['name', 'groups'], email: ['email', 'email_verified'] },
    cookies: { keys: ['test'] },
    features: {
      backchannelLogout: { enabled: true },
      devInteractions: { enabled: false },
      rpInitiatedLogout: {
        logoutSource: (context, form) =>
          void (context.body = logoutPage(form, !!context.oidc.params?.['id_token_hint'])),
        postLogoutSuccessSource: (context) =>
          void (context.body = '<!doctype html><title>Provider</title><p>You are logged out'),
      },
    },
    findAccount: (_, accountId) => ({ accountId, claims: () => claimsOf(accountId) }),
    jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
    pkce: { required: () => true },
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
  });
  const handle = provider.callback();
  const server = createServer(async (request, response) => {
    if (!request.url?.startsWith('/interaction/')) {
      await handle(request, response);
    } else if (request.method === 'GET') {
      response.setHeader('Content-Type', 'text/html').end(FORM);
    } else {
      const accountId = new URLSearchParams(await text(request)).get('username') ?? '';
      const grant = new provider.Grant({ accountId, clientId: CLIENT.id });
      grant.addOIDCScope('openid profile email');
      await provider.interactionFinished(request, response, {
        login: { accountId },
        consent: { grantId: await grant.save() },
      });
    }
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return () => server.close().closeAllConnections();
});
