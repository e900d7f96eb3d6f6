package gotourl.transfer;

import gotourl.link.service.Takeover;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;

/** A {@link Takeover} as it appears in the report of a job. */
record TakeoverNote(String message, Diagnostic diagnostic) {

  static TakeoverNote of(Takeover takeover) {
    return switch (takeover.kind()) {
      case DEFAULT_LINK ->
          of(takeover, Code.HIDES_DEFAULT_LINK, "the default domain's link with that code");
      case FORWARDED_PATH ->
          of(takeover, Code.HIDES_FORWARDED_PATH, "a path that another link forwards");
      case SIMILAR_CODE ->
          of(takeover, Code.HIDES_SIMILAR_CODE, "a link with another spelling of that code");
    };
  }

  private static TakeoverNote of(Takeover takeover, Code code, String hidden) {
    String host = takeover.domain().name();
    return new TakeoverNote(
        "%s on %s hides %s, which has a different destination"
            .formatted(QuotedText.code(takeover.code()), host, hidden),
        code.of(takeover.code(), host));
  }
}
