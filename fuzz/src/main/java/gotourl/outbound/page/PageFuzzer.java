package gotourl.outbound.page;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import gotourl.link.domain.InvalidOptionException;
import gotourl.link.domain.LogoImage;
import gotourl.link.service.SiteIcons.Icon;
import gotourl.link.url.RequestUrl;
import gotourl.qr.QrLogoChecks;
import gotourl.qr.TestLogos;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Fetched pages, icons and logos. The first character selects the parser. */
final class PageFuzzer implements FuzzTarget {
  private static final RequestUrl URL = RequestUrl.parse("https://a.example/x/y").orElseThrow();
  private static final Pattern TITLE =
      Pattern.compile(
          "[^\\p{Cc}\\p{Cs}\\p{Zl}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}\\x{FFFD}]{0,200}");

  @Override
  public List<byte[]> seeds() throws IOException {
    List<String> seeds =
        new ArrayList<>(
            List.of(
                "Putf-8\n<!doctype html><head><title>a &amp; b&#x202e;&#xd800;</title></head><body>",
                "P\n<meta property=og:title content='Just a moment...'><meta charset=latin1>",
                "P\n<?xml encoding='gbk'?><svg><title>a</title><![CDATA[b]]><foreignObject><p></svg>",
                "P\n<meta http-equiv=refresh content='0; url=/'><noscript><!-- --><script></script>",
                "P\n<title>Sign in</title><form><nav></nav><input type=password name=SAMLRequest>",
                "P\n<base href=//b.example/><link rel=icon sizes=64x64 href=../i?x><link rel='apple-touch-icon' type=png href=http://c.example>",
                "P\n<template><table><b><tr><td><select><option></b><math><mi></table></template><frameset>",
                "P\n" + new String("<title>é</title>".getBytes(UTF_16), ISO_8859_1),
                "T" + new String(" Fish & <chips>\u200B 😀".repeat(11).getBytes(UTF_8), ISO_8859_1),
                "I<?xml version='1.0'?><!-- a --><!DOCTYPE svg [<!ENTITY a 'b'>]> <svg xmlns='a'/>",
                "IRIFF....WEBPVP8 ",
                "IGIF89a........",
                "I\377\330\377...........",
                "I\0\0\1\0\1\0........",
                "I" + new String(TestLogos.red(3, 2), ISO_8859_1)));
    for (String charset : List.of("sjis", "euc-jp", "iso-2022-jp", "gbk", "big5", "euc-kr")) {
      seeds.add("P" + charset + "\n<title>\244\242\033$B$\"\033(B</title>");
    }
    QrLogoChecks.seeds().forEach(chunks -> seeds.add("C" + chunks));
    return seeds.stream().map(seed -> seed.getBytes(ISO_8859_1)).toList();
  }

  @Override
  public void check(byte[] input) throws Exception {
    if (input.length == 0) {
      return;
    }
    byte[] rest = InputParts.rest(input);
    switch (input[0]) {
      case 'T' -> checkTitle(new String(rest, UTF_8));
      case 'I' -> checkImage(rest);
      case 'C' -> checkImage(QrLogoChecks.toFile(new String(rest, ISO_8859_1)));
      default -> checkPage(new String(rest, ISO_8859_1));
    }
  }

  /** The first line is the character set in the Content-Type header. */
  private static void checkPage(String text) throws IOException {
    int start = text.indexOf('\n') + 1;
    PageHead head = parse(text.substring(start).getBytes(ISO_8859_1), text.substring(0, start));
    assertThat(head.title()).matches(TITLE).isEqualTo(TitleText.clean(head.title()));
    assertThat(head.icons()).hasSizeLessThanOrEqualTo(8);
    for (RequestUrl icon : head.icons()) {
      assertThat(icon.text()).matches("https?://[!-~]+").startsWith(icon.root().text());
    }
  }

  /** A title is found in both encodings, even if the header names another one. */
  private static void checkTitle(String text) throws IOException {
    String title = TitleText.clean(text);
    assertThat(title).matches(TITLE);
    String page = "<title>" + title.replace("&", "&amp;").replace("<", "&lt;") + "</title>";
    String expected = Interstitials.isInterstitial(title, URL, List.of()) ? "" : title;
    assertThat(parse(page.getBytes(UTF_8), "latin1").title()).isEqualTo(expected);
    assertThat(parse(page.getBytes(UTF_16), "utf-8").title()).isEqualTo(expected);
  }

  /** Icons and logos agree on the type of a file, and an SVG image is never an icon. */
  private static void checkImage(byte[] file) throws Exception {
    Optional<String> type = LogoImage.contentType(file);
    RasterImage.of(file)
        .map(Icon::mediaType)
        .ifPresent(icon ->
            assertThat(type)
                .isEqualTo(Optional.of(icon).filter(each -> !each.matches(".*(gif|icon)"))));
    try {
      String url = LogoImage.toUrl(file);
      assertThat(url).startsWith("data:" + type.orElseThrow() + ";");
      assertThat(LogoImage.bytes(url)).isEqualTo(file);
    } catch (InvalidOptionException _) {
      assertThat(type.isEmpty() || file.length > LogoImage.MAX_BYTES).isTrue();
    }
    QrLogoChecks.check(file);
  }

  private static PageHead parse(byte[] page, String charset) throws IOException {
    return PageHead.parse(new ByteArrayInputStream(page), "text/html; charset=" + charset, URL);
  }
}
