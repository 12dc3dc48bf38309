// The client of DynamoDB, Streams, CloudWatch and the admin API.

import { canonicalQuery, signedHeaders } from './signature.js';

const TIMEOUT_MILLIS = 60_000;
const STREAMS = ['DescribeStream', 'GetShardIterator', 'GetRecords'];
const CLOUDWATCH = ['GetMetricData', 'DescribeAlarms', 'DescribeAlarmHistory'];
const UNAUTHENTICATED =
  /^(MissingAuthenticationToken|UnrecognizedClient|InvalidSignature|IncompleteSignature|ExpiredToken)/;

/** An error response. */
export class ApiError extends Error {
  /** @param {number} status @param {string} type @param {string} message */
  constructor(status, type, message) {
    super(message);
    this.status = status;
    this.type = type;
  }
}

/** @param {unknown} error @param {string} type */
export const isError = (error, type) => error instanceof ApiError && error.type === type;

/** Whether the server rejected the caller's identity, as opposed to a permission. @param {unknown} error */
export const isUnauthenticated = (error) =>
  error instanceof ApiError && UNAUTHENTICATED.test(error.type);

/** @param {Response} response @param {string} text */
function errorOf(response, text) {
  try {
    const body = JSON.parse(text);
    const type = String(body.__type ?? body.Type ?? '').replace(/.*#/, '');
    const message = body.message ?? body.Message ?? body.Error ?? `HTTP ${response.status}`;
    return new ApiError(response.status, type, String(message));
  } catch {
    return new ApiError(response.status, '', text.slice(0, 500) || `HTTP ${response.status}`);
  }
}

/**
 * A client is bound to one region and identity, so that a running action cannot continue in
 * another region when the user navigates. It never retries: users should see throttling.
 */
export class Api {
  /**
   * @param {string} region empty to send admin requests unsigned, to the default region
   * @param {Credentials | null} credentials
   */
  constructor(region, credentials) {
    this.region = region;
    this.credentials = credentials;
  }

  /**
   * @template {keyof Responses} Operation
   * @param {Operation} operation
   * @param {object} request
   * @returns {Promise<Responses[Operation]>}
   */
  async call(operation, request) {
    const isCloudWatch = CLOUDWATCH.includes(operation);
    const dynamoDb = STREAMS.includes(operation) ? 'DynamoDBStreams_20120810' : 'DynamoDB_20120810';
    const headers = {
      'content-type': 'application/x-amz-json-1.0',
      'x-amz-target': `${isCloudWatch ? 'GraniteServiceVersion20100801' : dynamoDb}.${operation}`,
    };
    const unsigned = {
      method: 'POST',
      path: '/',
      query: '',
      headers,
      body: JSON.stringify(request),
    };
    return JSON.parse(await this.#send(unsigned, isCloudWatch ? 'monitoring' : 'dynamodb'));
  }

  /**
   * @template {keyof AdminResponses} Command
   * @param {Command} command
   * @param {Record<string, string>} [parameters]
   * @returns {Promise<AdminResponses[Command]>}
   */
  async admin(command, parameters = {}) {
    const path = `/_partita/${command}`;
    const query = canonicalQuery(parameters);
    const text = await this.#send({ method: 'GET', path, query, headers: {}, body: '' }, 'partita');
    return command === 'metrics' ? /** @type {AdminResponses[Command]} */ (text) : JSON.parse(text);
  }

  /** @param {import('./signature.js').UnsignedRequest} request @param {string} service */
  async #send(request, service) {
    const headers = this.region
      ? await signedHeaders(request, service, this.region, this.credentials)
      : request.headers;
    const response = await fetch(request.path + (request.query && `?${request.query}`), {
      method: request.method,
      headers,
      body: request.body || null,
      cache: 'no-store',
      signal: AbortSignal.timeout(TIMEOUT_MILLIS),
    }).catch(() => {
      throw new Error(`No response from ${location.host}. Check that the server is running.`);
    });
    const text = await response.text();
    if (!response.ok) throw errorOf(response, text);
    return text;
  }
}

/**
 * Resolves to null if the server does not have the admin command.
 *
 * @template T
 * @param {Promise<T>} response
 */
export const ifServed = (response) =>
  response.catch((error) => {
    if (error instanceof ApiError && error.status === 404) return null;
    throw error;
  });
