package gotourl.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.OutboundException;
import gotourl.outbound.OutboundRequest;
import gotourl.server.ServerEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class ServerClientTest {

  private static final BaseUrl URL = BaseUrl.parse("https://go.example");

  private static ServerAccess access(ServerEndpoint endpoint) {
    return new ServerAccess(endpoint, URL, Optional.empty(), "", false);
  }

  private static ServerClient client(ServerEndpoint endpoint) {
    return new ServerClient(access(endpoint), OutboundClient.forService(Optional.empty()));
  }

  /** Returns the failure of a request to a server that never responds. */
  private static OutboundException timeout() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
        OutboundClient http = OutboundClient.forService(Optional.empty())) {
      RequestUrl url = RequestUrl.parse("http://127.0.0.1:" + silent.getLocalPort()).orElseThrow();
      OutboundRequest request =
          new OutboundRequest(url, Map.of(), OutboundRequest.NO_TIMEOUT, 0, _ -> true)
              .withResponseTimeout(Duration.ofMillis(50));
      return catchThrowableOfType(OutboundException.class, () -> http.send(request));
    }
  }

  @Test
  void aTimeoutErrorStatesTheTimeout() throws Exception {
    try (ServerClient server = client(new ServerEndpoint.Named(URL))) {
      OutboundRequest usual = server.request("/");
      OutboundRequest patient = usual.withResponseTimeout(Duration.ofMinutes(10));
      assertThat(server.explained(timeout(), usual))
          .hasMessage("no response from https://go.example within 30 seconds");
      assertThat(server.explained(timeout(), patient))
          .hasMessage("no response from https://go.example within 600 seconds");
    }
  }

  /**
   * The client accepts any certificate from a server on the same machine. A failed TLS handshake
   * therefore means that the server has not obtained a certificate yet, and that the user should
   * try again later.
   */
  @Test
  void aLocalServerWaitingForItsCertificateIsATemporaryFailure() throws Exception {
    ServerEndpoint here =
        new ServerEndpoint.Local(BaseUrl.parse("https://127.0.0.1:8443"), "go.example");
    try (ServerClient server = client(here)) {
      CommandException failure =
          server.explained(new SSLHandshakeException("unrecognized_name"), server.request("/"));
      assertThat(failure)
          .hasMessageStartingWith(
              "the server at https://127.0.0.1:8443 has no certificate for go.example yet");
      assertThat(failure.exitCode()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
    }
  }

  @Test
  void aTlsFailureIsRecognizedWhenItIsTheCauseOfAnotherError() throws Exception {
    IOException wrapped =
        new IOException("received no bytes", new SSLException("plaintext connection?"));
    try (ServerClient server = client(new ServerEndpoint.Named(URL))) {
      assertThat(server.explained(wrapped, server.request("/")))
          .hasMessage(
              "cannot establish a trusted TLS connection to https://go.example: plaintext"
                  + " connection?");
    }
  }

  /**
   * The command reports the connection error, because an API key would not help while the server is
   * unreachable.
   */
  @Test
  void anUnreachableServerIsReportedRatherThanAMissingApiKey() throws Exception {
    for (String command : List.of("get", "add")) {
      Output said = CliTestServer.runAgainst("http://127.0.0.1:1", "", "", command, "x", "-json");
      assertThat(said.err()).singleElement().asString().startsWith("goto: cannot connect to ");
      assertThat(said.code()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
    }
  }
}
