package dev.partita.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.partita.testing.reference.Json;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.AlarmHistoryItem;
import software.amazon.awssdk.services.cloudwatch.model.HistoryItemType;
import software.amazon.awssdk.services.cloudwatch.model.StateValue;

/** Tests that alarms notify the configured webhook and command, and nothing else. */
class AlarmNotificationTest {
  private static final String NAME = "$(echo x); `echo y` \"é\"";

  @TempDir private Path directory;

  private static void set(CloudWatchClient client, StateValue state, String reason) {
    client.setAlarmState(r -> r.alarmName(NAME).stateValue(state).stateReason(reason));
  }

  private static List<String> actions(CloudWatchClient client) {
    return client
        .describeAlarmHistory(r -> r.historyItemType(HistoryItemType.ACTION))
        .alarmHistoryItems()
        .stream()
        .map(AlarmHistoryItem::historySummary)
        .toList();
  }

  @Test
  void onlyTransitionsWithEnabledActionsAreSent() throws Exception {
    List<String> paths = new CopyOnWriteArrayList<>();
    List<String> bodies = new CopyOnWriteArrayList<>();
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          paths.add(exchange.getRequestURI().getPath());
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    receiver.start();
    String url = "http://127.0.0.1:" + receiver.getAddress().getPort();
    Path command = Files.writeString(directory.resolve("notify"), "#!/bin/sh\ncat >> \"$0.out\"\n");
    assertTrue(command.toFile().setExecutable(true));
    String[] options = {"--alarm-webhook", url + "/hook", "--alarm-command", command.toString()};
    try (ServerProcess server = ServerProcess.startPooled(directory.resolve("data"), options);
        CloudWatchClient client = SdkClients.cloudWatch(server.address())) {
      String action = url + "/from-the-request";
      client.putMetricAlarm(
          AlarmsTest.manual(NAME).alarmActions(action).actionsEnabled(false).build());
      set(client, StateValue.ALARM, "actions are disabled");
      client.enableAlarmActions(r -> r.alarmNames(NAME));
      set(client, StateValue.ALARM, "not a transition");
      set(client, StateValue.OK, "this state has no action");
      set(client, StateValue.ALARM, "two\nlines");

      String success = "Successfully executed action " + action;
      Patience.await("both outcomes", () -> actions(client).size() >= 2);
      assertEquals(List.of(success, success), actions(client));
      assertEquals(List.of("/hook"), paths);
      assertEquals(bodies.getFirst(), Files.readString(directory.resolve("notify.out")));
      Json.ObjectOf message = (Json.ObjectOf) Json.parse(bodies.getFirst());
      assertEquals(
          List.of(NAME, "OK", "ALARM", "two\nlines"),
          List.of("AlarmName", "OldStateValue", "NewStateValue", "NewStateReason").stream()
              .map(member -> message.text(member).orElseThrow())
              .toList());
      assertTrue(bodies.getFirst().contains("\"Statistic\":\"SUM\""), bodies.getFirst());
    } finally {
      receiver.stop(0);
    }
  }
}
