// AWS Signature Version 4, computed with WebCrypto.

const encoder = new TextEncoder();
const DAY_MILLIS = 86_400_000;

/** The credentials have no key for today. */
export class SignInExpired extends Error {
  constructor() {
    super('The sign-in has expired. Reload the page and sign in again.');
  }
}

/** Browsers provide WebCrypto only over HTTPS and on loopback addresses. */
export const canSign = () => globalThis.crypto?.subtle !== undefined;

/** @param {ArrayBuffer} bytes */
const hex = (bytes) =>
  Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** @param {string} text */
const sha256 = async (text) => hex(await crypto.subtle.digest('SHA-256', encoder.encode(text)));

/** @param {BufferSource} key @param {string} text */
async function hmac(key, text) {
  const algorithm = { name: 'HMAC', hash: 'SHA-256' };
  const imported = await crypto.subtle.importKey('raw', key, algorithm, false, ['sign']);
  return crypto.subtle.sign('HMAC', imported, encoder.encode(text));
}

/** Such as 20260131T120000Z. @param {number} millis since 1970 */
const timestamp = (millis) => new Date(millis).toISOString().replace(/[-:]|\.\d+/g, '');

/**
 * Replaces the secret with the signing keys of today and tomorrow (UTC). Browsers may write session
 * storage to disk; these keys expire, and the secret cannot be derived from them.
 *
 * @param {string} id @param {string} secret @param {string} token
 * @returns {Promise<Credentials>}
 */
export async function credentialsOf(id, secret, token) {
  const now = Date.now();
  /** @type {Credentials['dayKeys']} */
  const dayKeys = {};
  for (const day of [now, now + DAY_MILLIS].map((millis) => timestamp(millis).slice(0, 8))) {
    dayKeys[day] = [...new Uint8Array(await hmac(encoder.encode(`AWS4${secret}`), day))];
  }
  return { id, token, dayKeys };
}

/** @param {string} text */
const percentEncoded = (text) =>
  encodeURIComponent(text).replace(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );

/** @param {Record<string, string>} parameters */
export const canonicalQuery = (parameters) =>
  Object.keys(parameters)
    .toSorted()
    .map((name) => `${percentEncoded(name)}=${percentEncoded(parameters[name])}`)
    .join('&');

/**
 * @typedef {object} UnsignedRequest
 * @property {string} method
 * @property {string} path needs no percent-encoding
 * @property {string} query in canonical form
 * @property {Record<string, string>} headers with lower-case names
 * @property {string} body
 */

/**
 * Returns the request's headers with its signature. Without credentials the signature is a
 * placeholder, whose scope still selects the region on a server that does not check signatures.
 *
 * @param {UnsignedRequest} request
 * @param {string} service
 * @param {string} region
 * @param {Credentials | null} credentials
 * @returns {Promise<Record<string, string>>}
 */
export async function signedHeaders(request, service, region, credentials) {
  const time = timestamp(Date.now());
  /** @type {Record<string, string>} */
  const headers = { ...request.headers, 'x-amz-date': time };
  if (credentials?.token) headers['x-amz-security-token'] = credentials.token;
  const names = ['host', ...Object.keys(headers)].toSorted();
  const scope = [time.slice(0, 8), region, service, 'aws4_request'];
  let signature = '0'.repeat(64);
  if (credentials) {
    const dayKey = credentials.dayKeys[scope[0]];
    if (!dayKey) throw new SignInExpired();
    const canonical = [
      request.method,
      request.path,
      request.query,
      ...names.map((name) => `${name}:${name === 'host' ? location.host : headers[name]}`),
      '',
      names.join(';'),
      await sha256(request.body),
    ].join('\n');
    /** @type {BufferSource} */
    let key = new Uint8Array(dayKey);
    for (const part of scope.slice(1)) key = await hmac(key, part);
    const text = ['AWS4-HMAC-SHA256', time, scope.join('/'), await sha256(canonical)].join('\n');
    signature = hex(await hmac(key, text));
  }
  headers.authorization =
    `AWS4-HMAC-SHA256 Credential=${credentials?.id ?? 'console'}/${scope.join('/')}, ` +
    `SignedHeaders=${names.join(';')}, Signature=${signature}`;
  return headers;
}
