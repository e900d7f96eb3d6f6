// A load balancer without sticky sessions: each request goes to the next server.

import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { pipeline } from 'node:stream';

/**
 * Starts a balancer on a loopback port.
 *
 * @param {number} port
 * @param {number[]} serverPorts
 * @returns {Promise<() => void>} a function that stops it
 */
export async function startBalancer(port, serverPorts) {
  let turn = 0;
  const balancer = createServer((incoming, outgoing) => {
    const { method, url: path, headers } = incoming;
    const forwarded = request({ host: '127.0.0.1', port: serverPorts[turn++ % serverPorts.length], method, path, headers, agent: false });
    forwarded.on('response', (response) => {
      outgoing.writeHead(response.statusCode ?? 502, response.headers).flushHeaders();
      pipeline(response, outgoing, () => forwarded.destroy());
    });
    forwarded.on('error', () => outgoing.destroy());
    incoming.pipe(forwarded);
  });
  await once(balancer.listen(port, '127.0.0.1'), 'listening');
  return () => balancer.close().closeAllConnections();
}
