// A load balancer without sticky sessions: each request goes to the next server.

import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { pipeline } from 'node:stream';

/**
 * Matches sign-in and sign-out requests. The balancer keeps a separate round-robin counter for them, so that
 * consecutive steps of a sign-in always reach different servers, however many other requests come in between.
 */
const SIGN_IN = /\/-\/(oidc\/|sign-out|api\/v1\/(session$|.*passkey))/;

/**
 * Starts a balancer on a loopback port.
 *
 * @param {number} port
 * @param {number[]} serverPorts
 * @returns {Promise<() => void>} a function that stops it
 */
export async function startBalancer(port, serverPorts) {
  const turns = { signIn: 0, other: 0 };
  const balancer = createServer((incoming, outgoing) => {
    const { method, url: path, headers } = incoming;
    const turn = turns[
      SIGN_IN.test(path ?? '') && (method === 'POST' || path?.includes('/oidc/')) ? 'signIn' : 'other'
    ]++;
    const forwarded = request({
      host: '127.0.0.1',
      port: serverPorts[turn % serverPorts.length],
      method,
      path,
      headers,
      agent: false,
    });
    forwarded.on('response', (response) => {
      if (outgoing.destroyed) {
        forwarded.destroy(); // The browser has cancelled the request.
        return;
      }
      outgoing.writeHead(response.statusCode ?? 502, response.headers).flushHeaders();
      pipeline(response, outgoing, () => forwarded.destroy());
    });
    forwarded.on('error', () => outgoing.destroy());
    incoming.pipe(forwarded);
  });
  await once(balancer.listen(port, '127.0.0.1'), 'listening');
  return () => balancer.close().closeAllConnections();
}
