package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.ClickStore;
import gotourl.io.MalformedRecordException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MalformedBlocksTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "01ffffffff07", "0100000001ffffffff07", "01017f00"})
  void malformedBlocksAndAggregatesAreRefused(String hex) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    BlockStore.Block block =
        new BlockStore.Block(
            new BlockStore.BlockKey(1, 0, new UUID(0, 0), 0),
            Instant.EPOCH,
            ClickStore.Count.NONE,
            Instant.EPOCH,
            bytes,
            bytes);

    assertThatThrownBy(() -> LinkBlock.read(block, _ -> {}))
        .isInstanceOf(MalformedRecordException.class);
    assertThatThrownBy(() -> DaySum.read(bytes, bytes))
        .isInstanceOf(MalformedRecordException.class);
  }
}
