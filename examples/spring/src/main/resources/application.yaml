# The settings for development. The tests need no others.
spring:
  main:
    banner-mode: off
  cloud:
    aws:
      region:
        static: eu-west-1
      credentials:
        access-key: ${AWS_ACCESS_KEY_ID}
        secret-key: ${AWS_SECRET_ACCESS_KEY}
      dynamodb:
        endpoint: http://localhost:8000
