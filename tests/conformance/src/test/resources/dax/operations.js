// Runs every DAX operation with one of AWS's clients: node operations.js v3|v2 URL
const assert = require('node:assert/strict');

const [version, url] = process.argv.slice(2);
const settings = {endpoints: [url], region: 'us-east-1', connectTimeout: 60000};
const dax = version === 'v3'
  ? new (require('@amazon-dax-sdk/client-dax').Dax)(settings)
  : new (require('amazon-dax-client'))(settings);
const TableName = 'js-' + version;

function call(operation, request) {
  const pending = dax[operation](request);
  return version === 'v3' ? pending : pending.promise();
}

const key = (sort) => ({pk: {S: 'p'}, sk: {N: String(sort)}});
const item = (sort, text) => ({...key(sort), v: {S: text}});
const failure = (name) => (error) => error.code === name || error.name === name;

async function singleItems() {
  const Key = key(-12.5);
  const Item = {
    ...Key, v: {S: 'ü😀'}, n: {N: '2.5'}, big: {N: '100000'}, b: {B: Buffer.from([0, 255])},
    l: {L: [{NULL: true}, {M: {x: {BOOL: true}}}]}, ss: {SS: ['a', 'b']}, ns: {NS: ['1', '2']},
  };
  await call('putItem', {TableName, Item});
  for (const ConsistentRead of [false, true]) {
    assert.deepEqual((await call('getItem', {TableName, Key, ConsistentRead})).Item, Item);
    assert.deepEqual(
      (await call('getItem', {TableName, Key, ConsistentRead, ProjectionExpression: 'l[1].x, n, absent'})).Item,
      {l: {L: [{M: {x: {BOOL: true}}}]}, n: {N: '2.5'}});
  }
  const updated = await call('updateItem', {
    TableName, Key, UpdateExpression: 'SET n = n + :one REMOVE b', ReturnValues: 'UPDATED_NEW',
    ExpressionAttributeValues: {':one': {N: '1'}}, ReturnConsumedCapacity: 'TOTAL',
  });
  assert.deepEqual(updated.Attributes, {n: {N: '3.5'}});
  assert.equal(updated.ConsumedCapacity.CapacityUnits, 1);
  const hit = await call('getItem', {TableName, Key, ReturnConsumedCapacity: 'TOTAL'});
  assert.deepEqual([hit.Item.n.N, hit.ConsumedCapacity.CapacityUnits], ['3.5', 0]);
  await assert.rejects(call('putItem', {TableName, Item, ConditionExpression: 'attribute_not_exists(v)'}),
    failure('ConditionalCheckFailedException'));
  await assert.rejects(call('getItem', {TableName: 'missing', Key}), failure('ResourceNotFoundException'));
  assert.deepEqual((await call('deleteItem', {TableName, Key, ReturnValues: 'ALL_OLD'})).Attributes, hit.Item);
  assert.equal((await call('getItem', {TableName, Key})).Item, undefined);
}

async function batchesAndPages() {
  await call('batchWriteItem', {RequestItems: {[TableName]: [
    {PutRequest: {Item: item(100, 'a')}}, {PutRequest: {Item: item(200, 'b')}}, {DeleteRequest: {Key: key(3)}},
  ]}});
  const batch = await call('batchGetItem', {RequestItems: {[TableName]: {Keys: [key(100), key(4)]}}});
  assert.deepEqual(batch.Responses[TableName], [item(100, 'a')]);
  const query = {TableName, KeyConditionExpression: 'pk = :p', ExpressionAttributeValues: {':p': {S: 'p'}}, Limit: 1};
  const first = await call('query', {...query});
  assert.deepEqual(first.Items, [item(100, 'a')]);
  const second = await call('query', {...query, ExclusiveStartKey: first.LastEvaluatedKey});
  assert.deepEqual(second.Items, [item(200, 'b')]);
  assert.equal((await call('scan', {TableName, Select: 'COUNT'})).Count, 2);
}

async function transactions() {
  const write = () => call('transactWriteItems', {TransactItems: [{Put: {
    TableName, Item: item(5, 't'), ConditionExpression: 'attribute_not_exists(v)',
    ReturnValuesOnConditionCheckFailure: 'ALL_OLD',
  }}]});
  await write();
  await assert.rejects(write(), failure('TransactionCanceledException'));
  const read = await call('transactGetItems', {TransactItems: [5, 6].map((sort) => ({Get: {TableName, Key: key(sort)}}))});
  assert.deepEqual(read.Responses, [{Item: item(5, 't')}, {}]);
}

singleItems().then(batchesAndPages).then(transactions).then(
  () => process.stdout.write('passed\n', () => process.exit(0)),
  (error) => {
    console.error(error);
    process.exit(1);
  });
