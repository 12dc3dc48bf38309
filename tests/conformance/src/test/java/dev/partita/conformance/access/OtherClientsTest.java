package dev.partita.conformance.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.partita.conformance.ServerProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * boto3, the AWS CLI and the SDK for JavaScript against a server process, whose output must hold no
 * secret.
 */
@Tag("slow")
class OtherClientsTest {
  private static final String TOOLS =
      "command -v aws && command -v dax-node && python3 -c 'import boto3'";
  private static final String SCRIPT =
      """
      import boto3, botocore.auth, configparser, datetime, json, os, subprocess, urllib.request
      from botocore.awsrequest import AWSRequest
      from botocore.config import Config
      from botocore.exceptions import ClientError

      url = os.environ['AWS_ENDPOINT_URL']
      admin = boto3.Session().get_credentials()

      def iam(command, **members):
          request = AWSRequest('POST', url + '/_partita/iam/' + command, data=json.dumps(members),
                               headers={'Content-Type': 'application/json'})
          botocore.auth.SigV4Auth(admin, 'partita', 'us-east-1').add_auth(request)
          sent = urllib.request.Request(request.url, request.body, dict(request.headers))
          return json.load(urllib.request.urlopen(sent))

      def client(service, key):
          return boto3.client(
              service, aws_access_key_id=key['AccessKeyId'],
              aws_secret_access_key=key['SecretAccessKey'],
              aws_session_token=key.get('SessionToken'),
              config=Config(retries={'total_max_attempts': 1}))

      def outcome(key):
          try:
              client('dynamodb', key).list_tables()
              return 'ok'
          except ClientError as error:
              return error.response['Error']['Code']

      def aws(*words):
          run = subprocess.run(['aws', *words], capture_output=True, text=True)
          return run.stdout + run.stderr

      iam('create-user', UserName='app')
      old = iam('create-key', UserName='app')
      iam('put-policy', PolicyName='tables', Document=os.environ['POLICY'])
      role = iam('create-role', RoleName='job', TrustPolicy=os.environ['TRUST'])['Arn']
      iam('attach-policy', PolicyName='tables', RoleName='job')
      assert outcome(old) == 'AccessDeniedException'
      assert outcome(dict(old, SecretAccessKey='x')) == 'InvalidSignatureException'
      session = client('sts', old).assume_role(RoleArn=role, RoleSessionName='py')['Credentials']
      assert outcome(session) == 'ok'
      new = iam('rotate-key', UserName='app')
      iam('disable-key', AccessKeyId=old['AccessKeyId'])
      assert outcome(old) == outcome(session) == 'UnrecognizedClientException'
      assert boto3.client('cloudwatch').describe_alarms()['MetricAlarms'] == []

      config = configparser.ConfigParser()
      for name, secret in ('new', new['SecretAccessKey']), ('wrong', 'x'):
          config['profile ' + name] = {
              'aws_access_key_id': new['AccessKeyId'], 'aws_secret_access_key': secret}
      config['profile job'] = {'role_arn': role, 'source_profile': 'new'}
      with open(os.environ['AWS_CONFIG_FILE'], 'w') as file:
          config.write(file)
      assert 'TableNames' in aws('dynamodb', 'list-tables', '--profile', 'job')
      assert 'InvalidSignatureException' in aws('dynamodb', 'list-tables', '--profile', 'wrong')
      subprocess.run(['dax-node', 'src/test/resources/access/credentials.js'], check=True,
                     env=dict(os.environ, KEYS=json.dumps([old, new]), ROLE=role,
                              NODE_NO_WARNINGS='1'))

      iam('set-mode', Mode='warn')
      assert outcome(dict(session, AccessKeyId=new['SecretAccessKey'].replace('/', '_'))) == 'ok'
      assert outcome(dict(session, SecretAccessKey='x')) == 'ok'
      iam('set-mode', Mode='required')

      late = botocore.auth.get_current_datetime() - datetime.timedelta(minutes=16)
      botocore.auth.get_current_datetime = lambda: late
      assert outcome(new) == 'InvalidSignatureException'
      for secret in admin.secret_key, new['SecretAccessKey'][:30], session['SessionToken'][:60]:
          print(secret.replace('/', '_'))
          print(secret)
      """;

  @TempDir private Path directory;

  @Test
  void wrongExpiredRotatedAndTemporaryCredentials() throws Exception {
    assumeTrue(
        new ProcessBuilder("sh", "-c", TOOLS).start().waitFor() == 0,
        "needs the AWS CLI, boto3 and dax-node");
    Path data = directory.resolve("data");
    try (ServerProcess server = ServerProcess.start(data, "--auth", "required", "--log-requests")) {
      ProcessBuilder python = new ProcessBuilder("python3", "-c", SCRIPT).redirectErrorStream(true);
      Map<String, String> environment = python.environment();
      environment.keySet().removeIf(name -> name.startsWith("AWS_"));
      environment.put("AWS_ENDPOINT_URL", server.address().toString());
      environment.put("AWS_SHARED_CREDENTIALS_FILE", data + "/administrator.credentials");
      environment.put("AWS_CONFIG_FILE", directory + "/config");
      environment.put("AWS_DEFAULT_REGION", "us-east-1");
      environment.put("AWS_EC2_METADATA_DISABLED", "true");
      // The CLI caches assumed roles below the home directory.
      environment.put("HOME", directory.toString());
      environment.put("POLICY", ClosedServer.ALL_TABLES);
      environment.put("TRUST", CredentialsTest.trust("app"));
      Process process = python.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, process.waitFor(), output);
      server.terminate();
      String log = String.join("\n", server.output());
      assertTrue(log.contains("would refuse") && log.contains("auth  required"), log);
      output.lines().forEach(secret -> assertFalse(log.contains(secret), log));
    }
  }
}
