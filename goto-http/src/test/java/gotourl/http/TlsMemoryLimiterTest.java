package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.message.ConnectionMemory;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TlsMemoryLimiterTest {
  private static final int LARGE_BYTES = 1 << 20;

  private final ConnectionMemory memory = new ConnectionMemory();
  private final TlsMemoryLimiter limiter = new TlsMemoryLimiter(memory.open());
  private final EmbeddedChannel channel = new EmbeddedChannel(limiter);

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void allRecordsOfAHandshakeCount() {
    leaveNoRoomForLargeConnections();
    receive(record(3_000));
    assertThat(channel.isOpen()).isTrue();
    receive(record(3_000));
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void afterTheHandshakeOnlyAnIncompleteRecordCounts() {
    leaveNoRoomForLargeConnections();
    limiter.endHandshake(() -> false);
    byte[] two = ByteBuffer.allocate(16_010).put(record(0)).put(record(16_000)).array();
    for (int split = 1; split < 15; split++) {
      receive(Arrays.copyOf(two, split));
      receive(Arrays.copyOfRange(two, split, two.length));
    }
    assertThat(channel.isOpen()).isTrue();
    receive(Arrays.copyOf(two, two.length - 1));
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void aRecordThatHadRoomCanBeCompleted() {
    limiter.endHandshake(() -> false);
    receive(Arrays.copyOf(record(16_000), 6_005));
    leaveNoRoomForLargeConnections();
    receive(new byte[5_000]);
    receive(new byte[5_000]);
    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void anUploadThatAHandlerIsReadingIsNotInterrupted() {
    leaveNoRoomForLargeConnections();
    limiter.endHandshake(() -> true);
    receive(Arrays.copyOf(record(16_000), 15_000));
    assertThat(channel.isOpen()).isTrue();
  }

  private void leaveNoRoomForLargeConnections() {
    ConnectionMemory.Account others = memory.open();
    while (others.hasRoom(LARGE_BYTES)) {
      others.add(LARGE_BYTES);
    }
  }

  private void receive(byte[] bytes) {
    channel.writeInbound(Unpooled.wrappedBuffer(bytes));
  }

  private static byte[] record(int length) {
    byte[] header = {23, 3, 3, (byte) (length >> 8), (byte) length};
    return Arrays.copyOf(header, header.length + length);
  }
}
