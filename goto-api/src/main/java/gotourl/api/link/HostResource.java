package gotourl.api.link;

import static gotourl.json.JsonType.COUNT;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.StoreFailures;
import gotourl.json.JsonObject;
import gotourl.link.Cursor;
import gotourl.link.HostDisabling;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ListRequest.Order;
import gotourl.link.service.DisableHostLinks;
import gotourl.link.url.TargetHost;
import java.util.concurrent.atomic.AtomicBoolean;

/** Serves {@code hosts/{host}/disable}: disables all links to a host at once. */
final class HostResource {

  private final DisableHostLinks disabling;

  HostResource(DisableHostLinks disabling) {
    this.disabling = disabling;
  }

  ApiResponse disable(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    ListQuery query = ListQuery.read(call, faults);
    query.order = Order.OLDEST;
    Cursor from = query.from(faults);
    TargetHost.Parsed parsed = TargetHost.parse(call.variable("host"));
    if (parsed instanceof TargetHost.Invalid(String reason)) {
      faults.add(FieldError.value("host", "is not allowed: " + reason));
    }
    faults.throwIfAny();
    AtomicBoolean wanted = new AtomicBoolean(true);
    call.whenGivenUp(() -> wanted.set(false));
    TargetHost host = ((TargetHost.Valid) parsed).host();
    return switch (disabling.disable(host, from, call.credential().number(), wanted::get)) {
      case HostDisabling.Disabled disabled -> ApiResponse.json(200, Json.DISABLED, disabled);
      case Unlisted unlisted -> StoreFailures.of(unlisted);
      case Unsaved unsaved -> StoreFailures.of(unsaved);
    };
  }

  static final class Json {
    static final JsonObject<HostDisabling.Disabled> DISABLED =
        new JsonObject<HostDisabling.Disabled>()
            .field("disabled", COUNT, HostDisabling.Disabled::count)
            .doc("The number of links that this request disabled.")
            .field(ApiTypes.NEXT, disabled -> disabled.next().map(Cursor::text).orElse(null))
            .named("DisabledLinks");

    private Json() {}
  }
}
