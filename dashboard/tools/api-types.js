// Generates types/openapi.d.ts from the OpenAPI document of target/goto.jar, for "npm run check".
//
// openapi-typescript needs the compiler API of TypeScript 5, which TypeScript 7 does not have. The document uses only a
// small part of JSON Schema, and this script fails if it finds anything else.

import { execFileSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../test/support/cluster.js';
import { freePort, serve } from '../test/support/server.js';

const JAR = join(ROOT, 'target/goto.jar');
const OUTPUT = join(ROOT, 'dashboard/types/openapi.d.ts');

/**
 * Response fields that the document allows to be null, although the server never sends null. They share their schema
 * with a request field, where null restores the default.
 *
 * @type {Record<string, string[]>}
 */
const NEVER_NULL = {
  Link: [
    'aliases',
    'archived',
    'cacheSeconds',
    'confirmVisit',
    'crawlable',
    'enabled',
    'extraPath',
    'forwardQuery',
    'private',
    'rules',
    'tags',
  ],
  Domain: [
    'caseSensitive',
    'expiredStatus',
    'fetchWithExternalId',
    'ignoreSeparators',
    'noIndex',
    'noReferrer',
    'private',
    'useDefaultLinks',
  ],
  Webhook: ['description', 'domains', 'events', 'format', 'tags'],
  WebhookWithSecret: ['description', 'domains', 'events', 'format', 'tags'],
  Session: ['tags'],
};

/**
 * Response fields that the document marks as optional, although this server always sends them.
 *
 * @type {Record<string, string[]>}
 */
const ALWAYS_PRESENT = {
  Link: ['authorName', 'ownerName'],
  SecretList: ['revoked'],
  Webhook: ['format', 'headerName'],
  WebhookWithSecret: ['format', 'headerName'],
  Delivery: ['eventCount'],
  DeliveryDetails: ['eventCount', 'request'],
};

/** Response fields that the document describes as any text, although they have a fixed set of values. */
const ENUMS = [
  { schema: 'Statistics', field: 'interval', values: ['hour', 'day', 'week', 'month', 'year'] },
  { schema: 'Domain', field: 'defaultExtraPath', values: ['append', 'ignore', null] },
];

/**
 * @typedef {object} Schema
 * @property {string} [$ref]
 * @property {string | string[]} [type]
 * @property {unknown[]} [enum]
 * @property {Schema[]} [oneOf]
 * @property {Schema} [items]
 * @property {Record<string, Schema>} [properties]
 * @property {string[]} [required]
 * @property {string} [description]
 *
 * @typedef {{content?: Record<string, {schema: Schema}>}} Message
 * @typedef {{parameters?: {name: string, in: string}[], requestBody?: Message, responses: Record<string, Message>}}
 *   Operation
 * @typedef {{paths: Record<string, Record<string, Operation>>, components: {schemas: Record<string, Schema>}}} Document
 */

/** Starts the jar without ./goto, which would rebuild it after every change to the dashboard. */
async function fetchDocument() {
  const javaHome = execFileSync(join(ROOT, 'goto'), ['java-home'], { encoding: 'utf8' }).trim();
  const command = [join(javaHome, 'bin/java'), '-XX:TieredStopAtLevel=1', '-jar', JAR];
  const directory = await mkdtemp(join(tmpdir(), 'goto-openapi-'));
  const port = await freePort();
  let stop;
  try {
    stop = await serve(directory, port, [], { command });
    const secret = (await readFile(join(directory, 'admin-secret'), 'utf8')).trim();
    const headers = { Authorization: `Bearer ${secret}` };
    const response = await fetch(`http://127.0.0.1:${port}/-/api/v1/openapi.json`, { headers });
    return /** @type {Document} */ (await response.json());
  } finally {
    await stop?.();
    await rm(directory, { recursive: true, force: true });
  }
}

const union = (/** @type {string[]} */ types) => [...new Set(types)].join(' | ') || 'never';

/** @returns {string} the TypeScript type of a schema */
function typeOf(/** @type {Schema} */ schema, neverNull = /** @type {string[]} */ ([])) {
  if (['allOf', 'anyOf', 'const'].some((keyword) => keyword in schema)) {
    throw new Error(`This schema is not supported: ${JSON.stringify(schema)}`);
  }
  if (schema.$ref) {
    return schema.$ref.replace('#/components/schemas/', '');
  }
  if (schema.oneOf) {
    return union(schema.oneOf.map((each) => typeOf(each)));
  }
  if (schema.enum) {
    return union(schema.enum.map((value) => JSON.stringify(value)));
  }
  return union(
    [schema.type ?? 'unknown'].flat().map((type) => {
      switch (type) {
        case 'integer':
          return 'number';
        case 'array':
          return `Array<${typeOf(schema.items ?? {})}>`;
        case 'object':
          return objectType(schema, neverNull);
        default:
          return type;
      }
    }),
  );
}

function objectType(/** @type {Schema} */ { properties = {}, required = [] }, /** @type {string[]} */ neverNull) {
  const fields = Object.entries(properties).map(([name, schema]) => {
    const comment = schema.description ? `/** ${schema.description.replaceAll('*/', '* /')} */\n` : '';
    const type = neverNull.includes(name) ? `NonNullable<${typeOf(schema)}>` : typeOf(schema);
    return `${comment}${JSON.stringify(name)}${required.includes(name) ? '' : '?'}: ${type};\n`;
  });
  return fields.length > 0 ? `{\n${fields.join('')}}` : 'Record<string, unknown>';
}

/** Returns the type of a message's JSON content as a list, which is empty if it has none. */
function jsonType(/** @type {Message | undefined} */ message) {
  const schema = message?.content?.['application/json']?.schema;
  return schema ? [typeOf(schema)] : [];
}

function operationType(/** @type {Operation} */ { parameters = [], requestBody, responses }) {
  const query = parameters.filter((parameter) => parameter.in === 'query').map(({ name }) => JSON.stringify(name));
  const successes = Object.entries(responses).filter(([status]) => status.startsWith('2'));
  const results = successes.flatMap(([status, response]) => (status === '204' ? ['null'] : jsonType(response)));
  return `{ query: ${union(query)}; body: ${union(jsonType(requestBody))}; response: ${union(results)} }`;
}

function declarations(/** @type {Document} */ { paths, components }) {
  for (const { schema, field, values } of ENUMS) {
    Object.assign(components.schemas[schema]?.properties?.[field] ?? {}, { enum: values });
  }
  const schemas = Object.entries(components.schemas).map(([name, schema]) => {
    const required = [...(schema.required ?? []), ...(ALWAYS_PRESENT[name] ?? [])];
    return `type ${name} = ${typeOf({ ...schema, required }, NEVER_NULL[name])};\n`;
  });
  const routes = Object.entries(paths).map(([path, operations]) => {
    const methods = Object.entries(operations).map(
      ([method, each]) => `${method.toUpperCase()}: ${operationType(each)};\n`,
    );
    return `${JSON.stringify(path.slice(1))}: {\n${methods.join('')}};\n`;
  });
  return `// Generated by tools/api-types.js. Do not edit.
declare namespace Api {
${schemas.join('')}
interface Routes {
${routes.join('')}}
}
`;
}

if (!existsSync(JAR)) {
  throw new Error(`The API types are generated from ${JAR}, which does not exist. Build it with "./goto version".`);
}
const changedAt = (/** @type {string} */ file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
if (changedAt(OUTPUT) <= Math.max(changedAt(JAR), changedAt(import.meta.filename))) {
  await writeFile(OUTPUT, declarations(await fetchDocument()));
}
