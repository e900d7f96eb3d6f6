package gotourl.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes are real ones, and fail when they are told to. */
@Tag("cluster")
@Tag("long")
class CassandraNodesTest {

  /** A request of Cassandra's native protocol, version 4, for the options that a node supports. */
  private static final byte[] OPTIONS = {4, 0, 0, 0, 5, 0, 0, 0, 0};

  private static final int SUPPORTED = 6;

  @Test
  void everySharedNodeAnswers() throws IOException {
    assertThat(CassandraNodes.shared()).isNotEmpty();
    for (InetSocketAddress node : CassandraNodes.shared()) {
      assertThat(answer(node)).isEqualTo(SUPPORTED);
    }
  }

  @Test
  void dedicatedNodesCanBeKilledFrozenAndRecovered(@TempDir Path directory) throws IOException {
    try (CassandraNodes nodes = CassandraNodes.start(directory)) {
      assertThat(nodes.addresses()).hasSize(3).doesNotContainAnyElementsOf(CassandraNodes.shared());
      InetSocketAddress killed = nodes.addresses().get(1);
      InetSocketAddress frozen = nodes.addresses().get(2);

      nodes.kill(2);
      nodes.freeze(3);
      assertThatThrownBy(() -> answer(killed)).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> answer(frozen)).isInstanceOf(SocketTimeoutException.class);

      nodes.thaw(3);
      nodes.restart(2);
      for (InetSocketAddress node : nodes.addresses()) {
        assertThat(answer(node)).isEqualTo(SUPPORTED);
      }
    }
  }

  /** The kind of a node's answer. */
  private static int answer(InetSocketAddress node) throws IOException {
    try (Socket socket = new Socket(node.getAddress(), node.getPort())) {
      socket.setSoTimeout(5_000);
      socket.getOutputStream().write(OPTIONS);
      return socket.getInputStream().readNBytes(OPTIONS.length)[4];
    }
  }
}
