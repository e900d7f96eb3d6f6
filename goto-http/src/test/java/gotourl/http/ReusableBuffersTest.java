package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReusableBuffersTest {
  private static final ByteBufAllocator ALLOC = UnpooledByteBufAllocator.DEFAULT;

  private final ReusableBuffers buffers = new ReusableBuffers(16);

  @AfterEach
  void release() {
    buffers.release();
  }

  @Test
  void aReleasedBufferIsReusedUnlessItHasGrownLarge() {
    ByteBuf first = buffers.take(ALLOC).writeInt(1);
    first.release();

    ByteBuf second = buffers.take(ALLOC);
    assertThat(second).isSameAs(first);
    assertThat(second.isReadable()).isFalse();
    second.writeZero(1 << 20).release();

    buffers.take(ALLOC).release();
    assertThat(first.refCnt()).isZero();
  }

  @Test
  void buffersInUseAreNeverSharedOrLeaked() {
    List<ByteBuf> held = new ArrayList<>();
    for (int i = 0; i < 3 * RequestBatch.MAX_CONNECTIONS; i++) {
      held.add(buffers.take(ALLOC).writeInt(i));
    }
    buffers.release();

    for (int i = 0; i < held.size(); i++) {
      assertThat(held.get(i).readInt()).isEqualTo(i);
      assertThat(held.get(i).release()).isTrue();
    }
  }
}
