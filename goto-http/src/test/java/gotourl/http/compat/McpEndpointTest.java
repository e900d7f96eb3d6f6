package gotourl.http.compat;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestMcp;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestShlink.Answer;
import gotourl.http.handler.ApiOptions;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests who may call the MCP endpoint, and how it answers messages that are not for a tool. */
class McpEndpointTest {

  private static final String PING = "{'jsonrpc': '2.0', 'id': 1, 'method': 'ping'}";

  private final TestAccounts accounts = new TestAccounts();
  private final TestMcp mcp;

  McpEndpointTest() throws IOException {
    accounts.restart(
        TestAccounts.SETUP.apis(new ApiOptions(true, false, Set.of("https://app.example"))));
    mcp = TestMcp.withKey(accounts, "'scopes': ['create', 'read', 'write']");
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  @Test
  void theListOfToolsIsSmallAndSaysWhichToolsChangeLinks() throws IOException {
    Answer list = mcp.list();

    assertThat(list.response().body().length()).isLessThanOrEqualTo(12_000);
    assertThat(list.column("result.tools", "annotations"))
        .filteredOn(hints -> hints.contains("readOnlyHint=true"))
        .hasSize(4);
    assertThat(list.column("result.tools", "annotations"))
        .filteredOn(hints -> hints.contains("destructiveHint=true"))
        .hasSize(2);
  }

  @Test
  void aRevokedKeyIsRefusedAtOnce() throws IOException {
    var created = accounts.admin().post("secrets", "{'name': 'old', 'scopes': ['read']}");
    TestMcp old = new TestMcp(accounts.server(), String.valueOf(created.field("secret")));
    old.post(PING).assertStatus(200);

    accounts.admin().delete("secrets/" + created.field("number"));

    Answer refused = old.post(PING);
    refused.assertStatus(401);
    assertThat(refused.response().one("WWW-Authenticate")).startsWith("Bearer");
  }

  @Test
  void aKeyForTheOtherApisIsRefused() throws IOException {
    TestMcp.withKey(accounts, "'scopes': ['read'], 'compatibilityOnly': true")
        .post(PING)
        .assertStatus(401);
  }

  @ParameterizedTest
  @CsvSource({"http://goto.example, 200", "https://app.example, 200", "http://h, 403", "null, 403"})
  void onlyTheServersOwnAndTheConfiguredOriginsMayCall(String origin, int status)
      throws IOException {
    mcp.post(PING, "Origin: " + origin).assertStatus(status);
  }

  @Test
  void aConfiguredOriginGetsItsPreflight() throws IOException {
    var preflight =
        accounts
            .server()
            .exchange(
                TestServer.request(
                    "OPTIONS",
                    "/-/mcp",
                    "Origin: https://app.example",
                    "Access-Control-Request-Method: POST"));

    assertThat(preflight.status()).isEqualTo(204);
    assertThat(preflight.one("Access-Control-Allow-Origin")).isEqualTo("https://app.example");
  }

  @Test
  void thereIsNoStreamToOpen() throws IOException {
    assertThat(accounts.server().get("/-/mcp").one("Allow")).isEqualTo("POST");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {                                                                    | 400 | -32700
          []                                                                   | 400 | -32600
          {'jsonrpc': '2.0', 'id': null, 'method': 'ping'}                     | 400 | -32600
          {'jsonrpc': '2.0', 'id': 1, 'result': {}}                            | 400 | -32600
          {'jsonrpc': '2.0', 'id': 1, 'method': 'prompts/list'}                | 200 | -32601
          {'jsonrpc': '2.0', 'id': 1, 'method': 'tools/call'}                  | 200 | -32602
          {'jsonrpc': '2.0', 'id': 1, 'method': 'tools/call', 'params': [1]}   | 200 | -32602
          """)
  void aMalformedMessageGetsAnErrorOfTheProtocol(String body, int status, int code)
      throws IOException {
    Answer answer = mcp.post(body);

    answer.assertStatus(status);
    assertThat(answer.at("error.code")).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({
    "2025-11-25, tools/call, get_link",
    "2026-07-28, tools/list, get_link",
    "2026-07-28, tools/call, trash_link"
  })
  void theHeadersThatAProxyMayRelyOnMustMatchTheBody(String revision, String method, String name)
      throws IOException {
    Answer answer =
        mcp.post(
            TestMcp.request("tools/call", "'name': 'get_link',"),
            "MCP-Protocol-Version: " + revision,
            "Mcp-Method: " + method,
            "Mcp-Name: " + name);

    answer.assertStatus(400);
    assertThat(answer.at("error.code")).isEqualTo(-32020);
  }

  @Test
  void anUnknownRevisionIsRefused() throws IOException {
    mcp.post(PING, "MCP-Protocol-Version: 2030-01-01").assertStatus(400);
  }
}
