package gotourl.transfer.workbook;

import static java.util.stream.Collectors.joining;

import gotourl.transfer.workbook.FormatSection.Token;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An Excel number format such as {@code "P-"000}. Its methods return the text that an English
 * version of Excel displays, or {@code null} if they cannot reproduce that text.
 */
final class DisplayFormat {

  /** Excel's limit for the length of a format code. */
  private static final int MAX_CHARS = 255;

  static final DisplayFormat GENERAL = parse("General");

  /** A format whose code is not available. It leaves text unchanged. */
  static final DisplayFormat UNKNOWN = parse("[unknown]0");

  /** The sections for positive numbers, negative numbers and zero, where present. */
  private final List<FormatSection> numberSections;

  private final List<NumberRenderer> renderers;
  private final @Nullable FormatSection textSection;
  private final boolean isDate;

  private DisplayFormat(List<FormatSection> sections) {
    boolean hasText = sections.size() > 3 || sections.getLast().count("@") > 0;
    this.textSection = hasText ? sections.getLast() : null;
    this.numberSections = sections.subList(0, Math.min(3, sections.size() - (hasText ? 1 : 0)));
    this.renderers = numberSections.stream().map(NumberRenderer::new).toList();
    this.isDate =
        numberSections.stream()
            .anyMatch(section -> section.tokens().stream().anyMatch(Token::isDatePart));
  }

  static DisplayFormat parse(String code) {
    if (code.length() > MAX_CHARS) {
      return UNKNOWN;
    }
    return new DisplayFormat(FormatSection.parse(code.isEmpty() ? "General" : code));
  }

  boolean isDate() {
    return isDate;
  }

  boolean showsTime() {
    return numberSections.stream()
        .anyMatch(section -> section.count("h") + section.count("hh") > 0);
  }

  @Nullable String text(String text) {
    if (textSection == null || text.isEmpty()) {
      return text;
    }
    if (!textSection.isReproducible() || textSection.count("@") > 1) {
      return null;
    }
    return textSection.tokens().stream()
        .map(token ->
            token.code().equals("@") || token.code().equals("general") ? text : token.text())
        .collect(joining());
  }

  /** Formats a time, if this {@linkplain #isDate is a date format}. */
  @Nullable String date(LocalDateTime time) {
    FormatSection section = numberSections.getFirst();
    return section.condition() == null ? DateRenderer.render(section, time) : null;
  }

  @Nullable String number(BigDecimal number) {
    if (numberSections.isEmpty()) {
      return NumberRenderer.general(number);
    }
    if (numberSections.stream().anyMatch(section -> section.condition() != null)) {
      return number.signum() < 0 ? null : conditional(number);
    }
    if (number.signum() < 0 && numberSections.size() > 1) {
      return renderers.get(1).render(number.abs());
    }
    boolean usesZeroSection = number.signum() == 0 && numberSections.size() == 3;
    return renderers.get(usesZeroSection ? 2 : 0).render(number);
  }

  private @Nullable String conditional(BigDecimal number) {
    for (NumberRenderer renderer : renderers) {
      FormatSection section = renderer.section();
      Predicate<BigDecimal> condition = section.condition();
      if (condition == null && !section.equals(numberSections.getLast())) {
        return null; // Implicit conditions are not supported.
      }
      if (condition == null || condition.test(number)) {
        return renderer.render(number);
      }
    }
    return null;
  }
}
