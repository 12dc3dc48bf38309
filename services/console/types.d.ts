// The parts of the APIs' JSON that the console reads. Only the type checker uses this file.

type Children = import('preact').ComponentChildren;
type Api = import('./api/client.js').Api;

type Value =
  | { S: string }
  | { N: string }
  | { B: string }
  | { BOOL: boolean }
  | { NULL: true }
  | { SS: string[] }
  | { NS: string[] }
  | { BS: string[] }
  | { L: Value[] }
  | { M: Item };

interface Item {
  [name: string]: Value;
}

interface Credentials {
  id: string;
  token: string;
  /** The bytes of the signing key of each day, such as 20260131. */
  dayKeys: Record<string, number[] | undefined>;
}

/** An action of many requests, which the user can watch and cancel. */
interface Task {
  signal: AbortSignal;
  retrying: (error: Error) => void;
}

type KeySchema = { AttributeName: string; KeyType: string }[];

interface Throughput {
  ReadCapacityUnits: number;
  WriteCapacityUnits: number;
}

interface Index {
  IndexName: string;
  KeySchema: KeySchema;
  Projection: { ProjectionType: string; NonKeyAttributes?: string[] };
  IndexStatus?: string;
  Backfilling?: boolean;
  ItemCount?: number;
  IndexSizeBytes?: number;
  ProvisionedThroughput?: Throughput;
}

interface VectorIndex {
  IndexName: string;
  VectorAttribute: { AttributeName: string };
  Dimensions: number;
  DistanceFunction: string;
  SearchSchema?: { AttributeName: string; SearchSchemaElementType: string }[];
  IndexStatus: string;
  Backfilling?: boolean;
  ItemCount?: number;
  IndexSizeBytes?: number;
}

interface Table {
  TableName: string;
  TableArn: string;
  TableStatus: string;
  CreationDateTime: number;
  KeySchema: KeySchema;
  AttributeDefinitions: { AttributeName: string; AttributeType: string }[];
  ItemCount?: number;
  TableSizeBytes?: number;
  BillingModeSummary?: { BillingMode: string };
  ProvisionedThroughput?: Throughput;
  OnDemandThroughput?: { MaxReadRequestUnits?: number; MaxWriteRequestUnits?: number };
  GlobalSecondaryIndexes?: Index[];
  LocalSecondaryIndexes?: Index[];
  VectorIndexes?: VectorIndex[];
  StreamSpecification?: { StreamEnabled: boolean; StreamViewType?: string };
  LatestStreamArn?: string;
  DeletionProtectionEnabled?: boolean;
  Replicas?: { RegionName: string; ReplicaStatus?: string; ReplicaStatusDescription?: string }[];
}

interface Page {
  Items?: Item[];
  ScannedCount?: number;
  LastEvaluatedKey?: Item;
  NextToken?: string;
  ConsumedCapacity?: { CapacityUnits?: number };
}

interface Backup {
  TableName: string;
  BackupArn: string;
  BackupName: string;
  BackupStatus: string;
  BackupType: string;
  BackupCreationDateTime: number;
  BackupSizeBytes?: number;
}

interface Shard {
  ShardId: string;
  ParentShardId?: string;
  SequenceNumberRange: { EndingSequenceNumber?: string };
}

interface StreamRecord {
  eventID: string;
  eventName: string;
  userIdentity?: object;
  dynamodb: { ApproximateCreationDateTime: number; Keys: Item; OldImage?: Item; NewImage?: Item };
}

interface Alarm {
  AlarmName: string;
  StateValue: string;
  StateReason?: string;
  StateUpdatedTimestamp?: number;
  MetricName?: string;
  Dimensions?: { Name: string; Value: string }[];
  ComparisonOperator: string;
  Threshold?: number;
}

/** The responses by operation. */
interface Responses {
  ListTables: { TableNames: string[]; LastEvaluatedTableName?: string };
  DescribeTable: { Table: Table };
  SearchVectors: { SearchResults: { Item: Item; Score: number }[] };
  CreateTable: unknown;
  UpdateTable: unknown;
  DeleteTable: unknown;
  DescribeTimeToLive: {
    TimeToLiveDescription: { TimeToLiveStatus: string; AttributeName?: string };
  };
  UpdateTimeToLive: unknown;
  GetItem: { Item?: Item };
  PutItem: unknown;
  UpdateItem: unknown;
  DeleteItem: unknown;
  Query: Page;
  Scan: Page;
  ExecuteStatement: Page;
  ListBackups: { BackupSummaries?: Backup[]; LastEvaluatedBackupArn?: string };
  CreateBackup: unknown;
  DeleteBackup: unknown;
  RestoreTableFromBackup: unknown;
  RestoreTableToPointInTime: unknown;
  UpdateContinuousBackups: unknown;
  DescribeContinuousBackups: {
    ContinuousBackupsDescription: {
      PointInTimeRecoveryDescription?: {
        PointInTimeRecoveryStatus: string;
        RecoveryPeriodInDays?: number;
        EarliestRestorableDateTime?: number;
        LatestRestorableDateTime?: number;
      };
    };
  };
  DescribeStream: { StreamDescription: { Shards?: Shard[]; LastEvaluatedShardId?: string } };
  GetShardIterator: { ShardIterator: string };
  GetRecords: { Records?: StreamRecord[]; NextShardIterator?: string };
  GetMetricData: { MetricDataResults: { Id: string; Timestamps: number[]; Values: number[] }[] };
  DescribeAlarms: { MetricAlarms?: Alarm[]; NextToken?: string };
  DescribeAlarmHistory: { AlarmHistoryItems?: { Timestamp: number; HistorySummary: string }[] };
}

interface PartitionHeat {
  FirstHash: string;
  Items: number;
  ItemBytes: number;
  ReadUnits: number;
  WriteUnits: number;
  Throttled: Record<string, number>;
  HottestKeys: { Key: string; Units: number }[];
}

interface ResourceHeat {
  ReadUnits: number;
  WriteUnits: number;
  Partitions: PartitionHeat[];
  Splits: { Time: string; Partitions: number }[];
}

interface TableHeat extends ResourceHeat {
  Capacity: string;
  PartitionReadUnitsMax: number;
  PartitionWriteUnitsMax: number;
  GlobalIndexes: (ResourceHeat & { IndexName: string })[];
  Advice: string[];
  SilentNodes?: string[];
}

interface ReplicaStatus {
  Group: number;
  State?: string;
  Leader?: string;
  Partitions?: number;
  WaitingBytes?: number;
  Votes?: boolean;
  BehindMilliseconds?: number;
  Fault?: string;
  Repairs?: number;
}

interface PartitionMove {
  TableName: string;
  IndexName?: string;
  Partition: number;
  Source: number;
  Target: number;
  Phase: string;
  BytesCopied: number;
  BytesTotal: number;
}

/** Only the metadata leader reports these. */
interface Growth {
  Moves?: PartitionMove[];
  Balancer?: string;
  BalancerDetail?: string;
}

interface GroupState {
  Group: number;
  State: string;
}

interface NodeHealth {
  NotReady?: string;
  BrokenLinks: { To: string; Port: string; Reason: string }[];
  Certificates: { Use: string; DaysLeft: number }[];
}

interface NodeStatus extends Growth {
  Health?: NodeHealth;
  Region: string;
  UptimeSeconds: number;
  Cluster?: string;
  Node?: string;
  Groups: ReplicaStatus[];
}

interface ClusterNode {
  Node: string;
  Zone: string;
  State: string;
  Address: string;
  Status?: NodeStatus;
}

interface ClusterStatus extends Growth {
  Groups?: GroupState[];
  Nodes: ClusterNode[];
  Verdict: string;
  Problems: string[];
  NextStep: string;
}

interface RegionStatus {
  Region: string;
  Links: { Region: string; Connected: boolean; ClockAheadMillis: number; Detail: string }[];
  Tables: {
    TableName: string;
    Replicas: {
      Region: string;
      State: string;
      LagMillis: number;
      BacklogChanges: number;
      Conflicts: number;
      Resyncs: number;
      Error?: string;
    }[];
  }[];
}

/** The responses of the admin API by command. */
interface AdminResponses {
  'served-regions': { Region: string; Regions: string[]; Account?: string };
  accounts: { Accounts: string[] };
  status: NodeStatus;
  cluster: ClusterStatus;
  heat: TableHeat;
  regions: RegionStatus;
  requests: import('./screens/requests.js').RequestPage;
  advice: import('./screens/advisor.js').AdviceReport;
}
