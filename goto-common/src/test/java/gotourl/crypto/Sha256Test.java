package gotourl.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class Sha256Test {

  @Test
  void matchesTheStandardTestVector() {
    assertThat(HexFormat.of().formatHex(Sha256.of("abc".getBytes(UTF_8))))
        .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    assertThat(Sha256.prefixOf("abc")).isEqualTo(0xba7816bf8f01cfeaL);
  }
}
