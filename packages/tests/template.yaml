Transform: AWS::Serverless-2016-10-31
Parameters:
  Stage: { Type: String }
Resources:
  Orders:
    Type: AWS::Serverless::SimpleTable
  First:
    Type: AWS::Serverless::Function
    Properties:
      Runtime: nodejs22.x
      Handler: index.first
      Environment:
        Variables:
          TABLE_ARN: !GetAtt Orders.Arn
          STAGE: !Ref Stage
          DISPUTED: first
          DATABASE_URL: !Sub https://dynamodb.${AWS::Region}.amazonaws.com
          AWS_ENDPOINT_URL_DYNAMODB: overridden
  Second:
    Type: AWS::Serverless::Function
    Properties:
      Runtime: nodejs22.x
      Handler: index.second
      Environment:
        Variables: { DISPUTED: second }
