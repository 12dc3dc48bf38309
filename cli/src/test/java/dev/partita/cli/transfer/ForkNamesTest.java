package dev.partita.cli.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.cli.account.AccountsCommand;
import dev.partita.cli.functions.VariablesCommand;
import dev.partita.cli.options.Surroundings;
import dev.partita.server.NodeConfiguration;
import dev.partita.server.setting.Settings;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A table that is named after the account has one name in the server and in the commands. */
class ForkNamesTest extends TransferFixture {
  private static final String TEMPLATE =
      """
      Resources:
        T:
          Type: AWS::Serverless::SimpleTable
          Properties: {TableName: !Sub 'orders-${AWS::AccountId}'}
        F:
          Type: AWS::Serverless::Function
          Properties: {Environment: {Variables: {ARN: !GetAtt T.Arn}}}
      """;

  @Override
  NodeConfiguration.Builder configuration() {
    return super.configuration().set(Settings.ACCOUNTS, true);
  }

  private void assertNamed(String key, String suffix, Path template) {
    Map<String, String> environment = new HashMap<>(environment());
    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", key, "AWS_SECRET_ACCESS_KEY", "any"));
    InputStream none = InputStream.nullInputStream();
    run(0, new ImportCommand(environment, Surroundings.NONE, none), "--schema", template);
    assertPrinted("table orders-" + suffix);
    run(0, new VariablesCommand(environment), template, "--endpoint", api.endpoint().address());
    assertEquals(
        "# F\nexport ARN='arn:aws:dynamodb:us-east-1:%s:table/orders-%s'\n".formatted(key, suffix),
        output.toString());
    run(0, new VariablesCommand(environment), template);
    assertPrinted("ARN contains the account's id");
  }

  @Test
  void aForkKeepsTheNameAndAnEmptyAccountGetsItsOwn() throws Exception {
    Path template = write("template.yaml", TEMPLATE);
    init();
    run(0, new AccountsCommand(environment()), "fork", "111111111111");
    assertNamed("111111111111", "000000000000", template);
    assertNamed("222222222222", "222222222222", template);
  }
}
