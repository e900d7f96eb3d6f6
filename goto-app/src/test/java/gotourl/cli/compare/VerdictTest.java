package gotourl.cli.compare;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.compare.Finding.Result;
import gotourl.link.url.RequestUrl;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VerdictTest {
  private static final RequestUrl URL = RequestUrl.parse("https://old.example/a").orElseThrow();
  private static final List<Reply> OTHER_SITES =
      List.of(
          new Reply(301, "https://example.org/"),
          new Reply(302, "https://example.org/"),
          new Reply(302, "https://old.example:8443/b"),
          new Reply(302, "mailto:ada@example.org"));
  private static final Reply OWN_PAGE = new Reply(302, "https://old.example/banned");
  private static final List<Reply> ALL =
      Stream.of(
              OTHER_SITES.stream(),
              Stream.of(OWN_PAGE, new Reply(301, "https://old.example/a/")),
              Stream.of(0, 200, 400, 401, 403, 404, 410, 451, 500).map(each -> new Reply(each, "")))
          .flatMap(replies -> replies)
          .toList();

  @Test
  void theRulesHoldForAllCombinationsOfAnswers() {
    for (Reply old : ALL) {
      for (Reply oldUnknown : ALL) {
        for (Reply here : ALL) {
          ALL.forEach(hereUnknown -> check(new Verdict(URL, old, oldUnknown, here, hereUnknown)));
        }
      }
    }
  }

  private static void check(Verdict verdict) {
    Reply old = verdict.old();
    Reply here = verdict.here();
    boolean isSameRedirect = old.isRedirect() && old.equals(here);
    boolean losesVisitor = OTHER_SITES.contains(old) && !old.location().equals(here.location());
    boolean isLinkHere =
        here.isRedirect()
            ? !here.location().equals(verdict.hereUnknown().location())
            : !here.isMissing();
    var result = assertThat(verdict.result()).as(verdict::toString);
    boolean isOwnPage = old.equals(OWN_PAGE);
    boolean isGoneThere = old.isMissing() || (isOwnPage && old.equals(verdict.oldUnknown()));
    if (isSameRedirect || (isGoneThere && here.isMissing())) {
      result.isEqualTo(Result.SAME);
    } else if (losesVisitor
        || isLinkHere
        || (isOwnPage && !isGoneThere)
        || old.status() == 401
        || old.status() == 500) {
      result.isNotIn(Result.SAME, Result.SKIPPED);
    }
  }
}
