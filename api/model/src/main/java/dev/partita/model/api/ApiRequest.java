package dev.partita.model.api;

/**
 * A typed request that satisfies the constraints of the API model. Other rules are not checked yet.
 */
public sealed interface ApiRequest
    permits PutItemRequest,
        DeleteItemRequest,
        UpdateItemRequest,
        GetItemRequest,
        QueryRequest,
        ScanRequest,
        BatchGetItemRequest,
        BatchWriteItemRequest,
        TransactWriteItemsRequest,
        TransactGetItemsRequest,
        ExecuteStatementRequest,
        BatchExecuteStatementRequest,
        ExecuteTransactionRequest,
        ListStreamsRequest,
        DescribeStreamRequest,
        GetShardIteratorRequest,
        GetRecordsRequest,
        OperationRequest {}
