package gotourl.acme;

import java.util.HashMap;
import java.util.Map;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.exception.AcmeException;

/** Keeps serving each domain's HTTP-01 challenge while its order is polled. Not thread-safe. */
final class ChallengeTracker {

  private record Answered(String token, boolean isTriggered) {}

  private final ChallengeResponder responder;
  private final Map<String, Answered> byName = new HashMap<>();

  ChallengeTracker(ChallengeResponder responder) {
    this.responder = responder;
  }

  /**
   * Serves a challenge response and asks the CA to validate it. Validation is requested only once,
   * because Let's Encrypt still reports a challenge as pending while validating it.
   */
  void answer(String name, Http01Challenge challenge) throws AcmeException {
    String token = challenge.getToken();
    Answered before = byName.get(name);
    boolean isSame = before != null && before.token().equals(token);
    if (!isSame) {
      forget(name);
      byName.put(name, new Answered(token, false));
    }
    // Publish the challenge response again on each poll, because published responses expire in a
    // cluster.
    responder.answer(token, challenge.getAuthorization());
    Answered triggered = new Answered(token, true);
    if (!triggered.equals(before) && challenge.getStatus() == Status.PENDING) {
      challenge.trigger();
      byName.put(name, triggered);
    }
  }

  void forget(String name) {
    Answered answered = byName.remove(name);
    if (answered != null) {
      responder.forget(answered.token());
    }
  }
}
