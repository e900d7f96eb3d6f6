package gotourl.audit;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records the actions of one actor. Callers must never pass a secret, token or password. An event
 * is durable when its method returns, unless {@link AuditLog#failure} says otherwise.
 */
public record AuditTrail(AuditLog log, AuditParty actor, String ip) {

  public void record(
      AuditAction action,
      @Nullable AuditParty target,
      Map<String, ? extends @Nullable Object> details) {
    var _ = tryRecord(action, target, List.of(), details);
  }

  /** Records an action, in several events if it has many changes. Returns whether it was stored. */
  public boolean tryRecord(
      AuditAction action,
      @Nullable AuditParty target,
      List<AuditChange> changes,
      Map<String, ? extends @Nullable Object> details) {
    List<AuditChange> shortened = changes.stream().map(AuditChange::shortened).toList();
    return log.tryAppend(() -> events(action, target, shortened, details));
  }

  List<AuditEvent> events(
      AuditAction action,
      @Nullable AuditParty target,
      List<AuditChange> changes,
      Map<String, ? extends @Nullable Object> details) {
    Map<String, @Nullable Object> sorted = new TreeMap<>();
    details.forEach((name, value) -> sorted.put(name, AuditChange.shorten(value)));
    AuditEvent event =
        new AuditEvent(log.nextId(), action.label(), actor, ip, target, changes, sorted, false);
    if (changes.size() < 2 || event.fits()) {
      return List.of(event);
    }
    int half = changes.size() / 2;
    return Stream.of(changes.subList(0, half), changes.subList(half, changes.size()))
        .flatMap(part -> events(action, target, part, details).stream())
        .toList();
  }

  /** The events that precede a sensitive export. */
  public interface Export {
    /** Visits the events, newest first. */
    void scan(AuditStore.Visitor visitor) throws IOException;
  }

  /** Records a sensitive export. */
  public Export beginExport() {
    String end = log.nextId();
    record(AuditAction.DATA_EXPORTED, null, Map.of());
    return visitor -> log.scan(end, visitor);
  }

  /** Returns why an event from a file cannot be imported, if there is a reason. */
  public Optional<String> importObstacle(AuditEvent event) {
    if (event.id().compareTo(AuditIds.endOfDay(AuditIds.endOfDay(log.nextId()))) > 0) {
      return Optional.of("its time is in the future");
    }
    return event.fits()
        ? Optional.empty()
        : Optional.of("it is larger than " + AuditEvent.MAX_BYTES + " bytes");
  }
}
