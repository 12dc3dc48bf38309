package dev.partita.cli.functions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AwsEndpointsTest {
  private static String redirect(String value) {
    return AwsEndpoints.redirect(Map.of("A", value), URI.create("http://[::1]:1")).get("A");
  }

  @Test
  void everyFormOfAnEndpointIsReplaced() {
    for (String host :
        List.of(
            "dynamodb.eu-west-1.amazonaws.com:443",
            "DynamoDB-fips.us-gov-west-1.api.aws",
            "streams.dynamodb.cn-north-1.amazonaws.com.cn",
            "streams-dynamodb.cn-north-1.api.amazonwebservices.com.cn",
            "dynamodb.eusc-de-east-1.amazonaws.eu",
            "123456789012.ddb.us-east-1.amazonaws.com",
            "vpce-1a-2b.dynamodb.us-east-1.vpce.amazonaws.com",
            "dynamodb.{region}.amazonaws.com")) {
      assertEquals(
          "url=http://[::1]:1/,host=[::1]:1", redirect("url=https://" + host + "/,host=" + host));
    }
  }

  @Test
  void otherServicesAreKept() {
    for (String value :
        List.of(
            "https://dynamodb-backups.s3.amazonaws.com",
            "https://my-ddb.s3-us-west-2.amazonaws.com",
            "https://ddb.s3.eu-west-1.amazonaws.com",
            "dynamodb.application-autoscaling.amazonaws.com",
            "arn:aws:dynamodb:us-east-1:000000000000:table/Orders")) {
      assertEquals(value, redirect(value));
    }
  }
}
