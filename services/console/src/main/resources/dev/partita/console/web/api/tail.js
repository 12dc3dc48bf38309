// Follows a stream across its shards.

import { isError } from './client.js';

/** @param {Api} api @param {string} StreamArn */
async function shardsOf(api, StreamArn) {
  /** @type {Shard[]} */
  const shards = [];
  /** @type {string | undefined} */
  let ExclusiveStartShardId;
  do {
    /** @type {Responses['DescribeStream']} */
    const page = await api.call('DescribeStream', { StreamArn, ExclusiveStartShardId });
    shards.push(...(page.StreamDescription.Shards ?? []));
    ExclusiveStartShardId = page.StreamDescription.LastEvaluatedShardId;
  } while (ExclusiveStartShardId);
  return shards;
}

/** Reads a child shard only after its parent, so that each item's changes stay in order. */
export class Tail {
  /** @type {Map<string, string>} */
  #iterators = new Map();
  /** @type {Set<string>} */
  #finished = new Set();
  #needsShards = true;
  #api;
  #arn;
  #fromLatest;

  /** @param {Api} api @param {string} arn @param {boolean} fromLatest */
  constructor(api, arn, fromLatest) {
    this.#api = api;
    this.#arn = arn;
    this.#fromLatest = fromLatest;
  }

  async #openShards() {
    const shards = await shardsOf(this.#api, this.#arn);
    if (this.#fromLatest) {
      for (const shard of shards) {
        if (shard.SequenceNumberRange.EndingSequenceNumber) this.#finished.add(shard.ShardId);
      }
    }
    const pending = new Set(shards.map((s) => s.ShardId).filter((id) => !this.#finished.has(id)));
    for (const { ShardId, ParentShardId } of shards) {
      if (!pending.has(ShardId) || this.#iterators.has(ShardId)) continue;
      if (ParentShardId && pending.has(ParentShardId)) continue;
      const { ShardIterator } = await this.#api.call('GetShardIterator', {
        StreamArn: this.#arn,
        ShardId,
        ShardIteratorType: this.#fromLatest ? 'LATEST' : 'TRIM_HORIZON',
      });
      this.#iterators.set(ShardId, ShardIterator);
    }
    this.#fromLatest = false;
    // A description may list a shard's children only some time after the shard has ended.
    const parents = new Set(shards.map((shard) => shard.ParentShardId));
    this.#needsShards =
      shards.length === 0 ||
      shards.some(({ ShardId }) => this.#finished.has(ShardId) && !parents.has(ShardId));
  }

  /**
   * Reads one page of each open shard. After a failure, the next call continues where it stopped,
   * or at the latest record if that position has expired.
   *
   * @param {(records: StreamRecord[]) => void} receive
   */
  async poll(receive) {
    if (this.#needsShards) await this.#openShards();
    for (const [id, ShardIterator] of this.#iterators) {
      const page = await this.#api.call('GetRecords', { ShardIterator }).catch((error) => {
        if (
          isError(error, 'ExpiredIteratorException') ||
          isError(error, 'TrimmedDataAccessException')
        ) {
          this.#iterators.clear();
          this.#fromLatest = this.#needsShards = true;
        }
        throw error;
      });
      if (page.NextShardIterator) {
        this.#iterators.set(id, page.NextShardIterator);
      } else {
        this.#iterators.delete(id);
        this.#finished.add(id);
        this.#needsShards = true;
      }
      if (page.Records?.length) receive(page.Records);
    }
  }
}
