package dev.partita.cli.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Templates that define their tables indirectly, for {@code --schema} and {@code --init}. */
class TemplatesTest extends TransferFixture {
  private static String table(String name) {
    return "{Type: AWS::Serverless::SimpleTable, Properties: {TableName: " + name + "}}";
  }

  private void assertTables(String... names) throws IOException {
    for (String name : names) {
      assertEquals(name, call("DescribeTable", name).get("Table").get("TableName").text());
    }
  }

  @Test
  void theRegionAndTheAccountAreTheServers() throws Exception {
    String name = "!Sub '%s-${AWS::Partition}-${AWS::Region}-${AWS::AccountId}'";
    Path file = write("t.yaml", "Resources:\n  T: " + table(name.formatted("pets")));
    imports(0, "--schema", file);
    imports(0, "--schema", file, "--parameter", "AWS::Region=moon");
    write("t.yaml", "Resources:\n  T: " + table(name.formatted("init")));
    init();
    assertTables(
        "pets-aws-us-east-1-000000000000",
        "pets-aws-moon-000000000000",
        "init-aws-us-east-1-000000000000");
  }

  @Test
  void aDefinitionWithoutANameGetsThatOfTheImportOrOfItsFile() throws Exception {
    String nameless = SCHEMA.formatted("", "").replace("'TableName':'',", "");
    Path schema = write("parts/definition.json", nameless);
    imports(1, "--schema", schema);
    assertPrinted("table has no TableName");
    imports(0, "songs", write("parts/items.csv", "id\na"), "--schema", schema);
    imports(0, "--schema", write("albums.v2.schema.json", nameless));
    assertTables("songs", "albums.v2");
  }

  @Test
  void loopsAreExpanded() throws Exception {
    write(
        "loops.yaml",
        """
        Parameters:
          Stages: {Type: CommaDelimitedList, Default: 'dev, pre-prod'}
        Conditions:
          Fn::ForEach::Wanted: [Name, [Cats, Dogs], {'Has${Name}': !Equals [!Ref Name, Cats]}]
        Resources:
          Fn::ForEach::Queues: [Name, !Ref Unknown, {'Q${Name}': {Type: AWS::SQS::Queue}}]
          Fn::ForEach::Tables:
            - Name
            - [Cats, Dogs]
            - Table${Name}:
                Type: AWS::Serverless::SimpleTable
                Condition: !Sub Has${Name}
                Properties: {TableName: !Ref Name}
              Fn::ForEach::Stages:
                - Stage
                - !Ref Stages
                - ${Name}&{Stage}: {Type: AWS::Serverless::SimpleTable}
        """);
    init();
    assertTables("Cats", "Catsdev", "Catspreprod", "Dogsdev", "Dogspreprod");
    assertPrinted("skipped TableDogs: its condition HasDogs is false");
  }

  @Test
  void includedFilesAreReadOnce() throws Exception {
    write(
        "serverless.yml",
        """
        service: shop
        custom: ${file(custom.json)}
        resources:
          - ${file(./parts/${sls:stage}.yml)}
          - Resources: ${file(a-tables.yml):tables}
          - Resources:
              Third: ${file(parts/third.yml)}
              First: {DeletionPolicy: Retain}
        """);
    write("custom.json", "{'prefix':'shop','first':'${self:custom.prefix}-first'}");
    write("parts/dev.yml", "Resources:\n  First: " + table("'${self:custom.first}'"));
    write("a-tables.yml", "tables:\n  Second: " + table("'second-${aws:region}'"));
    write(
        "parts/third.yml",
        """
        Type: AWS::Serverless::SimpleTable
        Properties:
          TableName: ${file(none.yml):name, 'third'}
        """);
    init();
    assertTables("shop-first", "second-us-east-1", "third");
  }

  @Test
  void initRefusesWhatMayHideATable() throws IOException {
    String terraform = "resource 'aws_dynamodb_table' 'pets' {\n  name = 'pets'\n}\n";
    String loop = "Resources:\n  Fn::ForEach::All: [N, %s, {'T%s': " + table("abc") + "}]";
    String[][] causes = {
      {"main.tf", terraform, "Terraform"},
      {"long.tf", terraform + "locals {\n a = b ? c : d\n e: f: g\n}", "Terraform"},
      {
        "a.tfstate",
        "{'terraform_version':'1','resources':[{'type':'aws_dynamodb_table'}]}",
        "Terraform"
      },
      {"cut.tfstate", "{'terraform_version':'1','resources':[{'type':'aws_s3'}", "JSON"},
      {"main.tf.json", "{'resource':{'aws_dynamodb_table':{}}}", "Terraform"},
      {"t.yml", "resources:\n  Resources: ${file(none.yml)}", "file(none.yml)"},
      {"t.yml", "resources: ${file(tables.js)}", "serverless print"},
      {"t.yml", "resources: ${file(t.yml):resources}", "circular"},
      {
        "t.json",
        "{'Resources':{'T':{'Type':'AWS::Serverless::SimpleTable'},'T':{}}}",
        "drop a table"
      },
      {"t.yml", "Resources: [a]", "must be a map"},
      {"t.yml", "Resources:\n  Fn::Transform: {Name: AWS::Include}", "Fn::Transform"},
      {"t.yml", "Resources:\n  T: {Type: AWS::Dynamodb::Table}", "type AWS::Dynamodb::Table"},
      {"t.yml", "Resources:\n  T: " + table("one") + "\n  T: " + table("two"), "line 3: T"},
      {"t.yml", loop.formatted("!Ref Names", "${N}"), "depends on Names"},
      {"t.yml", loop.formatted("[a, b]", ""), "defines T twice"},
    };
    for (String[] cause : causes) {
      Path file = write(cause[0], cause[1]);
      String message = assertThrows(IOException.class, this::init, cause[1]).getMessage();
      assertTrue(message.contains(cause[2]), message);
      imports(1, "--schema", file);
      assertPrinted(cause[2]);
      Files.delete(file);
    }
  }

  @Test
  void initNamesWhatItDoesNotRead() throws Exception {
    write("stack.yaml", "Resources:\n  Child: {Type: AWS::CloudFormation::Stack}");
    write("beside/schema.json", SCHEMA.formatted("beside", ""));
    write("beside/data/1.csv", "id\na");
    write("beside/more.md", "");
    write("network.tf", "resource 'aws_vpc' 'main' {}");
    Files.createDirectory(directory.resolve("hollow"));
    initWith(Map.of("Child", "skip"));
    assertPrinted("skipped the nested stack Child");
    assertPrinted("more.md");
    assertPrinted("network.tf");
    assertPrinted("hollow");
  }

  @Test
  void aMisplacedTableIsRefused() throws IOException {
    write("parts/tables.yml", "Lost: " + table("lost"));
    String found = "Resources:\n  Found: " + table("found") + "\n";
    for (String template :
        List.of(
            found + "Lost: " + table("lost"),
            found + "Outputs:\n  Lost: " + table("lost"),
            found + "  Queue:\n    Type: AWS::SQS::Queue\n    Lost: " + table("lost"),
            found + "  Queue:\n    Properties:\n      Lost: " + table("lost"),
            "service: s\nresources:\n  - ${file(parts/tables.yml)}")) {
      imports(1, "--schema", write("t.yml", template));
      assertPrinted("table Lost must be directly below Resources");
    }
    String anchor =
        "service: s\nbase: &base " + table("anchored") + "\nresources:\n  Resources:\n    T: *base";
    imports(0, "--schema", write("t.yml", anchor));
  }

  private Path service(String settings, String name) throws IOException {
    return write(
        "serverless.yml",
        """
        service: shop
        %s
        resources:
          Resources:
            T:
              Type: AWS::Serverless::SimpleTable
              Properties:
                TableName: %s
        """
            .formatted(settings, name));
  }

  @Test
  void aFallbackDoesNotReplaceTheValueOfAProgram() throws IOException {
    write("names.js", "exports.name = 'real';");
    imports(1, "--schema", service("", "${file(names.js):name, 'wrong'}"));
    assertPrinted("serverless print");
    Path indirect = service("custom: ${file(names.js)}", "${self:custom.name, 'wrong'}");
    imports(1, "--schema", indirect);
    assertPrinted("serverless print");
    imports(0, "--schema", indirect, "--parameter", "self:custom.name=given");
    assertTables("given");
  }

  @Test
  void stageParametersComeBeforeFallbacks() throws IOException {
    String name = "${param:name, 'fallback'}";
    Path file = service("params: {default: {name: usual}, prod: {name: live}}", name);
    imports(0, "--schema", file);
    imports(0, "--schema", file, "--parameter", "opt:stage=prod");
    imports(0, "--schema", service("stages: {dev: {params: {name: staged}}}", name));
    imports(0, "--schema", service("", name));
    assertTables("usual", "live", "staged", "fallback");
  }

  @Test
  void aListParameterIsJoined() throws IOException {
    String template =
        "Parameters: {Parts: {Type: CommaDelimitedList, Default: 'a, b'}}\nResources:\n  T: "
            + table("!Join [., [joined, !Join [_, !Ref Parts]]]");
    imports(0, "--schema", write("t.yml", template));
    assertTables("joined.a_b");
  }

  @Test
  void anEscapedVariableReachesThePolicy() throws IOException {
    String template =
        """
        Resources:
          Escaped:
            Type: AWS::DynamoDB::Table
            Properties:
              KeySchema: [{AttributeName: id, KeyType: HASH}]
              AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
              ResourcePolicy:
                PolicyDocument:
                  Version: '2012-10-17'
                  Statement:
                    - Effect: Deny
                      Principal: '*'
                      Action: dynamodb:PutItem
                      Resource: '*'
                      Condition:
                        ForAnyValue:StringEquals:
                          dynamodb:LeadingKeys: !Sub '${AWS::Region}#${!aws:username}'
        """;
    imports(0, "--schema", write("t.yml", template));
    JsonTree arn = call("DescribeTable", "Escaped").get("Table").get("TableArn");
    String policy = api.call("GetResourcePolicy", "{\"ResourceArn\":" + arn.json() + "}").json();
    assertTrue(policy.contains("us-east-1#${aws:username}"), policy);
  }
}
