package gotourl.link.field;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.code.CodeFormat;
import gotourl.link.url.UrlPolicy;
import gotourl.support.SampleValues;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LinkFieldTest {

  private static final List<LinkField> SIMPLE =
      LinkField.ALL.stream().filter(LinkField::isSimple).toList();

  @Test
  void everyRedirectingFieldIsAmongTheUrlsOfALink() {
    String url = "https://b.example/{1}";
    assertThat(LinkField.SIMPLE)
        .filteredOn(field ->
            field.type().equals(ValueType.target()) || field.type().equals(ValueType.template()))
        .isNotEmpty()
        .allSatisfy(field ->
            assertThat(field.restore(LinkContent.to("https://a.example/"), url).urls())
                .extracting(LinkContent.Url::text)
                .contains(url));
  }

  @Test
  void settingAFieldChangesOnlyThatFieldAndNullRestoresTheDefault() {
    for (LinkField field : SIMPLE) {
      Object value = SampleValues.of(field);
      LinkSettings settings = field.set(LinkSettings.NONE, value);
      LinkMetadata metadata = field.set(LinkMetadata.EMPTY, value);

      for (LinkField other : SIMPLE) {
        assertThat(other.get(settings, metadata))
            .as("%s after setting %s", other, field)
            .isEqualTo(other == field ? value : other.defaultValue());
      }
      assertThat(field.set(settings, null)).isEqualTo(LinkSettings.NONE);
      assertThat(field.set(metadata, null)).isEqualTo(LinkMetadata.EMPTY);
    }
  }

  @Test
  void theLimitsInTheTableMatchTheDomain() {
    assertThat(List.<Object>copyOf(LinkField.STATE.type().choices()))
        .isEqualTo(Stream.of(LinkState.values()).map(LinkState::label).toList());
    assertThat(LinkField.LONG_URL.type().max()).isEqualTo(UrlPolicy.MAX_TARGET_LENGTH);
    for (int number = 1; number < 600; number++) {
      assertThat(LinkField.REDIRECT_STATUS.type().violation((long) number).isEmpty())
          .isEqualTo(LinkSettings.isStatus(number));
      assertThat(LinkField.CODE_LENGTH.type().violation((long) number).isEmpty())
          .isEqualTo(CodeFormat.isLength(number));
    }
  }

  @Test
  void anImageMustBeAWebUrlAndIsStoredNormalized() {
    ValueType type = LinkField.OG_IMAGE.type();
    for (String url :
        List.of("javascript:alert(1)", "data:image/png,x", "a.png", "https://", " ")) {
      assertThat(type.violation(url))
          .as(url)
          .hasValue("must be a valid URL that starts with http:// or https://");
    }
    assertThat(type.violation("https://example.org/" + "€".repeat(200)))
        .hasValue("must have at most 1024 characters after percent-encoding");
    assertThat(type.violation("")).isEmpty();

    LinkSettings settings =
        LinkField.OG_IMAGE.set(LinkSettings.NONE, " HTTPS://München.example/a b.png ");
    assertThat(settings.preview().image()).isEqualTo("https://xn--mnchen-3ya.example/a%20b.png");
  }

  @Test
  void aViolationNamesTheLimit() {
    assertThat(ValueType.integer(0, 9).violation(9L)).isEmpty();
    assertThat(ValueType.integer(0, 9).violation(10L)).hasValue("must be between 0 and 9");
    assertThat(ValueType.integer(1, Integer.MAX_VALUE).violation(0L))
        .hasValue("must be at least 1");
    assertThat(ValueType.oneOf("a", "b", "c").violation("d")).hasValue("must be a, b or c");
    assertThat(ValueType.text(1, 2).violation("😀😀")).isEmpty();
    assertThat(ValueType.text(1, 2).violation("abc")).hasValue("must have at most 2 characters");
    assertThat(ValueType.text(1, 2).violation("")).hasValue("must not be empty");
    assertThat(ValueType.text(1, 2).violation("\ud83d")).hasValue("must be valid Unicode");
    assertThat(ValueType.line(9).violation("a\nb"))
        .hasValue("must be a single line without control characters");
    assertThat(ValueType.list(2).violation(Collections.nCopies(3, "a")))
        .hasValue("must have at most 2 items");
  }
}
