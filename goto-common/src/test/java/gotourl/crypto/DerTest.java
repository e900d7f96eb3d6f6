package gotourl.crypto;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class DerTest {
  @Test
  void reportsTruncatedContent() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Der.content(Der.SET, new byte[] {Der.SET, 2, 0}))
        .withMessage("the DER value is truncated");
  }
}
