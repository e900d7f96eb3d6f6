// The development server. It serves the dashboard's source files, so that a reload shows a change, and forwards all
// other requests to a running Goto server.
//
//   ./goto                              in one terminal
//   npm run dev -- http://localhost:3000 8000   in another; then open http://localhost:8000/-/

import { readFile } from 'node:fs/promises';
import { createServer, request } from 'node:http';
import { extname } from 'node:path';

const [behind = 'http://localhost:3000', port = '8000'] = process.argv.slice(2);
const WEB = new URL('../src/', import.meta.url);
const FILE = /^\/-\/web\/[^/]+\/([\w/.-]+)$/;

/** @type {Record<string, string>} */
const TYPES = { '.css': 'text/css; charset=utf-8', '.js': 'text/javascript; charset=utf-8', '.svg': 'image/svg+xml' };

createServer(async (asked, answer) => {
  const name = FILE.exec(asked.url ?? '')?.[1];
  const file = name && (await readFile(new URL(name, WEB)).catch(() => null));
  if (file) {
    answer
      .writeHead(200, { 'Content-Type': TYPES[extname(name)] ?? 'text/plain', 'Cache-Control': 'no-store' })
      .end(file);
    return;
  }
  const passedOn = request(
    new URL(asked.url ?? '/', behind),
    { method: asked.method, headers: asked.headers },
    (from) => {
      answer.writeHead(from.statusCode ?? 502, from.headers);
      from.pipe(answer);
    },
  );
  passedOn.on('error', (error) => answer.writeHead(502).end(String(error)));
  asked.pipe(passedOn);
}).listen(Number(port), '127.0.0.1', () => console.log(`http://localhost:${port}/-/ shows ${WEB.pathname}`));
