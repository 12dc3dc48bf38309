package dev.partita.backup.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.model.api.ApiException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyArnsTest {
  private static final String US = "arn:aws:dynamodb:us-east-1:000000000000:";
  private static final String EU = "arn:aws:dynamodb:eu-west-1:000000000000:";

  private static String policy(String resource) {
    return "{\"Statement\":[{\"Resource\":[\"%1$s\"]},{\"NotResource\":\"%1$s\"}]}"
        .formatted(resource);
  }

  private static String move(String resource) {
    return PolicyArns.move(policy(resource), US + "table/orders", EU + "table/copy");
  }

  @Test
  void resourcesFollowTheTable() {
    for (String path : List.of("table/%s", "table/%s*", "table/%s/index/*", "table/*", "*")) {
      assertEquals(
          policy(EU + path.replace("%s", "copy")), move(US + path.replace("%s", "orders")));
    }
    assertEquals(policy("*"), move("*"));
    assertEquals(
        policy("arn:aws:dynamodb:*:*:table/copy"), move("arn:aws:dynamodb:*:*:table/orders"));
  }

  @Test
  void aResourceThatMightMatchDifferentlyIsRefused() {
    for (String resource :
        List.of(
            US + "table/ord*",
            US + "table/copy",
            US + "t*s",
            "arn:aws:dynamodb:us-*",
            "*orders",
            "arn:*:table/orders",
            "arn:aws:dynamodb:*:table/orders")) {
      assertThrows(ApiException.class, () -> move(resource), resource);
    }
    assertThrows(
        ApiException.class,
        () ->
            PolicyArns.move(
                policy("*"), US + "table/orders", US.replace("000:", "001:") + "table/orders"));
  }

  @Test
  void theSameArnKeepsTheDocument() {
    String document = policy(US + "table/ord*") + " ";
    assertEquals(document, PolicyArns.move(document, US + "table/orders", US + "table/orders"));
  }

  @Test
  void numbersKeepTheirDigits() {
    String document =
        "{'Statement':{'Condition':{'StringEquals':{'k':[1.10,1e3]}}}}".replace('\'', '"');
    assertEquals(document, PolicyArns.move(document, US + "table/orders", EU + "table/copy"));
  }
}
