// Tests single sign-on with Keycloak, set up as in docs/team/single-sign-on.md. Run it with "npm run test:keycloak".

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ROOT } from './support/cluster.js';
import { CLIENT, PASSWORD, signOnTests, USERS } from './support/single-sign-on.js';

const VERSION = '26.8.4';
const HOME = join(ROOT, `target/keycloak/keycloak-${VERSION}`);

const realm = (/** @type {import('./support/single-sign-on.js').ClientUris} */ uris) => ({
  realm: 'main',
  enabled: true,
  groups: [{ name: 'it' }, { name: 'staff' }],
  users: USERS.map((user) => ({
    ...user,
    enabled: true,
    email: `${user.username}@example.org`,
    emailVerified: true,
    credentials: [{ type: 'password', value: PASSWORD }],
  })),
  clients: [
    {
      clientId: CLIENT.id,
      secret: CLIENT.secret,
      redirectUris: [uris.redirect],
      frontchannelLogout: false,
      attributes: {
        'pkce.code.challenge.method': 'S256',
        'post.logout.redirect.uris': uris.postLogoutRedirect,
        'backchannel.logout.url': uris.backChannelLogout,
        'backchannel.logout.session.required': 'true',
      },
      protocolMappers: [
        {
          name: 'groups',
          protocol: 'openid-connect',
          protocolMapper: 'oidc-group-membership-mapper',
          config: {
            'claim.name': 'groups',
            'full.path': 'false',
            'id.token.claim': 'true',
            'userinfo.token.claim': 'true',
          },
        },
      ],
    },
  ],
});

if (!existsSync(HOME)) {
  const artifact = `org.keycloak:keycloak-quarkus-dist:${VERSION}:tar.gz`;
  execFileSync(
    './mvnw',
    ['-q', '-N', 'dependency:unpack', `-Dartifact=${artifact}`, '-DoutputDirectory=target/keycloak'],
    { cwd: ROOT },
  );
}

await signOnTests('/realms/main', async (port, uris) => {
  await mkdir(join(HOME, 'data/import'), { recursive: true });
  await writeFile(join(HOME, 'data/import/main-realm.json'), JSON.stringify(realm(uris)));
  const keycloak = spawn(
    join(HOME, 'bin/kc.sh'),
    ['start-dev', '--db=dev-mem', '--import-realm', '--http-host=127.0.0.1', `--http-port=${port}`],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
      env: { ...process.env, JAVA_OPTS_APPEND: '-XX:TieredStopAtLevel=1' },
    },
  );
  const ended = once(keycloak, 'exit');
  let printed = '';
  keycloak.stdout.on('data', (text) => (printed += text));
  const isReady = () =>
    fetch(`http://127.0.0.1:${port}/realms/main`).then(
      ({ ok }) => ok,
      () => false,
    );
  const deadline = Date.now() + 10 * 60_000;
  while (!(await isReady())) {
    if (keycloak.exitCode !== null || Date.now() > deadline) {
      keycloak.kill();
      throw new Error(`Keycloak has not started: ${printed}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 1_000));
  }
  return () => (keycloak.kill(), ended);
});
