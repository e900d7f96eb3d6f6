package gotourl.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.SerializedString;

/**
 * A JSON object, declared with one row per member. Its schema, writer and reader are derived from
 * the rows. It is immutable, and each method that adds a row returns a new object.
 *
 * <pre>{@code
 * static final JsonObject<Tag> TAG =
 *     new JsonObject<Tag>()
 *         .field("name", TEXT, tag -> tag.name().text())
 *         .field("links", COUNT, Tag::links)
 *         .doc("The number of links with this tag.")
 *         .named("Tag");
 * }</pre>
 *
 * <p>The rows of a response have getters, and are written in order. Its schema is open, so that
 * validating clients also work with later versions. The rows of a request have setters. Its schema
 * is closed, because unknown members are rejected.
 *
 * <p>Linking the lambdas of a declaration takes time. A class that is loaded when the server starts
 * therefore keeps its declarations in a nested class named {@code Json}.
 */
public final class JsonObject<T> extends JsonType<T> {

  /** Returns the value of a member. */
  public interface Getter<T, V> {
    @Nullable V get(T object);
  }

  /** Validates and stores the value of a member. */
  public interface Setter<T, V> {
    void set(T target, V value) throws InvalidValueException;
  }

  /** The order in which members are read, and therefore the order of their errors. */
  public enum Order {
    /** The members as they were sent, and then the missing ones. This is the default. */
    AS_SENT,
    /** The missing members, and then the others as they were sent. */
    MISSING_FIRST,
    /** The members as they are declared, and then the unknown ones. */
    AS_DECLARED,
    /** The unknown members, and then the others as they are declared. */
    UNKNOWN_FIRST
  }

  private record Output<T, V>(JsonField<V> field, SerializableString name, Getter<T, V> getter) {

    void write(JsonGenerator out, T object) {
      V value = getter.get(object);
      if (value != null || field.isRequired()) {
        field.type().writeOrNull(out.writeName(name), value);
      }
    }

    Output<T, V> described(String text) {
      JsonType<V> type = field.type().describe(text);
      return new Output<>(
          new JsonField<>(field.name(), type, field.isRequired(), false), name, getter);
    }

    <P> Output<P, V> within(Getter<P, T> part, boolean isPresent) {
      return new Output<>(
          isPresent ? field : JsonField.of(field.name(), field.type()),
          name,
          whole -> {
            T object = part.get(whole);
            return object == null ? null : getter.get(object);
          });
    }
  }

  private record Input<T, V>(JsonField<V> field, Setter<T, V> setter) {

    void read(Map<String, @Nullable Object> body, T target) throws InvalidValueException {
      Object json = body.get(field.name());
      if (json != null || (!field.ignoresNull() && body.containsKey(field.name()))) {
        setter.set(target, field.type().parse(json));
      } else if (field.isRequired()) {
        throw InvalidValueException.shape("is required");
      }
    }
  }

  // These are changed only on a new copy, before it is returned.
  private final List<Output<T, ?>> outputs = new ArrayList<>();
  private final Map<String, Input<T, ?>> inputs = new LinkedHashMap<>();
  private final Map<String, String> rejected = new HashMap<>();

  private final Order order;
  private final String description;

  /** Creates an object without members. */
  public JsonObject() {
    this(Order.AS_SENT);
  }

  public JsonObject(Order order) {
    this(null, order, "");
  }

  private JsonObject(@Nullable String name, Order order, String description) {
    super(name);
    this.order = order;
    this.description = description;
  }

  /** Returns an object whose only member holds the value. */
  public static <V> JsonObject<V> of(String name, JsonType<V> type) {
    return new JsonObject<V>().field(name, type, value -> value);
  }

  public static JsonObject<RequestValues> request(Order order, JsonField<?>... fields) {
    return request(order, List.of(fields));
  }

  /** Returns a request whose members are read into {@link RequestValues}. */
  public static JsonObject<RequestValues> request(
      Order order, List<? extends JsonField<?>> fields) {
    JsonObject<RequestValues> request = new JsonObject<>(order);
    fields.forEach(field -> request.inputs.put(field.name(), collecting(field)));
    return request;
  }

  private static <V> Input<RequestValues, V> collecting(JsonField<V> field) {
    return new Input<>(field, (values, value) -> values.put(field, value));
  }

  /** Adds a member that is always written, even if it is null. */
  public <V> JsonObject<T> field(JsonField<V> field, Getter<T, V> getter) {
    return output(field.name(), field.type(), true, getter);
  }

  public <V> JsonObject<T> field(String name, JsonType<V> type, Getter<T, V> getter) {
    return output(name, type, true, getter);
  }

  /** Adds a member that clients cannot rely on. It is omitted if the getter returns null. */
  public <V> JsonObject<T> optional(JsonField<V> field, Getter<T, V> getter) {
    return output(field.name(), field.type(), false, getter);
  }

  public <V> JsonObject<T> optional(String name, JsonType<V> type, Getter<T, V> getter) {
    return output(name, type, false, getter);
  }

  private <V> JsonObject<T> output(
      String name, JsonType<V> type, boolean isRequired, Getter<T, V> getter) {
    JsonObject<T> more = copy(null, description);
    JsonField<V> field = new JsonField<>(name, type, isRequired, false);
    more.outputs.add(new Output<>(field, new SerializedString(name), getter));
    return more;
  }

  /** Describes the member that the last row writes. */
  public JsonObject<T> doc(String text) {
    JsonObject<T> more = copy(null, description);
    more.outputs.add(more.outputs.removeLast().described(text));
    return more;
  }

  /** Adds the members that another object writes for a part of the value. */
  public <P> JsonObject<T> include(JsonObject<P> other, Getter<T, P> part) {
    return include(other, part, true);
  }

  private <P> JsonObject<T> include(JsonObject<P> other, Getter<T, P> part, boolean isPresent) {
    JsonObject<T> more = copy(null, description);
    other.outputs.forEach(output -> more.outputs.add(output.within(part, isPresent)));
    return more;
  }

  /** Like {@link #include}, but omits the members if the part is null. */
  public <P> JsonObject<T> includeOptional(JsonObject<P> other, Getter<T, P> part) {
    return include(other, part, false);
  }

  /** Returns whether a member with this name is written. */
  public boolean writes(String name) {
    return outputs.stream().anyMatch(output -> output.field().name().equals(name));
  }

  /** Returns an object that writes only these members, in their declared order. */
  public JsonObject<T> only(Collection<String> names) {
    JsonObject<T> fewer = copy(null, description);
    fewer.outputs.removeIf(output -> !names.contains(output.field().name()));
    return fewer;
  }

  /** Adds a member that is read. */
  public <V> JsonObject<T> input(JsonField<V> field, Setter<T, V> setter) {
    JsonObject<T> more = copy(null, description);
    more.inputs.put(field.name(), new Input<>(field, setter));
    return more;
  }

  /** Gives a better reason than "is unknown" for members that a request must not have. */
  public JsonObject<T> rejecting(String reason, String... names) {
    JsonObject<T> more = copy(null, description);
    List.of(names).forEach(name -> more.rejected.put(name, reason));
    return more;
  }

  @Override
  public JsonObject<T> named(String name) {
    return copy(name, description);
  }

  public JsonObject<T> named(String name, String doc) {
    return copy(name, doc);
  }

  private JsonObject<T> copy(@Nullable String name, String doc) {
    JsonObject<T> copy = new JsonObject<>(name, order, doc);
    copy.outputs.addAll(outputs);
    copy.inputs.putAll(inputs);
    copy.rejected.putAll(rejected);
    return copy;
  }

  @Override
  public Map<String, Object> definition() {
    List<JsonField<?>> fields = new ArrayList<>();
    outputs.forEach(output -> fields.add(output.field()));
    inputs.values().forEach(input -> fields.add(input.field()));
    List<String> required =
        fields.stream().filter(JsonField::isRequired).map(JsonField::name).toList();
    Map<String, Object> properties = new LinkedHashMap<>();
    fields.forEach(field -> properties.put(field.name(), schemaOf(field)));
    Map<String, Object> schema = new LinkedHashMap<>(Map.of("type", "object"));
    if (!description.isEmpty()) {
      schema.put("description", description);
    }
    if (!inputs.isEmpty()) {
      schema.put("additionalProperties", false);
    }
    if (!required.isEmpty()) {
      schema.put("required", required);
    }
    schema.put("properties", properties);
    return schema;
  }

  /**
   * Makes an optional array of a request nullable. A generated Java client would otherwise send an
   * empty array where its caller has set nothing.
   */
  private Map<String, Object> schemaOf(JsonField<?> field) {
    boolean isOptionalInput = !field.isRequired() && inputs.containsKey(field.name());
    Map<String, Object> schema = field.type().schema();
    return isOptionalInput && "array".equals(schema.get("type"))
        ? field.type().orNull().schema()
        : schema;
  }

  @Override
  public void write(JsonGenerator out, T object) {
    out.writeStartObject();
    for (Output<T, ?> output : outputs) {
      output.write(out, object);
    }
    out.writeEndObject();
  }

  /** Reads the valid members into the target, and reports an error for each of the others. */
  public T read(Map<String, @Nullable Object> body, T target, InvalidValueException.Errors errors) {
    for (String name : inOrder(body.keySet())) {
      Input<T, ?> input = inputs.get(name);
      try {
        if (input == null) {
          throw InvalidValueException.shape(rejected.getOrDefault(name, "is unknown"));
        }
        input.read(body, target);
      } catch (InvalidValueException reason) {
        reason.addTo(name, errors);
      }
    }
    return target;
  }

  private Set<String> inOrder(Set<String> sent) {
    boolean isAsSent = order == Order.AS_SENT || order == Order.MISSING_FIRST;
    Set<String> main = isAsSent ? sent : inputs.keySet();
    Set<String> names = new LinkedHashSet<>();
    if (order == Order.AS_SENT || order == Order.AS_DECLARED) {
      names.addAll(main);
    }
    for (String name : isAsSent ? inputs.keySet() : sent) {
      if (!main.contains(name)) {
        names.add(name);
      }
    }
    names.addAll(main);
    return names;
  }

  /**
   * Returns the type of this request as a member of another one.
   *
   * @param mismatch the error for a value that is not an object
   */
  public <V> JsonType<V> nested(String mismatch, Supplier<T> target, Function<T, V> result) {
    return readBy(json -> {
      if (!(json instanceof Map<?, ?> members)) {
        throw InvalidValueException.shape(mismatch);
      }
      InvalidValueException.Nested errors = new InvalidValueException.Nested();
      T value =
          read(
              JsonTree.members(members),
              target.get(),
              (name, reason) -> errors.add("." + name, reason));
      if (!errors.isEmpty()) {
        throw errors.toException();
      }
      return result.apply(value);
    });
  }

  /** Not supported, because reading needs a target. Use {@link #read} or {@link #nested}. */
  @Override
  public T parse(@Nullable Object json) {
    return notParsed(json);
  }
}
