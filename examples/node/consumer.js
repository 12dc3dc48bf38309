import {
  DescribeStreamCommand,
  GetRecordsCommand,
  GetShardIteratorCommand,
} from "@aws-sdk/client-dynamodb-streams";

/** @import { DynamoDBStreamsClient, Shard, _Record } from "@aws-sdk/client-dynamodb-streams" */

/**
 * Yields the records of a stream from its beginning, without end. The changes of one item arrive
 * in order, because a shard is read only after its parent has ended.
 *
 * @param {DynamoDBStreamsClient} client
 * @param {string} StreamArn
 * @returns {AsyncGenerator<_Record>}
 */
export async function* records(client, StreamArn) {
  /** @type {Map<string | undefined, string | null>} The next iterator; null after a shard's end. */
  const iterators = new Map();
  for (;;) {
    const shards = await listShards(client, StreamArn);
    const listed = new Set(shards.map((shard) => shard.ShardId));
    for (const id of iterators.keys()) {
      if (!listed.has(id)) iterators.delete(id);
    }
    let isIdle = true;
    for (const { ShardId, ParentShardId } of shards) {
      const waitsForParent = listed.has(ParentShardId) && iterators.get(ParentShardId) !== null;
      if (waitsForParent || iterators.get(ShardId) === null) continue;
      const first = new GetShardIteratorCommand({ StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" });
      const ShardIterator = iterators.get(ShardId) ?? (await client.send(first)).ShardIterator;
      const page = await client.send(new GetRecordsCommand({ ShardIterator }));
      iterators.set(ShardId, page.NextShardIterator ?? null);
      for (const record of page.Records ?? []) {
        isIdle = false;
        yield record;
      }
    }
    if (isIdle) await new Promise((resolve) => setTimeout(resolve, 250));
  }
}

/**
 * @param {DynamoDBStreamsClient} client
 * @param {string} StreamArn
 * @returns {Promise<Shard[]>}
 */
async function listShards(client, StreamArn) {
  const shards = [];
  /** @type {string | undefined} */
  let ExclusiveStartShardId;
  do {
    const page = await client.send(new DescribeStreamCommand({ StreamArn, ExclusiveStartShardId }));
    shards.push(...(page.StreamDescription?.Shards ?? []));
    ExclusiveStartShardId = page.StreamDescription?.LastEvaluatedShardId;
  } while (ExclusiveStartShardId);
  return shards;
}
