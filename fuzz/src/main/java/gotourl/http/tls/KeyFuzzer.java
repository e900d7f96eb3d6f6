package gotourl.http.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.crypto.Der;
import gotourl.crypto.PemBlock;
import gotourl.fuzz.FuzzTarget;
import java.util.List;

/** PEM files and the DER values in them. */
final class KeyFuzzer implements FuzzTarget {
  @Override
  public List<byte[]> seeds() {
    return List.of(PemBlock.encode("A", Der.of(Der.SEQUENCE)).getBytes(ISO_8859_1));
  }

  @Override
  public void check(byte[] input) {
    assertThat(Der.content(Der.SEQUENCE, Der.of(Der.SEQUENCE, input))).isEqualTo(input);
    PemBlock.decode(new String(input, ISO_8859_1), "A")
        .ifPresent(der -> assertThat(PemBlock.decode(PemBlock.encode("A", der), "A")).contains(der));
  }
}
