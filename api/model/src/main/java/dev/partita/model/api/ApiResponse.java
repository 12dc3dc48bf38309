package dev.partita.model.api;

/** The response to a successful {@link ApiRequest}. */
public sealed interface ApiResponse
    permits PutItemResponse,
        UpdateItemResponse,
        DeleteItemResponse,
        GetItemResponse,
        QueryResponse,
        ScanResponse,
        BatchGetItemResponse,
        BatchWriteItemResponse,
        TransactWriteItemsResponse,
        TransactGetItemsResponse,
        ExecuteStatementResponse,
        BatchExecuteStatementResponse,
        ExecuteTransactionResponse,
        ListStreamsResponse,
        DescribeStreamResponse,
        GetShardIteratorResponse,
        GetRecordsResponse,
        AnswerMembers,
        EmptyResponse {}
