package gotourl.api.link;

import static gotourl.concurrent.Blocking.await;
import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.EXTERNAL_ID;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.link.BulkCall.RowResult;
import gotourl.api.message.ApiResponse;
import gotourl.link.Edited;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.TooManyCodes;
import gotourl.link.Removal;
import gotourl.link.Shortened;
import gotourl.link.TagName;
import gotourl.link.Warning;
import gotourl.link.apply.ApplyPlan;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.UrlGuard;
import gotourl.link.service.VersionMatch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Saves or validates an {@link ApplyPlan}. A dry run leaves out the codes and the external ID that
 * another link with the tag has, because {@code goto apply} releases those first. Its methods
 * block, and return the result of a row that has failed.
 */
final class ApplyWrites {

  private static final LinkPatch ENABLING =
      LinkPatch.NONE.with(LinkField.ENABLED, true).with(LinkField.STATE, false);

  private final CallerAccess access;
  private final ResultMapper mapper;
  private final TagName tag;
  private final List<Warning> warnings = new ArrayList<>();

  ApplyWrites(CallerAccess access, ResultMapper mapper, TagName tag) {
    this.access = access;
    this.mapper = mapper;
    this.tag = tag;
  }

  List<Warning> warnings() {
    return warnings;
  }

  /**
   * Fails provisionally if anything has changed since the plan, so that the row is merged again.
   */
  Optional<RowResult> save(Link link, ApplyPlan plan) {
    for (Link code : plan.enabled()) {
      Edited outcome = edit(code, new LinkEdit(ENABLING, access.author()), false);
      if (!(outcome instanceof Saved)) {
        return failure(mapper.of(outcome, access), outcome);
      }
    }
    Link current = link;
    for (LinkEdit edit : plan.edits()) {
      Edited outcome = edit(current, edit, false);
      if (!(outcome instanceof Saved(Link next))) {
        return failure(mapper.of(outcome, access), outcome);
      }
      current = next;
    }
    for (Link code : plan.deleted()) {
      Removal outcome =
          BulkCall.settled(access.links().changes().remove(code.key(), versionOf(code)));
      if (!(outcome instanceof Deleted)) {
        return failure(mapper.of(outcome, true), outcome);
      }
    }
    return Optional.empty();
  }

  Optional<RowResult> validate(Link link, ApplyPlan plan) {
    Set<LinkKey> codes = link.allKeys().collect(Collectors.toCollection(HashSet::new));
    LinkKey key = link.key();
    for (LinkEdit edit : plan.edits()) {
      boolean hasMoved = key.domain() != link.key().domain();
      key = edit.code().map(ApplyWrites::key).orElse(key);
      Optional<RowResult> failure =
          hasMoved ? tryAliases(link, key, edit) : tryEdit(link, key, edit);
      if (failure.isPresent()) {
        return failure;
      }
      if (!hasMoved && edit.patch().aliases().isPresent()) {
        link.metadata().aliases().stream().map(key::withCode).forEach(codes::remove);
      }
      edit.patch().aliases().orElse(List.of()).stream().map(key::withCode).forEach(codes::add);
      codes.add(key);
    }
    return codes.size() > 1 + LinkMetadata.MAX_PREVIOUS_CODES
        ? Optional.of(RowResult.problem(mapper.of(new TooManyCodes(), access)))
        : Optional.empty();
  }

  private static LinkKey key(LinkEdit.NewCode code) {
    return LinkKey.ofStored(code.domain().orElseThrow(), code.code().orElseThrow());
  }

  private Optional<RowResult> tryEdit(Link link, LinkKey key, LinkEdit edit) {
    if (edit.patch().isEmpty() && edit.code().isEmpty()) {
      return Optional.empty();
    }
    LinkPatch free = withoutHeld(edit.patch(), key, Optional.of(link));
    Optional<LinkEdit.NewCode> code = edit.code().filter(_ -> !isHeld(key, Optional.of(link)));
    Edited outcome =
        edit(link, new LinkEdit(free, edit.author(), code, Optional.empty(), edit.base()), true);
    return outcome instanceof Saved
        ? Optional.empty()
        : failure(mapper.of(outcome, access), outcome);
  }

  /** Tries the aliases of a link that has yet to move to the key's domain, on a new link there. */
  private Optional<RowResult> tryAliases(Link link, LinkKey key, LinkEdit edit) {
    DomainKey domain = access.links().domains().current().of(key.domain()).orElseThrow().domain();
    LinkContent content =
        withoutHeld(edit.patch(), key, Optional.of(link)).applyTo(LinkContent.to(link.target()));
    Shortened outcome =
        await(access.guard(true).create(domain, "", "", content, CompletableFuture::new));
    return outcome instanceof Existing
        ? Optional.empty()
        : failure(mapper.of(outcome, access), outcome);
  }

  /** Leaves out the aliases and the ID that another link with the tag has in the key's domain. */
  LinkPatch withoutHeld(LinkPatch patch, LinkKey key, Optional<Link> link) {
    LinkPatch free =
        patch
            .aliases()
            .map(aliases ->
                patch.with(
                    ALIASES,
                    aliases.stream().filter(alias -> !isHeld(key.withCode(alias), link)).toList()))
            .orElse(patch);
    boolean needsId =
        patch.fields().contains(EXTERNAL_ID)
            || link.filter(it -> it.key().domain() != key.domain()).isPresent();
    LinkContent content =
        patch
            .filter(EXTERNAL_ID::equals)
            .applyTo(link.map(Link::content).orElse(LinkContent.to("")));
    return needsId
            && isOtherWithTag(
                ExternalId.of(key.domain(), content).flatMap(access.links()::find), link)
        ? free.with(EXTERNAL_ID, null)
        : free;
  }

  boolean isHeld(LinkKey code, Optional<Link> link) {
    return isOtherWithTag(access.links().findLatest(code).map(access.links()::linkOf), link);
  }

  private boolean isOtherWithTag(Optional<Link> holder, Optional<Link> link) {
    return holder.isPresent()
        && holder.get().metadata().tags().names().contains(tag)
        && !holder.map(Link::key).equals(link.map(Link::key));
  }

  private Edited edit(Link link, LinkEdit edit, boolean isDryRun) {
    UrlGuard guard = access.guard(isDryRun);
    Edited outcome =
        BulkCall.settled(access.links().changes(guard).edit(link.key(), versionOf(link), edit));
    warnings.addAll(mapper.warnings(guard));
    return outcome;
  }

  private static VersionMatch versionOf(Link link) {
    return VersionMatch.of(Set.of(link.version()));
  }

  private static Optional<RowResult> failure(ApiResponse response, Object outcome) {
    RowResult problem = RowResult.problem(response);
    return Optional.of(
        outcome instanceof Stale ? problem.provisional() : problem.unlessQueueFull(outcome));
  }
}
