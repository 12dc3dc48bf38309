service: shop
provider:
  name: aws
plugins:
  - serverless-dynamodb
custom:
  serverless-dynamodb:
    start:
      port: ${env:PORT}
      noStart: true
      migrate: true
      seed: true
    seed:
      orders:
        sources:
          - table: Orders
            sources: [./orders.json]
resources:
  Resources:
    Orders:
      Type: AWS::DynamoDB::Table
      Properties:
        TableName: Orders
        BillingMode: PAY_PER_REQUEST
        AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
        KeySchema: [{ AttributeName: id, KeyType: HASH }]
