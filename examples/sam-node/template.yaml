Transform: AWS::Serverless-2016-10-31
Description: Orders, and the revenue of each customer.

Globals:
  Function:
    Runtime: nodejs22.x
    CodeUri: src
    Environment:
      Variables:
        ORDERS_TABLE: !Ref Orders
        CUSTOMERS_TABLE: !Ref Customers

Resources:
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      StreamSpecification: { StreamViewType: NEW_AND_OLD_IMAGES }

  Customers:
    Type: AWS::Serverless::SimpleTable

  PlaceOrder:
    Type: AWS::Serverless::Function
    Properties:
      Handler: orders.place
      Policies:
        - DynamoDBWritePolicy: { TableName: !Ref Orders }
        - DynamoDBReadPolicy: { TableName: !Ref Customers }

  PayOrder:
    Type: AWS::Serverless::Function
    Properties:
      Handler: orders.pay
      Policies:
        - DynamoDBWritePolicy: { TableName: !Ref Orders }

  CountRevenue:
    Type: AWS::Serverless::Function
    Properties:
      Handler: revenue.count
      Policies:
        - DynamoDBWritePolicy: { TableName: !Ref Customers }
      Events:
        Payments:
          Type: DynamoDB
          Properties:
            Stream: !GetAtt Orders.StreamArn
            StartingPosition: TRIM_HORIZON
            MaximumRetryAttempts: 2
            FilterCriteria:
              Filters:
                - Pattern: '{"dynamodb": {"OldImage": {"state": {"S": ["open"]}}, "NewImage": {"state": {"S": ["paid"]}}}}'
