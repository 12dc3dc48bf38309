// Calls a Lambda handler for each request on a socket. FunctionProcess describes the protocol.

const [address, file, name] = process.argv.slice(1);

let onIdle;
process.on('beforeExit', () => onIdle?.());

async function load() {
  const { pathToFileURL } = await import('node:url');
  const exported = await import(pathToFileURL(file).href);
  const find = (root) => name.split('.').reduce((parent, member) => parent?.[member], root);
  // The exports of CommonJS are the default export.
  const handler = find(exported) ?? find(exported.default);
  if (typeof handler !== 'function') throw new TypeError(`${name} is not an exported function`);
  return handler;
}

function invoke(handler, request) {
  const deadline = performance.now() + request.remainingMillis;
  return new Promise((resolve, reject) => {
    const done = (error, result) =>
      error === undefined || error === null ? resolve(result) : reject(error);
    const context = {
      functionName: process.env.AWS_LAMBDA_FUNCTION_NAME,
      functionVersion: process.env.AWS_LAMBDA_FUNCTION_VERSION,
      memoryLimitInMB: process.env.AWS_LAMBDA_FUNCTION_MEMORY_SIZE,
      logGroupName: process.env.AWS_LAMBDA_LOG_GROUP_NAME,
      logStreamName: process.env.AWS_LAMBDA_LOG_STREAM_NAME,
      invokedFunctionArn: request.functionArn,
      awsRequestId: request.requestId,
      callbackWaitsForEmptyEventLoop: true,
      getRemainingTimeInMillis: () => Math.max(0, Math.floor(deadline - performance.now())),
      done,
      succeed: resolve,
      fail: reject,
    };
    // As on Lambda, work that is pending at the callback still belongs to the invocation.
    let finish;
    const callback = (error, result) => {
      finish ??= () => done(error, result);
      if (!context.callbackWaitsForEmptyEventLoop) finish();
    };
    const returned = handler(request.event, context, callback);
    let fallback;
    if (typeof returned?.then === 'function') {
      returned.then((result) => (finish ? finish() : resolve(result)), reject);
      fallback = () => reject(new Error('the promise of the handler never settles'));
    } else {
      // As on Lambda, a handler that neither returns a promise nor calls back is complete when
      // the event loop is empty.
      fallback = () => resolve(returned);
    }
    onIdle = () => (finish ?? fallback)();
  });
}

function failure(error) {
  console.error(error);
  return `-${String(error).slice(0, 1000).replace(/\s+/g, ' ')}`;
}

async function main() {
  // Ctrl-C reaches the whole process group, but a delivery may still finish.
  process.on('SIGINT', () => {});
  const { connect } = await import('node:net');
  const socket = connect(address).setEncoding('utf8');
  socket.on('close', () => process.exit());
  let handler;
  try {
    handler = await load();
  } catch (error) {
    socket.end(`${failure(error)}\n`);
    return;
  }
  let line = '';
  socket.on('data', async (chunk) => {
    line += chunk;
    // The next request follows only after the reply.
    if (!chunk.endsWith('\n')) return;
    const request = JSON.parse(line);
    line = '';
    socket.unref();
    let reply;
    try {
      const returned = JSON.stringify(await invoke(handler, request)) ?? 'null';
      reply = `+${request.result ? returned : ''}`;
    } catch (error) {
      reply = failure(error);
    }
    onIdle = undefined;
    socket.ref();
    socket.write(`${reply}\n`);
  });
  socket.write('+\n');
}

main();
