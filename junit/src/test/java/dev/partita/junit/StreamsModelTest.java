package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.services.dynamodb.model.DescribeStreamRequest;
import software.amazon.awssdk.services.dynamodb.model.GetRecordsRequest;
import software.amazon.awssdk.services.dynamodb.model.GetShardIteratorRequest;
import software.amazon.awssdk.services.dynamodb.model.ListStreamsRequest;
import software.amazon.awssdk.services.dynamodb.model.ShardFilter;
import software.amazon.awssdk.services.dynamodb.model.ShardFilterType;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/**
 * Compares the Streams model with the AWS SDK, which can be newer than the botocore it came from.
 * It is in this module because no other has the newest SDK for DynamoDB.
 */
class StreamsModelTest {
  private final List<String[]> lines;

  StreamsModelTest() throws IOException {
    try (InputStream model =
        getClass().getResourceAsStream("/dev/partita/protocol/model/dynamodb.model")) {
      lines =
          new String(model.readAllBytes(), UTF_8)
              .lines()
              .map(line -> line.split("\t", -1))
              .toList();
    }
  }

  @Test
  void hasEveryMemberOfTheSdksRequests() {
    assertMembers("ListStreamsInput", ListStreamsRequest.builder().build());
    assertMembers("DescribeStreamInput", DescribeStreamRequest.builder().build());
    assertMembers("GetShardIteratorInput", GetShardIteratorRequest.builder().build());
    assertMembers("GetRecordsInput", GetRecordsRequest.builder().build());
    assertMembers("ShardFilter", ShardFilter.builder().build());
  }

  @Test
  void hasEveryOperationOfTheSdk() {
    assertEquals(
        Stream.of(DynamoDbStreamsClient.class.getMethods())
            .filter(method -> SdkPojo.class.isAssignableFrom(method.getReturnType()))
            .map(method -> method.getReturnType().getSimpleName().replaceFirst("Response$", ""))
            .collect(Collectors.toSet()),
        lines.stream()
            .filter(line -> line[0].equals("operation") && line[2].startsWith("DynamoDBStreams"))
            .map(line -> line[1])
            .collect(Collectors.toSet()));
  }

  @Test
  void hasEveryValueOfTheSdksEnums() {
    assertValues("ShardIteratorType", ShardIteratorType.knownValues());
    assertValues("ShardFilterType", ShardFilterType.knownValues());
  }

  private void assertMembers(String shape, SdkPojo sdk) {
    assertEquals(
        sdk.sdkFields().stream().map(SdkField::memberName).collect(Collectors.toSet()),
        from("structure", shape)
            .skip(1)
            .takeWhile(line -> line[0].equals("member"))
            .map(line -> line[1])
            .collect(Collectors.toSet()),
        shape);
  }

  private void assertValues(String shape, Set<?> sdk) {
    assertEquals(
        sdk.stream().map(Object::toString).collect(Collectors.toSet()),
        from("enum", shape)
            .limit(1)
            .flatMap(line -> Stream.of(line).skip(2))
            .flatMap(field -> Stream.of(field.split(" ", -1)))
            .collect(Collectors.toSet()),
        shape);
  }

  private Stream<String[]> from(String kind, String shape) {
    return lines.stream().dropWhile(line -> !(line[0].equals(kind) && line[1].equals(shape)));
  }
}
