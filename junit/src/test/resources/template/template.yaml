Transform: AWS::Serverless-2016-10-31
Parameters:
  Stage: { Type: String }
Resources:
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: !Sub ${Stage}-orders
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      StreamSpecification: { StreamViewType: KEYS_ONLY }
  OnOrder:
    Type: AWS::Serverless::Function
    Properties:
      Runtime: python3.13
      Handler: index.handler
      Timeout: 300
      InlineCode: |
        import os
        def handler(event, context):
            assert os.environ["AWS_ACCESS_KEY_ID"] == "000000000001"
            assert all(record["dynamodb"]["Keys"]["id"]["S"] != "bad" for record in event["Records"])
      Environment:
        Variables:
          ORDERS_TABLE: !Ref Orders
          ORDERS_ARN: !GetAtt Orders.Arn
          GREETING: 'Grüße, "a": \b'
          DISPUTED: first
      Events:
        Changes:
          Type: DynamoDB
          Properties:
            Stream: !GetAtt Orders.StreamArn
            StartingPosition: TRIM_HORIZON
            MaximumRetryAttempts: 0
  Api:
    Type: AWS::Serverless::Function
    Properties:
      Runtime: java21
      Handler: shop.Api
      CodeUri: .
      Environment:
        Variables: { DISPUTED: second }
